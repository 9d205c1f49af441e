// SPDX-License-Identifier: Apache-2.0
// Finds the settings that override the values of a change.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/snapshot.h"

namespace mainstay::cib_edit {

struct Override {
  std::size_t assignment = 0;  ///< its index
  std::string set_id{};        ///< of the set that wins; empty for a transient node attribute
  std::string name{};          ///< in that set
  /// The value applies on other nodes or to other members, and the exception does no harm.
  bool is_partial = false;
  bool is_by_relative = false;  ///< by a member of the resource, or by its group or clone
  std::string text{};           ///< names the overriding setting and the remedy
};

/// `after`: the CIB with the change. `cluster` is null for a file.
std::vector<Override> find_overrides(const cib::Document& after,
                                     const std::vector<AssignedValue>& assigned,
                                     const ipc::ClusterStatus* cluster);

/// `after`: the CIB of `at` with the change. Returns warnings about partial and forced overrides,
/// and about other owners that share a changed set. Errors: conflict for any other override.
Result<Strings> check_assignments(const Snapshot& at, const cib::Document& after,
                                  const std::vector<AssignedValue>& assigned);

/// The second name of an option in the sets of that element: stonith-enabled for fencing-enabled,
/// and the reverse. Empty if there is none.
std::string other_name(std::string_view element, std::string_view set_tag, std::string_view name);

}  // namespace mainstay::cib_edit
