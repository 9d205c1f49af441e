// SPDX-License-Identifier: Apache-2.0
// Whether a resource serves clients on a node, for the checks of load balancers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/cib/document.h"
#include "core/model/task.h"

namespace mainstay::cib {

/// A group has the lowest state of its members, and a clone the highest of its instances.
enum class Serving : std::uint8_t {
  stopped,  ///< also a broken replica, and if it has failed or is being started, stopped or demoted
  unknown,  ///< It may be active, and has not been probed again.
  started,  ///< It is not promotable, or is being promoted.
  unpromoted,
  promoted,
};

/// By node and resource: the action in flight that changes its state.
using RunningActions = std::map<std::pair<std::string, std::string>, model::Task>;

/// The nodes and resources whose agents report that they are not fit for promotion.
using BrokenReplicas = std::set<std::pair<std::string, std::string>>;

/// For a primitive, group, clone or bundle. The contents of a bundle count on the node of their
/// container. None if there is no such resource. It reads only the history of that resource.
std::optional<Serving> serving_on(const Document& document, const std::string& node,
                                  const std::string& id, const RunningActions& running,
                                  const BrokenReplicas& broken = {});

}  // namespace mainstay::cib
