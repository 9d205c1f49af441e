# SPDX-License-Identifier: Apache-2.0
mainstay_library(api_transport
  SOURCES transport/connections.cpp transport/host_request.cpp transport/invitation.cpp transport/known_hosts.cpp
          transport/tokens.cpp
  DEPENDS mainstay_base)
target_link_libraries(mainstay_api_transport PRIVATE mainstay_hashes)

if(MAINSTAY_DEMO)
  return()
endif()
find_library(MAINSTAY_PAM pam REQUIRED)
find_package(OpenSSL 3.0 REQUIRED)

# Apart: who links it loads OpenSSL.
mainstay_library(api_tls SOURCES transport/host_client.cpp transport/host_key.cpp transport/https_server.cpp DEPENDS mainstay_api_transport)
target_link_libraries(mainstay_api_tls PUBLIC mainstay_http_tls OpenSSL::SSL Boost::headers)
# Alone: only the gate is to carry it.
set_source_files_properties(transport/https_server.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

mainstay_program(mainstay-tls DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay SOURCES transport/tls_main.cpp DEPENDS mainstay_api_tls)

# The page is a few files that change together: one source holds them all.
file(GLOB page CONFIGURE_DEPENDS ui/*.html ui/*.css ui/*.js ui/*.svg ui/*.webmanifest)
set(page_source ${CMAKE_CURRENT_BINARY_DIR}/page_files_made.cc)
add_custom_command(OUTPUT ${page_source}
  COMMAND ${CMAKE_COMMAND} "-DFILES=${page}" -DSOURCE=${page_source} -P ${CMAKE_CURRENT_SOURCE_DIR}/server/page_files.cmake
  DEPENDS ${page} server/page_files.cmake VERBATIM)

set_source_files_properties(${page_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # lint does not make it

# What both programs and their tests are made of.
mainstay_library(api
  SOURCES server/browser.cpp server/login_rate_limiter.cpp server/logins.cpp session/change_watch.cpp
          session/messages.cpp session/routes.cpp
  DEPENDS mainstay_ipc mainstay_base Boost::headers)

mainstay_program(mainstay-gate DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES server/gate.cpp server/gate_main.cpp server/session_link.cpp ${page_source} DEPENDS mainstay_api mainstay_api_tls)
target_compile_definitions(mainstay-gate PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}")

mainstay_program(mainstay-session DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES session/account_watch.cpp session/password.cpp session/session.cpp session/session_main.cpp session/trusted_hosts.cpp
  DEPENDS mainstay_api mainstay_api_transport mainstay_linux ${MAINSTAY_PAM})
target_compile_definitions(mainstay-session PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}"
  MAINSTAY_COMMAND="${CMAKE_INSTALL_FULL_BINDIR}/mainstay")
