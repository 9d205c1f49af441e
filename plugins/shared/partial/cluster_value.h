// SPDX-License-Identifier: Apache-2.0
// Values that a script's monitor maintains in the cluster, such as a promotion score.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"

namespace mainstay::partial {

/// A script restores such a value if it was deleted or overwritten, so the value belongs to the
/// observation. A query costs a process. A value that two queries in a row have returned is
/// therefore reused for a minute. Each function returns nothing if the value is not set, and
/// returns nothing or throws if the query fails. An object serves one value.
class ClusterValue {
 public:
  using Value = std::optional<std::string>;
  static constexpr std::chrono::minutes kLifetime{1};

  Value transient_attribute(const agent::ActionContext& context, const std::string& name);
  Value promotion_score(const agent::ActionContext& context);
  /// The XML of the resource, which includes its utilization.
  Value resource_definition(const agent::ActionContext& context);

  Value get(std::chrono::steady_clock::time_point now, const std::function<Value()>& query);

 private:
  Value value_;
  std::chrono::steady_clock::time_point expiry_;
};

/// Whether the resource is an instance of a promotable clone.
bool is_promotable(const agent::ActionContext& context);

}  // namespace mainstay::partial
