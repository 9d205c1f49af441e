// SPDX-License-Identifier: Apache-2.0
// Each node's watchdog timeout as a permanent node attribute. After a cold start it is the only
// evidence that a node which has not joined resets itself.
#pragma once

#include <optional>
#include <string>

#include "core/cib/document.h"

namespace mainstay::fencing {

/// In seconds; none if the node has recorded no watchdog.
std::optional<std::string> recorded_watchdog(const cib::Document& document,
                                             const std::string& node);

/// The edits that record `timeout`, or remove the record. Empty if nothing changes, or if the
/// configuration does not list the node.
cib::Change record_watchdog(const cib::Document& document, const std::string& node,
                            const std::optional<std::string>& timeout);

}  // namespace mainstay::fencing
