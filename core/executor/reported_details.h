// SPDX-License-Identifier: Apache-2.0
// Decides how the end of an action changes the published details of its instance. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/model/attribute.h"
#include "core/model/operation.h"

namespace mainstay::executor {

class ReportedDetails {
 public:
  /// Details count towards the node's attributes, which agents also need for promotion scores.
  static constexpr std::size_t kMaxInstances = 256;

  /// `lines` are the details that the action has reported. Returns the update to publish, if any.
  /// Equal details are returned again, because the cluster may have forgotten them.
  std::optional<model::AttributeUpdate> after(const model::ActionRequest& action,
                                              const std::vector<std::string>& lines);
  /// Whether the details of an instance are being ignored because of the limit.
  bool is_over_limit() const { return is_over_limit_; }

 private:
  std::set<std::string> published_;
  std::set<std::string> seen_promotable_;
  bool is_over_limit_ = false;
};

}  // namespace mainstay::executor
