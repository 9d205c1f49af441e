# SPDX-License-Identifier: Apache-2.0
mainstay_program(mainstay DESTINATION ${CMAKE_INSTALL_BINDIR} SOURCES main.cpp DEPENDS mainstay_crm_tools)
mainstay_carries_libraries(mainstay)
if(NOT MAINSTAY_DEMO)
  add_dependencies(mainstay mainstay-tls)
endif()

# Under the names of Pacemaker's tools and daemons, for agents only: a host may have those as well.
set(tools crm_attribute crm_master attrd_updater crm_node pacemakerd crm_resource crm_mon cibadmin crm_standby
    crm_failcount crm_ticket crm_simulate stonith_admin crm_diff crm_error crm_report crm_verify crm_shadow crm_rule crmadmin iso8601 cibsecret)
set(daemons pacemaker-based pacemaker-controld pacemaker-fenced pacemaker-schedulerd)
set_property(GLOBAL PROPERTY MAINSTAY_PACEMAKER_TOOLS ${tools})
set_property(GLOBAL PROPERTY MAINSTAY_PACEMAKER_DAEMONS ${daemons})
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/crm)
# dlm_stonith is not among the tools: /usr/sbin/dlm_stonith belongs to DLM's package.
set(links ${tools} ${daemons} dlm_stonith)
foreach(tool ${links})
  if(NOT IS_SYMLINK ${CMAKE_BINARY_DIR}/crm/${tool}) # one that is made anew is missing for a moment, while tests may run
    file(CREATE_LINK ../bin/mainstay ${CMAKE_BINARY_DIR}/crm/${tool} SYMBOLIC)
  endif()
endforeach()
mainstay_install_links(${CMAKE_INSTALL_FULL_BINDIR}/mainstay DESTINATION ${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay/crm NAMES ${links})
