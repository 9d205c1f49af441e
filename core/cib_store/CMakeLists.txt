# SPDX-License-Identifier: Apache-2.0
mainstay_library(cib_store SOURCES cib_store.cpp external_edit.cpp former_secrets.cpp record_files.cpp DEPENDS mainstay_cib)

mainstay_program(mainstay-cib-writer DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES cib_writer_main.cpp DEPENDS mainstay_cib_store)
