// SPDX-License-Identifier: Apache-2.0
// The details that an agent reports about one instance, such as the state of its replication.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/attribute.h"

namespace mainstay::model {

struct AgentDetails {
  /// With these limits, the details fit one attribute. Sizes are in bytes.
  static constexpr std::size_t kMaxValues = 8;
  static constexpr std::size_t kMaxName = 32;
  static constexpr std::size_t kMaxValue = 60;
  static constexpr std::size_t kMaxSummary = 200;

  std::string summary = {};
  std::optional<bool> is_fit = {};  ///< for promotion; none: the agent has not stated it
  std::map<std::string, std::string> values = {};

  /// Takes one pair from an agent. The names "summary" and "fit_for_promotion" are reserved. The
  /// value is made printable and is shortened. The pair is ignored if it exceeds kMaxValues, or if
  /// its name has other characters than a-z, 0-9 and '_'.
  void set(std::string_view name, std::string_view value);
  bool is_unfit() const { return !is_fit.value_or(true); }
  /// Whether a primary keeps its writes if its server crashes; none: the agent has not stated it.
  std::optional<bool> is_durable() const {
    const auto found = values.find("survives_crash");
    return found == values.end() ? std::nullopt : std::optional(found->second == "true");
  }
  /// "NAME=VALUE" for each pair; empty if there is none.
  std::vector<std::string> lines() const;
};

AgentDetails parse_details(const std::vector<std::string>& lines);

/// The details that one node has reported, by the name of the instance in its history.
std::map<std::string, AgentDetails> details_on(const PrivateAttributes& attributes,
                                               const std::string& node);

/// Removes the summaries and the values, and keeps whether each instance is fit.
void keep_only_fitness(PrivateAttributes& attributes);

}  // namespace mainstay::model
