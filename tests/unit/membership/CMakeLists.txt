# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_membership LABEL unit
  SOURCES quorum_forecast_test.cpp agreement_test.cpp conf_nodes_test.cpp conf_profile_test.cpp connection_test.cpp corosync_conf_test.cpp corosync_frames_test.cpp corosync_options_test.cpp identity_test.cpp quorum_table_test.cpp remote_test.cpp
          standalone_test.cpp
  DEPENDS mainstay_membership)
