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

/// Whether the watchdog can fence in this cluster. With two nodes it requires a quorum device,
/// because otherwise both keep their quorum or the survivor loses it, too.
inline bool loser_loses_quorum(const model::View& view) {
  return view.configured.size() > 2 ||
         (view.configured.size() == 2 && view.quorum.device_votes > 0 && !view.quorum.two_node);
}

}  // namespace mainstay::fencing
