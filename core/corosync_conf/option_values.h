// SPDX-License-Identifier: Apache-2.0
// The values that corosync and corosync-qdevice accept for their options. A value that they cannot
// read keeps them from starting on all nodes.
#pragma once

#include <string>

#include "core/base/result.h"

namespace mainstay::corosync_conf {

/// Checks the option `name` of `group` ("totem", "link", "quorum device model", …). An empty value
/// removes an option and is always valid. Errors: Errc::invalid_input, naming the valid values.
Status check_option_value(const std::string& group, const std::string& name,
                          const std::string& value);

}  // namespace mainstay::corosync_conf
