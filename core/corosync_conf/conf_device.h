// SPDX-License-Identifier: Apache-2.0
// The quorum device of a corosync.conf.
#pragma once

#include <string>

#include "core/corosync_conf/conf_section.h"

namespace mainstay::corosync_conf {

/// The device that has a vote where the nodes do not agree.
struct QuorumDevice {
  std::string model;
  Options generic;
  Options of_model;
  Options heuristics;
};
/// Without a model there is none.
QuorumDevice quorum_device(const ConfSection& conf);

/// `args`: "[NAME=VALUE…] model MODEL NAME=VALUE… [heuristics NAME=VALUE…]".
Status add_device(ConfSection& conf, const Strings& args);
Status update_device(ConfSection& conf, const Strings& args);
Status remove_device(ConfSection& conf);
Status remove_heuristics(ConfSection& conf);

}  // namespace mainstay::corosync_conf
