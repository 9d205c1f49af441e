# SPDX-License-Identifier: Apache-2.0
mainstay_library(corosync_conf
  SOURCES conf_device.cpp conf_merge.cpp conf_nodes.cpp conf_profile.cpp conf_section.cpp corosync_conf.cpp corosync_conf_line.cpp corosync_conf_read.cpp
          corosync_options.cpp option_values.cpp setup_files.cpp
  DEPENDS mainstay_base mainstay_model)
