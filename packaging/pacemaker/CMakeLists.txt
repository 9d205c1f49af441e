# SPDX-License-Identifier: Apache-2.0
# What takes Pacemaker's place, a package of its own. A host may have Pacemaker, so `cmake --install` leaves it out unless
# `--component pacemaker-compat` asks for it.
set(compat COMPONENT pacemaker-compat EXCLUDE_FROM_ALL)
get_property(tools GLOBAL PROPERTY MAINSTAY_PACEMAKER_TOOLS)
get_property(daemons GLOBAL PROPERTY MAINSTAY_PACEMAKER_DAEMONS)

mainstay_install_links(${CMAKE_INSTALL_FULL_BINDIR}/mainstay DESTINATION ${CMAKE_INSTALL_FULL_SBINDIR}
  COMPONENT pacemaker-compat NAMES ${tools})
# pcs looks here on Debian and there on Enterprise Linux.
foreach(folder lib libexec)
  mainstay_install_links(${CMAKE_INSTALL_FULL_BINDIR}/mainstay DESTINATION ${CMAKE_INSTALL_PREFIX}/${folder}/pacemaker
    COMPONENT pacemaker-compat NAMES ${daemons})
endforeach()

set(man ${CMAKE_INSTALL_FULL_MANDIR}/man8)
install(FILES ${CMAKE_SOURCE_DIR}/docs/man/mainstay-pacemaker-compat.8 DESTINATION ${man} ${compat})
set(pages ${tools} ${daemons} pacemaker pacemaker_remote var-lib-pacemaker-cib)
list(TRANSFORM pages APPEND .8)
mainstay_install_links(${man}/mainstay-pacemaker-compat.8 DESTINATION ${man} COMPONENT pacemaker-compat NAMES ${pages})

set(schemas ${CMAKE_INSTALL_FULL_DATADIR}/pacemaker)
install(FILES pacemaker-3.9.rng DESTINATION ${schemas} ${compat})
set(others pacemaker-3.10.rng pacemaker-4.0.rng pacemaker-4.1.rng)
foreach(minor RANGE 8)
  list(APPEND others pacemaker-3.${minor}.rng)
endforeach()
mainstay_install_links(${schemas}/pacemaker-3.9.rng DESTINATION ${schemas} COMPONENT pacemaker-compat NAMES ${others})

set(units ${CMAKE_INSTALL_PREFIX}/lib/systemd/system)
install(FILES pacemaker.service var-lib-pacemaker-cib.mount DESTINATION ${units} ${compat})
install(PROGRAMS pacemaker-unit DESTINATION ${CMAKE_INSTALL_PREFIX}/libexec/pacemaker ${compat})
install(FILES mainstayd-is-pacemaker.conf DESTINATION ${units}/mainstayd.service.d ${compat})
mainstay_install_links(${units}/var-lib-pacemaker-cib.mount DESTINATION ${units}/multi-user.target.wants
  COMPONENT pacemaker-compat NAMES var-lib-pacemaker-cib.mount)
mainstay_install_links(${units}/mainstay-remoted.service DESTINATION ${units} COMPONENT pacemaker-compat NAMES pacemaker_remote.service)
foreach(folder cib pengine)
  install(DIRECTORY DESTINATION ${CMAKE_INSTALL_FULL_LOCALSTATEDIR}/lib/pacemaker/${folder} ${compat})
endforeach()
# Automation writes the key for remote nodes here.
install(DIRECTORY DESTINATION ${CMAKE_INSTALL_FULL_SYSCONFDIR}/pacemaker ${compat})
