// SPDX-License-Identifier: Apache-2.0
#include "core/cib/value_kind.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <system_error>

#include "core/model/score.h"

namespace mainstay::cib {
namespace {

using KnownWords = std::span<const std::string_view>;

bool is_same_word(std::string_view a, std::string_view b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](unsigned char x, unsigned char y) {
    return x == y || std::tolower(x) == std::tolower(y);
  });
}

bool is_integer(std::string_view value) {
  if (!value.empty() && (value.front() == '-' || value.front() == '+')) {
    value.remove_prefix(1);
  }
  return !value.empty() && value.size() <= 18 &&
         std::all_of(value.begin(), value.end(), [](unsigned char c) { return std::isdigit(c); });
}

bool is_infinity(std::string_view value) {
  return is_one_of(value, {"INFINITY", "+INFINITY", "-INFINITY"});
}

/// A kind of which all values are known.
struct Choice {
  ValueKind kind;
  bool any_case;     ///< as its reader takes it
  const char* noun;  ///< what a value is
  KnownWords words;
  KnownWords older = {};
};

constexpr auto kRoles =
    std::to_array<std::string_view>({"Started", "Stopped", "Promoted", "Unpromoted"});
constexpr auto kOlderRoles = std::to_array<std::string_view>({"Master", "Slave", "#default"});
constexpr auto kOnFail = std::to_array<std::string_view>(
    {"ignore", "block", "demote", "stop", "restart", "standby", "fence", "restart-container"});
constexpr auto kOrderKinds =
    std::to_array<std::string_view>({"Mandatory", "Optional", "Serialize"});
constexpr auto kOrderActions =
    std::to_array<std::string_view>({"start", "stop", "promote", "demote"});
constexpr auto kQuorumPolicies =
    std::to_array<std::string_view>({"demote", "fence", "freeze", "ignore", "stop", "suicide"});
constexpr auto kFencingActions = std::to_array<std::string_view>({"off", "poweroff", "reboot"});
constexpr auto kFenceReactions = std::to_array<std::string_view>({"panic", "stop"});
constexpr auto kPlacementStrategies =
    std::to_array<std::string_view>({"balanced", "default", "minimal", "utilization"});
constexpr auto kHealthStrategies = std::to_array<std::string_view>(
    {"custom", "migrate-on-red", "none", "only-green", "progressive"});
constexpr auto kMultipleActive =
    std::to_array<std::string_view>({"block", "stop_only", "stop_start", "stop_unexpected"});
constexpr auto kRequirements =
    std::to_array<std::string_view>({"fencing", "nothing", "quorum", "unfencing"});

constexpr auto kChoices = std::to_array<Choice>({
    {ValueKind::role, true, "role", kRoles, kOlderRoles},
    {ValueKind::on_fail, true, "recovery action", kOnFail},
    {ValueKind::order_kind, true, "order kind", kOrderKinds},
    {ValueKind::order_action, false, "action for an order constraint", kOrderActions},
    {ValueKind::quorum_policy, true, "policy", kQuorumPolicies},
    {ValueKind::fencing_action, false, "fencing action", kFencingActions},
    {ValueKind::fence_reaction, false, "fence reaction", kFenceReactions},
    {ValueKind::placement_strategy, false, "strategy", kPlacementStrategies},
    {ValueKind::health_strategy, false, "strategy", kHealthStrategies},
    {ValueKind::multiple_active, false, "recovery policy", kMultipleActive},
    {ValueKind::requirement, false, "requirement", kRequirements},
});

/// Null for a kind of another sort.
const Choice* choice_of(ValueKind kind) {
  const auto* const found =
      std::find_if(kChoices.begin(), kChoices.end(),
                   [kind](const Choice& choice) { return choice.kind == kind; });
  return found == kChoices.end() ? nullptr : found;
}

bool is_among(KnownWords words, std::string_view value, bool any_case) {
  return std::any_of(words.begin(), words.end(), [&](std::string_view word) {
    return any_case ? is_same_word(word, value) : word == value;
  });
}

}  // namespace

bool is_one_of(std::string_view value, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), value) != words.end();
}

std::optional<bool> parse_boolean(std::string_view value) {
  constexpr auto kTrue = std::to_array<std::string_view>({"true", "on", "yes", "y", "1"});
  constexpr auto kFalse = std::to_array<std::string_view>({"false", "off", "no", "n", "0"});
  if (is_among(kTrue, value, true)) {
    return true;
  }
  return is_among(kFalse, value, true) ? std::optional(false) : std::nullopt;
}

std::optional<int> parse_score(std::string_view value) {
  const bool negative = value.starts_with('-');
  if (negative || value.starts_with('+')) {
    value.remove_prefix(1);
  }
  int score = 0;
  const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), score);
  if (value == "INFINITY" || error == std::errc::result_out_of_range) {
    score = model::kInfinity;
  } else if (error != std::errc()) {
    return std::nullopt;
  }
  score = std::min(score, model::kInfinity);
  return negative ? -score : score;
}

int score_or(std::string_view value, int fallback) {
  if (value == "red") {
    return -model::kInfinity;
  }
  return value == "yellow" || value == "green" ? 0 : parse_score(value).value_or(fallback);
}

int parse_int(std::string_view text, int fallback) {
  int value = 0;
  if (text.starts_with('+')) {
    text.remove_prefix(1);
  }
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error == std::errc::result_out_of_range) {
    return text.starts_with('-') ? -model::kInfinity : model::kInfinity;
  }
  return error == std::errc() ? value : fallback;
}

bool fits(ValueKind kind, std::string_view value) {
  switch (kind) {
    case ValueKind::text:
      return true;
    case ValueKind::boolean:
      return parse_boolean(value).has_value();
    case ValueKind::integer:
      return is_integer(value);
    case ValueKind::count:
      return is_integer(value) || is_infinity(value);
    case ValueKind::score:
      return is_integer(value) || is_infinity(value) ||
             is_one_of(value, {"red", "yellow", "green"});
    case ValueKind::percentage:
      return value.ends_with('%') && is_integer(value.substr(0, value.size() - 1));
    case ValueKind::time:
      return is_duration(value);
    default:
      break;
  }
  const Choice* const choice = choice_of(kind);
  return choice == nullptr || is_among(choice->words, value, choice->any_case) ||
         is_among(choice->older, value, choice->any_case);
}

const char* name_of(ValueKind kind) {
  switch (kind) {
    case ValueKind::text:
      return "string";
    case ValueKind::boolean:
      return "boolean";
    case ValueKind::integer:
      return "integer";
    case ValueKind::count:
    case ValueKind::score:
      return "score";
    case ValueKind::percentage:
      return "percentage";
    case ValueKind::time:
      return "time";
    default:
      return "select";
  }
}

std::span<const std::string_view> words_of(ValueKind kind) {
  const Choice* const choice = choice_of(kind);
  return choice == nullptr ? KnownWords() : choice->words;
}

std::string complaint_about(ValueKind kind) {
  switch (kind) {
    case ValueKind::boolean:
      return "is not a valid boolean. Use true or false";
    case ValueKind::integer:
      return "is not a valid integer. Use a whole number";
    case ValueKind::count:
      return "is not a valid count. Use an integer or INFINITY";
    case ValueKind::score:
      return "is not a valid score. Use an integer, INFINITY or -INFINITY";
    case ValueKind::percentage:
      return "is not a valid percentage. Use an integer followed by %";
    case ValueKind::time:
      return "is not a valid duration. Use a number with a unit, such as 10s, 500ms, 2min or 1h";
    default:
      break;
  }
  const Choice* const choice = choice_of(kind);
  if (choice == nullptr) {
    return {};
  }
  std::string text = std::string("is not a valid ") + choice->noun + ". Use ";
  for (std::size_t i = 0; i < choice->words.size(); ++i) {
    const bool last = i + 1 == choice->words.size();
    text += std::string(i == 0 ? "" : last ? " or " : ", ").append(choice->words[i]);
  }
  return text;
}

}  // namespace mainstay::cib
