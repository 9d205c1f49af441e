// SPDX-License-Identifier: Apache-2.0
// The cluster's options as Pacemaker's daemons describe them to other tools.
#pragma once

#include <string>

namespace mainstay::cli::crm {

/// OCF 1.1 meta-data of what that daemon ("pacemaker-schedulerd") would read. Those of
/// pacemaker-based, -controld and -schedulerd together have each option once.
std::string daemon_metadata(const std::string& daemon);

}  // namespace mainstay::cli::crm
