# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_netlink LABEL unit SOURCES announce_test.cpp change_hub_test.cpp ip_address_test.cpp messages_test.cpp
  ALONE ip_address_test.cpp
  DEPENDS mainstay_netlink)
