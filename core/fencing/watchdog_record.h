// SPDX-License-Identifier: Apache-2.0
// Each node's watchdog timeout as a permanent node attribute. After a cold start it is the only
// evidence that a node which has not joined resets itself.
#pragma once

#include <optional>
#include <string>

#include "core/cib/document.h"
#include "core/model/view.h"

namespace mainstay::fencing {

/// In seconds; none if the node has recorded no watchdog.
std::optional<std::string> recorded_watchdog(const cib::Document& document,
                                             const std::string& node);

/// The edits that record `timeout`, or remove the record. Empty if nothing changes, or if the
/// configuration does not list the node.
cib::Change record_watchdog(const cib::Document& document, const std::string& node,
                            const std::optional<std::string>& timeout);

/// Watchdog fencing requires that a node which loses the cluster also loses quorum. Returns why
/// this cluster does not guarantee that, or nothing if it does.
std::optional<std::string> watchdog_obstacle(const model::View& view);

}  // namespace mainstay::fencing
