# SPDX-License-Identifier: Apache-2.0
# What is installed besides programs, plugins and headers. systemd's folders are the same on every distribution.
foreach(service mainstayd mainstay-remoted mainstay-gate mainstay-session@ mainstay-journals@ mainstay-operations@
                mainstay-metrics@all mainstay-metrics@ mainstay-checks)
  configure_file(${service}.service.in ${service}.service @ONLY)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${service}.service DESTINATION lib/systemd/system)
endforeach()
install(FILES mainstay-gate.socket mainstay-session.socket mainstay-journals.socket mainstay-metrics.socket mainstay-resources.target
  mainstay-operations.socket mainstay-checks.socket
  DESTINATION lib/systemd/system)
install(FILES not-on-remote-node.conf DESTINATION lib/systemd/system/mainstayd.service.d)
# The two families have their common rules in files of different names.
if(EXISTS /etc/debian_version)
  set(pam debian)
else()
  set(pam redhat)
endif()
install(FILES pam/${pam} DESTINATION ${CMAKE_INSTALL_FULL_SYSCONFDIR}/pam.d RENAME mainstay)
install(FILES sysusers.conf DESTINATION lib/sysusers.d RENAME mainstay.conf)
install(FILES tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME mainstay.conf)
install(DIRECTORY firewalld/ DESTINATION lib/firewalld/services FILES_MATCHING PATTERN *.xml)
install(DIRECTORY monitoring DESTINATION ${CMAKE_INSTALL_DATADIR}/mainstay)
install(FILES mainstay.conf DESTINATION ${CMAKE_INSTALL_FULL_SYSCONFDIR}/mainstay)
install(DIRECTORY DESTINATION ${CMAKE_INSTALL_FULL_LOCALSTATEDIR}/lib/mainstay
  DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE)
install(FILES completion/mainstay DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES completion/_mainstay DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
install(FILES completion/mainstay.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
install(FILES ${CMAKE_SOURCE_DIR}/docs/man/mainstay.8 ${CMAKE_SOURCE_DIR}/docs/man/mainstayd.8 ${CMAKE_SOURCE_DIR}/docs/man/mainstay-remoted.8
  DESTINATION ${CMAKE_INSTALL_MANDIR}/man8)
# The manual links to these files.
install(FILES ${CMAKE_SOURCE_DIR}/README.md ${CMAKE_SOURCE_DIR}/ARCHITECTURE.md ${CMAKE_SOURCE_DIR}/CONTRIBUTING.md
  ${CMAKE_SOURCE_DIR}/LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES README.md DESTINATION ${CMAKE_INSTALL_DOCDIR}/packaging)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/docs DESTINATION ${CMAKE_INSTALL_DOCDIR} FILES_MATCHING PATTERN *.md PATTERN *.json PATTERN *.yaml PATTERN *.png PATTERN man EXCLUDE)
install(FILES ${CMAKE_SOURCE_DIR}/docs/man/mainstay.conf.5 DESTINATION ${CMAKE_INSTALL_MANDIR}/man5)
# Who meets the name of a helper or unit finds it in the page of the daemon.
mainstay_install_links(${CMAKE_INSTALL_FULL_MANDIR}/man8/mainstayd.8 DESTINATION ${CMAKE_INSTALL_FULL_MANDIR}/man8
  NAMES mainstay-agent-host.8 mainstay-alert.8 mainstay-alert-webhook.8 mainstay-checks.8 mainstay-cib-writer.8 mainstay-corosync.8
        mainstay-gate.8 mainstay-generator.8 mainstay-guard.8 mainstay-journals.8 mainstay-metrics.8 mainstay-ocf.8 mainstay-quorum.8 mainstay-resources.8 mainstay-session.8
        mainstay-operations.8 mainstay-tls.8)
mainstay_install_links(${CMAKE_INSTALL_FULL_MANDIR}/man8/mainstay-remoted.8 DESTINATION ${CMAKE_INSTALL_FULL_MANDIR}/man8
  NAMES mainstay-remote-link.8)
add_subdirectory(pacemaker)
