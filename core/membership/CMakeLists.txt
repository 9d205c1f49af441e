# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(corosync REQUIRED IMPORTED_TARGET
                  libcfg libcpg libquorum libvotequorum libcmap libcorosync_common)
mainstay_library(membership
  SOURCES agreement.cpp connection.cpp corosync.cpp corosync_frames.cpp identity.cpp quorum_forecast.cpp quorum_table.cpp relay.cpp
          standalone.cpp
  DEPENDS mainstay_base mainstay_model mainstay_os)

# What calls corosync's libraries, apart: to load them costs other programs more than their work.
mainstay_library(corosync_client SOURCES corosync_link.cpp nodelist.cpp quorum_reader.cpp
  DEPENDS mainstay_membership PkgConfig::corosync)

mainstay_program(mainstay-quorum DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES quorum_main.cpp DEPENDS mainstay_corosync_client)
mainstay_program(mainstay-corosync DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES corosync_main.cpp DEPENDS mainstay_corosync_client)
