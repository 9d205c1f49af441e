# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_ctl LABEL unit SOURCES cib_file_test.cpp corosync_view_test.cpp this_host_test.cpp unit_state_test.cpp DEPENDS mainstay_ctl mainstay_bzip2)
