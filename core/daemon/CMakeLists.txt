# SPDX-License-Identifier: Apache-2.0
add_subdirectory(alerts)

configure_file(install_paths.h.in ${CMAKE_BINARY_DIR}/generated/core/daemon/install_paths.h @ONLY)

mainstay_library(daemon SOURCES audit.cpp cib_writer.cpp cluster_engine.cpp config_check.cpp control_socket.cpp daemon.cpp daemon_life.cpp
  options.cpp peer.cpp service_manager.cpp versions.cpp watchdog.cpp history_log.cpp remote_links.cpp startup.cpp worker.cpp
  predecessor.cpp
  DEPENDS mainstay_controller mainstay_executor mainstay_membership mainstay_corosync_conf mainstay_ipc mainstay_cib_store
          mainstay_alerts mainstay_metrics mainstay_report Boost::headers)
mainstay_embed_script(mainstay_daemon identity.sh mainstay::daemon identity_script)
target_include_directories(mainstay_daemon PUBLIC ${CMAKE_BINARY_DIR}/generated)

# Alone, as packages of another kind have other folders.
set_source_files_properties(options.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS MAINSTAY_VERSION="${PROJECT_VERSION}")

mainstay_program(mainstayd DESTINATION ${CMAKE_INSTALL_SBINDIR} SOURCES main.cpp DEPENDS mainstay_daemon)
mainstay_program(mainstay-generator DESTINATION lib/systemd/system-generators SOURCES generator_main.cpp
  DEPENDS mainstay_daemon)
install(PROGRAMS mainstay-save-attributes DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay)
