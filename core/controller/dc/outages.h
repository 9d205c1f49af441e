// SPDX-License-Identifier: Apache-2.0
// An outage is the time in which a node lacks something that a resource requires, such as a link or
// a device. Node checks find its beginning and its end. It bans the node only while it lasts, and
// it moves an active resource only to a node that is better off.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/controller/context/context.h"
#include "core/model/transition_graph.h"

namespace mainstay::controller {

class Outages {
 public:
  /// Another node must be better off for this long, because the ports of a switch do not fail or
  /// return at the same moment. If the move itself takes longer, that time applies.
  static constexpr Duration kGrace{2'000};
  static constexpr Duration kLongestGrace{30'000};
  /// The end of an outage must last this long before a resource may move back. The time doubles
  /// with each further outage within kMemory.
  static constexpr Duration kHoldDown{5'000};
  static constexpr Duration kMemory{600'000};

  /// The graph after a change of a copy of the CIB; none if computing it would take too long.
  using Assumption = std::function<void(cib::Document&)>;
  using Forecast = std::function<std::optional<model::TransitionGraph>(const Assumption&)>;

  /// For a resource without a pending action. Adds the checks that are due to `checks`, and sends
  /// the changes that earlier results require. Returns when it must be called again.
  std::optional<TimePoint> review(Context& node, const model::Setback& setback,
                                  const Forecast& forecast, RunActions& checks);
  void take(Context& node, const OperationResult& check);
  /// Drops the results for all other resources.
  void keep_only(const model::Setbacks& setbacks, TimePoint now);

 private:
  using Site = model::Setback::Site;
  using Key = std::pair<std::string, std::string>;  ///< resource and node
  struct Checks {
    TimePoint began;
    TimePoint due;
    std::int64_t failure = 0;  ///< Site::last_failure
    std::optional<TimePoint> passes_since = {};
    TimePoint passed = {};
    std::string lack = {};  ///< the reason, if the last check failed
    bool has_result = false;
  };
  struct Returns {
    Duration hold_down = kHoldDown;
    TimePoint last;
  };

  std::optional<TimePoint> check(Context& node, const model::Setback& setback, const Site& site,
                                 RunActions& checks);
  bool awaits_repairs(const cib::Document& cib, const model::Setback& setback) const;
  bool end_if_over(Context& node, const model::Setback& setback, const Site& site);
  void fail_over(Context& node, const model::Setback& setback, const Site& holder,
                 const Forecast& forecast);
  Duration passing_time(const Key& key) const;

  std::map<Key, Checks> checks_;
  std::map<Key, TimePoint> awaited_;  ///< the checks without a result, and their deadlines
  std::map<Key, Returns> returns_;
  std::map<std::string, TimePoint> next_forecasts_;
  std::uint64_t count_ = 0;
};

}  // namespace mainstay::controller
