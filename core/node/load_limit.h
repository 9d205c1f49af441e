// SPDX-License-Identifier: Apache-2.0
// The option load-threshold: a node with a high load limits its concurrent actions.
#pragma once

#include <cstddef>
#include <optional>

#include "core/base/files.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/attribute.h"

namespace mainstay::node {

struct Load {
  double average = 0;  ///< of the last minute
  std::size_t processors = 1;
};

/// Pacemaker's steps. None if the load is not high. `usual` is node-action-limit, or 0.
std::optional<std::size_t> action_limit_at(Load load, std::size_t threshold_percent,
                                           std::size_t usual);

class LoadLimit {
 public:
  explicit LoadLimit(Files& files) : files_(files) {}

  /// The new value of model::kActionLimitAttribute, if it has changed. It reads the load at most
  /// every 10 s, and only if the option is set.
  std::optional<model::AttributeUpdate> review(const cib::Document& cib, TimePoint now);

 private:
  Files& files_;
  TimePoint next_review_;
  std::optional<model::AttributeUpdate> published_;
};

}  // namespace mainstay::node
