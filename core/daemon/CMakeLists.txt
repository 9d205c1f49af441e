# SPDX-License-Identifier: Apache-2.0
configure_file(install_paths.h.in ${CMAKE_BINARY_DIR}/generated/core/daemon/install_paths.h @ONLY)

mainstay_library(daemon SOURCES config_check.cpp control_socket.cpp guarded_units.cpp link_process.cpp linux_host.cpp options.cpp peer.cpp startup.cpp
  DEPENDS mainstay_node mainstay_linux Boost::headers)
mainstay_embed_script(mainstay_daemon identity.sh mainstay::daemon identity_script)
target_include_directories(mainstay_daemon PUBLIC ${CMAKE_BINARY_DIR}/generated)

# Alone, as packages of another kind have other folders.
set_source_files_properties(options.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS MAINSTAY_VERSION="${PROJECT_VERSION}")

mainstay_program(mainstayd DESTINATION ${CMAKE_INSTALL_SBINDIR} SOURCES main.cpp DEPENDS mainstay_daemon)
mainstay_program(mainstay-generator DESTINATION lib/systemd/system-generators SOURCES generator_main.cpp
  DEPENDS mainstay_daemon)
mainstay_program(mainstay-guard DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay SOURCES guard_main.cpp DEPENDS mainstay_daemon)
