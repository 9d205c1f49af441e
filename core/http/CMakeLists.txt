# SPDX-License-Identifier: Apache-2.0
mainstay_library(http SOURCES client.cpp connection.cpp DEPENDS mainstay_base Boost::headers)

if(NOT MAINSTAY_DEMO)
  find_package(OpenSSL 3.0 REQUIRED)
  mainstay_library(http_tls SOURCES tls_connection.cpp DEPENDS mainstay_http OpenSSL::SSL)
endif()
