// SPDX-License-Identifier: Apache-2.0
// Downtime, measured from the states of the cluster that an observer has seen.
#pragma once

#include <optional>

#include "core/base/time.h"
#include "core/fencing/record.h"
#include "core/forecast/services.h"

namespace mainstay::operations {

struct Outage {
  std::string service;
  Strings before;  ///< the nodes that provided it
  Strings after;   ///< empty: it is still down
  Duration downtime{0};
};

/// A period in which a fault had taken effect, but the cluster state did not show it yet.
struct HiddenFault {
  std::string node;
  std::string resource;  ///< empty: everything on the node
  TimePoint from;
  TimePoint until;
};

/// Keeps only the changes of each service, at most kMaxChanges of them.
class Timeline {
 public:
  static constexpr std::size_t kMaxChanges = 1000;

  /// `at` must not decrease.
  void observe(const forecast::Providers& providers, TimePoint at);

  /// The services that were down or changed their nodes, up to the last observation.
  std::vector<Outage> outages(const std::optional<HiddenFault>& fault = {}) const;

 private:
  std::map<forecast::Service, std::vector<std::pair<TimePoint, Strings>>> changes_;
  TimePoint last_;
};

/// The earliest moment at which fencing can have powered off its target. A fence agent reports only
/// when it has finished, so downtime that counts from this moment is an upper bound.
class PowerOffEstimate {
 public:
  PowerOffEstimate(std::string target, TimePoint requested)
      : target_(std::move(target)), previous_(requested), earliest_(requested) {}

  void observe(const std::vector<fencing::Fencing>& under_way, TimePoint at);
  TimePoint earliest() const { return earliest_; }

 private:
  std::string target_;
  TimePoint previous_;
  TimePoint earliest_;
  std::size_t attempts_ = 0;
};

}  // namespace mainstay::operations
