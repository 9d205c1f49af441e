// SPDX-License-Identifier: Apache-2.0
// Decides when an idle daemon replaces the tree of the CIB with its text.
#pragma once

#include <chrono>
#include <optional>
#include <utility>

#include "core/cib/excerpt.h"

namespace mainstay::node {

/// A small CIB rests immediately. A large one rests only after a quiet period, because each
/// attribute that an agent sets would otherwise cause the whole CIB to be parsed and printed.
class RestPolicy {
 public:
  /// Call it for each controller::Settled.
  bool is_due(const cib::Document& cib, TimePoint now) {
    if (std::exchange(version_, cib.version()) != cib.version()) {
      due_ = cib::has_more_elements(cib, cib::kLargeCib) ? now + kQuietPeriod : now;
    }
    if (now >= due_) {
      version_.reset();
    }
    return now >= due_;
  }

 private:
  static constexpr std::chrono::seconds kQuietPeriod{30};

  std::optional<cib::Version> version_;
  TimePoint due_;
};

}  // namespace mainstay::node
