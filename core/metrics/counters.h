// SPDX-License-Identifier: Apache-2.0
// Metrics that the cluster's state does not have: the number of failures, and the duration of
// recoveries. Counted since this node's daemon was started.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "core/base/time.h"
#include "core/model/cluster_event.h"

namespace mainstay::metrics {

class Counters {
 public:
  /// Of each kind; what exceeds them is not counted.
  static constexpr std::size_t kMaxRows = 2000;

  void count(const model::ClusterEvent& event, TimePoint now);

  /// Whole families (see Exposition::append).
  std::string text() const;

 private:
  struct Recoveries {
    std::array<std::uint64_t, 10> within{};  ///< of kBounds
    std::uint64_t all = 0;
    double seconds = 0;
  };
  void count_result(const model::ResourceEvent& event, TimePoint now);

  std::map<std::tuple<std::string, std::string, std::string>, std::uint64_t> failures_;
  std::map<std::string, TimePoint> failing_;  ///< resources, since when
  std::map<std::string, Recoveries> recoveries_;
  /// Prometheus detects the first increase only if the counter was exported with 0 before.
  std::map<std::string, std::uint64_t> fencings_ = {{"failed", 0}, {"succeeded", 0}};
  std::uint64_t host_changes_ = 0;
};

}  // namespace mainstay::metrics
