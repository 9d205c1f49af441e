// SPDX-License-Identifier: Apache-2.0
// Why a resource has lost its history on a node on which it may be active. That decides what its
// next probe does.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace mainstay::model {

enum class Erasure : std::uint8_t {
  join,      ///< the cluster has renewed the history
  refresh,   ///< an administrator has erased it
  adoption,  ///< a refresh of an unmanaged resource: the probe tries the configured parameters
  release,   ///< the same for a deleted resource: its service keeps running outside the cluster
};

/// The name in the status section.
constexpr const char* name_of(Erasure erasure) {
  switch (erasure) {
    case Erasure::refresh:
      return "refresh";
    case Erasure::adoption:
      return "adoption";
    case Erasure::release:
      return "release";
    case Erasure::join:
      break;
  }
  return "join";
}

/// An unknown name counts as `join`.
constexpr Erasure erasure_named(std::string_view name) {
  for (const Erasure erasure : {Erasure::refresh, Erasure::adoption, Erasure::release}) {
    if (name == name_of(erasure)) {
      return erasure;
    }
  }
  return Erasure::join;
}

}  // namespace mainstay::model
