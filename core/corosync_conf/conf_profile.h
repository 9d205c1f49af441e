// SPDX-License-Identifier: Apache-2.0
// Named sets of corosync's failure detection timeouts.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/corosync_conf/conf_section.h"

namespace mainstay::corosync_conf {

/// Sets totem's token and consensus and the ping timers of the links for "fast", and removes them
/// for "default". Other names are an error.
Status put_profile(ConfSection& conf, const std::string& name);

/// Removes a consensus timeout below the token timeout if there are more than two nodes.
/// corosync.conf(5) allows it only for two.
void settle_consensus(ConfSection& conf);

/// The links whose ping timers do not suit the fast profile or the number of links. Timers that the
/// administrator has chosen always suit.
std::vector<int> links_with_unsuitable_pings(const ConfSection& conf);

/// Corrects the timers of those links.
void settle_pings(ConfSection& conf);

}  // namespace mainstay::corosync_conf
