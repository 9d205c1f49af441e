// SPDX-License-Identifier: Apache-2.0
#include "core/node/load_limit.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <utility>

#include "core/cib/settings.h"
#include "core/model/node_activity.h"

namespace mainstay::node {

std::optional<std::size_t> action_limit_at(Load load, std::size_t threshold_percent,
                                           std::size_t usual) {
  const double capacity = load.processors == 1 ? 0.6 : static_cast<double>(load.processors);
  const double ratio = 100 * load.average / (capacity * static_cast<double>(threshold_percent));
  if (ratio <= 1.2) {
    return std::nullopt;
  }
  const std::size_t full = usual == 0 ? 2 * load.processors : usual;
  return ratio > 2 ? 1 : std::max<std::size_t>(1, full / (ratio > 1.6 ? 4 : 2));
}

std::optional<model::AttributeUpdate> LoadLimit::review(const cib::Document& cib, TimePoint now) {
  constexpr Duration kInterval{10'000};
  constexpr std::size_t kMaxText = 256;
  if (now < next_review_) {
    return std::nullopt;
  }
  next_review_ = now + kInterval;
  const cib::Settings settings(cib);
  const std::size_t threshold = settings.cluster().load_threshold;
  if (threshold == 0) {
    return std::nullopt;  // The DC then ignores the attribute.
  }
  const std::string text = files_.read("/proc/loadavg", kMaxText).value_or("");
  const Load load{std::strtod(text.c_str(), nullptr),
                  static_cast<std::size_t>(std::max(1L, ::sysconf(_SC_NPROCESSORS_ONLN)))};
  const auto limit = action_limit_at(load, threshold, settings.cluster().node_action_limit);
  const model::AttributeUpdate update{
      .name = model::kActionLimitAttribute,
      .value = limit ? std::optional(std::to_string(*limit)) : std::nullopt,
      .is_private = true};
  return std::exchange(published_, update) == update ? std::nullopt : published_;
}

}  // namespace mainstay::node
