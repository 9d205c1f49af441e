// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/role_checks.h"

#include <algorithm>
#include <array>
#include <sstream>

#include "core/base/format.h"

namespace mainstay::metrics {
namespace {

constexpr auto kStates =
    std::to_array<std::string_view>({"stopped", "unknown", "started", "unpromoted", "promoted"});

}  // namespace

std::string_view serving_text(cib::Serving state) {
  return kStates.at(static_cast<std::size_t>(state));
}

cib::Serving parse_serving(std::string_view text) {
  const auto* const found = std::ranges::find(kStates, text);
  return found == kStates.end() ? cib::Serving::stopped
                                : static_cast<cib::Serving>(found - kStates.begin());
}

std::optional<RoleCheck> parse_role_check(std::string_view path) {
  if (!path.starts_with(RoleCheck::kPrefix)) {
    return std::nullopt;
  }
  path.remove_prefix(RoleCheck::kPrefix.size());
  const std::size_t end =
      path.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.");
  if (end == 0 || end == std::string_view::npos || path[end] != '/') {
    return std::nullopt;
  }
  const cib::Serving wanted = parse_serving(path.substr(end + 1));
  return wanted >= cib::Serving::started
             ? std::optional(RoleCheck{std::string(path.substr(0, end)), wanted})
             : std::nullopt;
}

std::string last_answers_text(const LastAnswers& answers) {
  std::string text = formatted("{}\n", answers.until.time_since_epoch().count());
  for (const auto& [id, state] : answers.states) {
    text += formatted("{} {}\n", id, serving_text(state));
  }
  return text;
}

LastAnswers parse_last_answers(std::string_view text, TimePoint now) {
  std::istringstream words{std::string(text)};
  Duration::rep until = 0;
  words >> until;
  LastAnswers answers{.until = TimePoint(Duration(until))};
  for (std::string id, state; now < answers.until && words >> id >> state;) {
    answers.states[id] = parse_serving(state);
  }
  return answers;
}

}  // namespace mainstay::metrics
