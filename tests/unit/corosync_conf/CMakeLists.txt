# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_corosync_conf LABEL unit
  SOURCES conf_nodes_test.cpp conf_profile_test.cpp corosync_conf_test.cpp corosync_options_test.cpp
  DEPENDS mainstay_corosync_conf)
