// SPDX-License-Identifier: Apache-2.0
// A cluster's fence devices and levels, read from its CIB.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/fencing/device.h"
#include "core/fencing/race.h"
#include "core/model/cluster_state.h"

namespace mainstay::fencing {

/// One <fencing-level>: all its devices must succeed.
struct Level {
  int index = 1;
  std::vector<std::string> devices{};
  bool operator==(const Level&) const = default;
};

struct FencingConfig {
  std::vector<Device> devices{};  ///< in the CIB's order, without those that are disabled
  std::vector<Level> levels{};    ///< for the target, the first first; none: it has no topology
  Duration timeout{60'000};       ///< fencing-timeout
  /// priority-fencing-delay, where it applies: of two halves that fence each other, the one with
  /// the more important resources is to survive.
  Duration delay{0};
  /// Replaces that delay and those of the first device: see race.h.
  std::optional<Duration> race_delay{};
  /// The attributes that record on the target which devices have unfenced it.
  model::Values unfenced_attributes{};
  /// An operator requested the fencing, and not the cluster.
  bool by_operator = false;
  /// The target is a remote or guest node, which runs no fence agents.
  bool is_target_remote = false;
};

/// Makes the target the last node to run each device that it may run.
void add_target_as_executor(FencingConfig& config, const std::string& target);

/// The built-in watchdog device, or null if the target's watchdog cannot be relied on.
const Device* watchdog_in(const FencingConfig& config);

/// The online cluster nodes that stonith-watchdog-timeout is meant to cover, but that have no
/// usable watchdog. A node in maintenance mode is not listed, because it may withdraw its watchdog.
std::vector<std::string> nodes_without_watchdog(const cib::Document& document,
                                                const model::ClusterState& state);

/// The devices that are distrusted, each with its target.
std::vector<std::pair<std::string, std::string>> distrusted_devices(
    const model::ClusterState& state, const cib::Document& document);

/// The node's name as the configuration spells it, or `name` if that is no node. Devices match
/// names in any case, so the cluster must recognize its nodes in any case.
std::string listed_name(const cib::Document& document, const std::string& name);

/// Where devices may run: on nodes that are online, or on all, to see what a configuration is
/// worth. `for_queries` are the online nodes, also for a distrusted device.
enum class Places { online, all, for_queries };

/// The means against one target, which runs none of them itself. `side`: set in a fence race.
Result<FencingConfig> read_fencing_config(const cib::Document& document, const std::string& target,
                                          LocalTime now, const std::optional<Side>& side = {},
                                          Places places = Places::online);
/// `state`: as it was read from `document`.
FencingConfig config_of(const cib::Document& document, const model::ClusterState& state,
                        const std::string& target, Places places = Places::online);

}  // namespace mainstay::fencing
