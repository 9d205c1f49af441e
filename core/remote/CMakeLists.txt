# SPDX-License-Identifier: Apache-2.0
if(MAINSTAY_DEMO)
  return()
endif()
find_package(OpenSSL 3.0 REQUIRED)

mainstay_library(remote SOURCES remote_controller.cpp remote_role.cpp request_relay.cpp status_copy.cpp container_init.cpp
  DEPENDS mainstay_node)
mainstay_library(remote_tls SOURCES tls_link.cpp listener.cpp DEPENDS mainstay_remote_key mainstay_ipc OpenSSL::SSL Boost::headers)

mainstay_program(mainstay-remote-link DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay SOURCES link_main.cpp DEPENDS mainstay_remote_tls)
# Boost 1.74 leaves a pointer of a closed socket uninitialized, and GCC 15 reports that a move copies it.
# With fortified sources, GCC 16 assumes that the resolver of Boost 1.75 may return an IP address of any length.
target_compile_options(mainstay-remote-link PRIVATE
  "$<$<CXX_COMPILER_ID:GNU>:-Wno-uninitialized;-Wno-array-bounds;-Wno-stringop-overflow>")
mainstay_program(mainstay-remoted DESTINATION ${CMAKE_INSTALL_SBINDIR} SOURCES remoted_main.cpp
  DEPENDS mainstay_remote mainstay_remote_tls mainstay_daemon)
