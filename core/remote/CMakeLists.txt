# SPDX-License-Identifier: Apache-2.0
mainstay_library(remote SOURCES connections.cpp host_request.cpp http.cpp invitation.cpp known_hosts.cpp tokens.cpp DEPENDS mainstay_base)
target_link_libraries(mainstay_remote PRIVATE PkgConfig::nettle)

# Apart: who links it loads OpenSSL.
find_package(OpenSSL 3.0 REQUIRED)
mainstay_library(remote_tls SOURCES host_client.cpp host_key.cpp https_server.cpp DEPENDS mainstay_remote)
target_link_libraries(mainstay_remote_tls PUBLIC OpenSSL::SSL Boost::headers)
# Alone: only the gate is to carry it.
set_source_files_properties(https_server.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

mainstay_program(mainstay-tls DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay SOURCES tls_main.cpp DEPENDS mainstay_remote_tls)
