// SPDX-License-Identifier: Apache-2.0
// The resources as they are configured, each with one state for all of its instances.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::report {

enum class RunState : std::uint8_t {
  started,
  starting,
  stopping,
  disabled,      ///< stopped as configured: by target-role, or by a clone without instances
  stopped,       ///< enabled, but running nowhere
  partial,       ///< a group of which only some enabled members run
  not_promoted,  ///< a promotable clone that runs without a promoted instance
  failed,
  blocked,
  unknown,  ///< last seen on a node that is offline and not fenced
};

/// "started", "partially started", "not promoted", …
const char* run_state_text(RunState state);

/// The state of one primitive instance. It is `stopped` also if the resource is disabled.
RunState state_of_instance(const model::ClusterState& state, const model::Resource& instance);

struct ResourceEntry {
  std::string id;  ///< without an instance number
  model::Variant variant = model::Variant::primitive;
  int parent = -1;  ///< index in ResourceTree::entries, like `children`
  std::vector<int> children = {};
  std::vector<int> instances = {};  ///< indexes in ClusterState::resources; never empty
  RunState state = RunState::stopped;
  Strings nodes = {};     ///< on which it is active
  Strings promoted = {};  ///< on which it is promoted
  bool is_enabled = true;
  bool is_managed = true;  ///< false if any instance is unmanaged or in maintenance mode
  bool is_device = false;
  bool is_connection = false;  ///< its failure is reported as that of a node
  bool is_removed = false;
  /// It is enabled, but no instance works, a member is down, or no instance is promoted.
  bool is_down = false;
  /// A node has shut down without stopping it. It counts as down, but it may still run.
  bool is_left_behind = false;
};

struct ResourceTree {
  std::vector<ResourceEntry> entries;  ///< each parent precedes its children
  std::vector<int> entry_of;           ///< by index in ClusterState::resources; -1 if omitted

  const ResourceEntry& at(int index) const { return entries[static_cast<std::size_t>(index)]; }
  /// -1 if no entry has this ID.
  int find(const std::string& id) const;
  /// The outermost entry around this one, or the entry itself.
  int top_of(int index) const;
  /// The units in which availability is reported: every primitive outside a clone or bundle, and
  /// every clone or bundle as a whole. Includes fence devices.
  std::vector<const ResourceEntry*> units() const;
};

/// Omits resources that are neither configured nor active. Takes linear time.
ResourceTree resource_tree(const model::ClusterState& state);

/// "primitive", "group", "clone" or "bundle".
const char* variant_text(model::Variant variant);

}  // namespace mainstay::report
