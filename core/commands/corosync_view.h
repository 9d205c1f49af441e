// SPDX-License-Identifier: Apache-2.0
// Shows corosync.conf as text, as JSON with the keys of pcs, and as the command that would set up
// the same cluster.
#pragma once

#include <string>

#include "core/corosync_conf/conf_section.h"

namespace mainstay::cli {

std::string corosync_text(const corosync_conf::ConfSection& conf);
std::string corosync_json(const corosync_conf::ConfSection& conf);
std::string quorum_text(const corosync_conf::ConfSection& conf);
std::string corosync_command(const corosync_conf::ConfSection& conf);

}  // namespace mainstay::cli
