// SPDX-License-Identifier: Apache-2.0
// Named sets of corosync's failure detection timeouts.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/corosync_conf/conf_section.h"

namespace mainstay::corosync_conf {

/// Sets totem's token and consensus for "fast", and removes both for "default". Other names are an
/// error.
Status put_profile(ConfSection& conf, const std::string& name);

/// Removes a consensus timeout below the token timeout if there are more than two nodes.
/// corosync.conf(5) allows it only for two.
void settle_consensus(ConfSection& conf);

}  // namespace mainstay::corosync_conf
