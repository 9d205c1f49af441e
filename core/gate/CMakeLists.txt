# SPDX-License-Identifier: Apache-2.0
find_library(MAINSTAY_PAM pam REQUIRED)

# The page is a few files that change together: one source holds them all.
file(GLOB page CONFIGURE_DEPENDS page/*.html page/*.css page/*.js page/*.svg page/*.webmanifest)
set(page_source ${CMAKE_CURRENT_BINARY_DIR}/page_files_made.cc)
add_custom_command(OUTPUT ${page_source}
  COMMAND ${CMAKE_COMMAND} "-DFILES=${page}" -DSOURCE=${page_source} -P ${CMAKE_CURRENT_SOURCE_DIR}/page_files.cmake
  DEPENDS ${page} page_files.cmake VERBATIM)

set_source_files_properties(${page_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # lint does not make it

# What both programs and their tests are made of.
mainstay_library(gate SOURCES api.cpp browser.cpp change_watch.cpp command_run.cpp frame_socket.cpp login_pace.cpp logins.cpp
  messages.cpp DEPENDS mainstay_control mainstay_base Boost::headers)

mainstay_program(mainstay-gate DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES gate.cpp gate_main.cpp session_link.cpp ${page_source} DEPENDS mainstay_gate mainstay_remote_tls)
target_compile_definitions(mainstay-gate PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}")

mainstay_program(mainstay-session DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES password.cpp session.cpp session_main.cpp trusted_hosts.cpp DEPENDS mainstay_gate mainstay_remote ${MAINSTAY_PAM})
target_compile_definitions(mainstay-session PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}"
  MAINSTAY_COMMAND="${CMAKE_INSTALL_FULL_BINDIR}/mainstay")
