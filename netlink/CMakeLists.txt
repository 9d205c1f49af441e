# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libnl REQUIRED IMPORTED_TARGET libnl-3.0)
mainstay_library(netlink SOURCES announce.cpp arp.cpp arp_socket.cpp change_hub.cpp change_socket.cpp holder_query.cpp ip_address.cpp
                         kernel_netlink.cpp known_lists.cpp messages.cpp records.cpp
                         route_messages.cpp route_names.cpp route_socket.cpp solicitation.cpp stranded_connections.cpp
                 DEPENDS mainstay_base PkgConfig::libnl)
