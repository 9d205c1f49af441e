# SPDX-License-Identifier: Apache-2.0
# The installed header alone for plugins; the library around it for the host, the shim and the tests.
add_library(mainstay_agent_header INTERFACE)
add_library(mainstay::agent ALIAS mainstay_agent_header)
target_compile_features(mainstay_agent_header INTERFACE cxx_std_20)
target_include_directories(mainstay_agent_header INTERFACE
  $<BUILD_INTERFACE:${CMAKE_SOURCE_DIR}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
mainstay_library(agent SOURCES agent_call.cpp agent_info.cpp fence_call.cpp metadata_xml.cpp
  DEPENDS mainstay_base mainstay_agent_header)
# Plugins outside of the tree say <mainstay/agent.h>.
foreach(header agent agent_abi agent_attributes agent_c agent_descriptor agent_job agent_partial agent_process agent_program
               agent_readiness agent_record agent_scope agent_service agent_start_record agent_tools agent_values agent_watch)
  file(READ mainstay_${header}.h text)
  string(REGEX REPLACE "\"core/agent/mainstay_(agent[a-z_]*.h)\"" "<mainstay/\\1>" text "${text}")
  file(CONFIGURE OUTPUT ${header}.h CONTENT "${text}" @ONLY)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS mainstay_${header}.h)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${header}.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/mainstay COMPONENT development)
endforeach()

# Component `development`: what libmainstay-dev and mainstay-devel consist of.
set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/mainstay)
include(CMakePackageConfigHelpers)
configure_package_config_file(mainstayConfig.cmake.in mainstayConfig.cmake INSTALL_DESTINATION ${package_dir}
  PATH_VARS CMAKE_INSTALL_INCLUDEDIR CMAKE_INSTALL_BINDIR MAINSTAY_AGENT_INSTALL_DIR)
# A plugin built against an older header keeps loading, and a newer header keeps compiling older agents.
write_basic_package_version_file(mainstayConfigVersion.cmake COMPATIBILITY SameMajorVersion)
set_target_properties(mainstay_agent_header PROPERTIES EXPORT_NAME agent)
install(TARGETS mainstay_agent_header EXPORT mainstay)
install(EXPORT mainstay NAMESPACE mainstay:: FILE mainstayTargets.cmake DESTINATION ${package_dir} COMPONENT development)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/mainstayConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/mainstayConfigVersion.cmake
              ${CMAKE_SOURCE_DIR}/cmake/MainstayAgent.cmake
        DESTINATION ${package_dir} COMPONENT development)
