# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_membership LABEL unit
  SOURCES agreement_test.cpp connection_test.cpp corosync_frames_test.cpp identity_test.cpp quorum_forecast_test.cpp quorum_table_test.cpp
          send_queue_test.cpp standalone_test.cpp
  DEPENDS mainstay_membership mainstay_linux)
