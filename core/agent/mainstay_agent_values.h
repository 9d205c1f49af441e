// SPDX-License-Identifier: Apache-2.0
// Typed access to the input of an action: parameters, remaining time, node name and notifications.
// Agents include <mainstay/agent_tools.h>.
#pragma once

#include <sys/utsname.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/agent/mainstay_agent.h"

namespace mainstay::agent {
namespace detail {

[[noreturn]] inline void reject(const ActionContext& context, std::string_view name,
                                const std::string& expected) {
  throw InvalidParameter("parameter " + std::string(name) + " must be " + expected + ", not '" +
                         std::string(context.parameter(name)) + "'");
}

inline std::string lower_case(std::string_view text) {
  std::string out(text);
  for (char& c : out) {
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

/// The length of a unit in an agent's parameters and metadata. The empty unit is a second.
inline std::optional<std::chrono::milliseconds> time_unit(std::string_view name) {
  using Unit = std::pair<std::string_view, std::int64_t>;
  constexpr std::array kUnits = {Unit{"ms", 1},        Unit{"msec", 1},      Unit{"", 1'000},
                                 Unit{"s", 1'000},     Unit{"sec", 1'000},   Unit{"m", 60'000},
                                 Unit{"min", 60'000},  Unit{"h", 3'600'000}, Unit{"hr", 3'600'000},
                                 Unit{"d", 86'400'000}};
  for (const auto& [unit, length] : kUnits) {
    if (unit == name) {
      return std::chrono::milliseconds(length);
    }
  }
  return std::nullopt;
}

inline std::vector<std::string> meta_words(const ActionContext& context, std::string_view name) {
  std::istringstream in{std::string(context.meta(name).value_or(""))};
  std::vector<std::string> words;
  for (std::string word; in >> word;) {
    words.push_back(word);
  }
  return words;
}

}  // namespace detail

// The parameter functions return the configured value or the default. An invalid value ends the
// action with err_configured. Do not call them in stop, because a failed stop causes fencing.

inline std::string text_parameter(const ActionContext& context, std::string_view name) {
  return std::string(context.parameter(name));
}

inline std::int64_t integer_parameter(
    const ActionContext& context, std::string_view name,
    std::int64_t least = std::numeric_limits<std::int64_t>::min(),
    std::int64_t most = std::numeric_limits<std::int64_t>::max()) {
  const std::string_view text = context.parameter(name);
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) {
    detail::reject(context, name, "an integer");
  }
  if (value < least || value > most) {
    detail::reject(context, name, "from " + std::to_string(least) + " to " + std::to_string(most));
  }
  return value;
}

inline std::uint16_t port_parameter(const ActionContext& context, std::string_view name) {
  return static_cast<std::uint16_t>(integer_parameter(context, name, 1, 65'535));
}

/// Accepts an integer with the unit ms, msec, s, sec, m, min, h, hr or d. The default is seconds.
inline std::chrono::milliseconds duration_parameter(const ActionContext& context,
                                                    std::string_view name) {
  const std::string text = detail::lower_case(context.parameter(name));
  std::uint32_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (const auto unit = detail::time_unit(end); unit && error == std::errc{}) {
    return count * *unit;
  }
  detail::reject(context, name, "a duration such as 500ms, 30s or 5min");
}

/// Unlike ActionContext::is_true(), this rejects a misspelled value. An empty value is false.
inline bool boolean_parameter(const ActionContext& context, std::string_view name) {
  const std::string text = detail::lower_case(context.parameter(name));
  if (is_true(text) || text == "y") {
    return true;
  }
  constexpr std::array<std::string_view, 6> kFalse = {"", "false", "no", "off", "n", "0"};
  if (std::find(kFalse.begin(), kFalse.end(), text) == kFalse.end()) {
    detail::reject(context, name, "true or false");
  }
  return false;
}

/// The time that the action may still use. It ends shortly before the deadline, so that the agent
/// can return its own reason before the agent host is terminated.
inline std::chrono::milliseconds time_left(const ActionContext& context) {
  using std::chrono::milliseconds;
  const auto left = std::chrono::duration_cast<milliseconds>(context.deadline() -
                                                             std::chrono::steady_clock::now());
  const milliseconds reserve = std::min(context.timeout() / 10, milliseconds(500));
  return std::max(left - reserve, milliseconds(0));
}

/// The name of this node in the cluster. Outside a cluster, it is the host name.
inline std::string node_name(const ActionContext& context) {
  if (const auto node = context.meta("on_node")) {
    return std::string(*node);
  }
  utsname host{};
  ::uname(&host);
  return host.nodename;
}

/// The subject of a notify action. Each list contains node names.
struct Notification {
  enum class Phase { none, pre, post };
  enum class Operation { none, start, stop, promote, demote };

  Phase phase = Phase::none;
  Operation operation = Operation::none;
  /// The instances that this transition changes.
  std::vector<std::string> starting, stopping, promoting, demoting;
  /// The instances before this transition.
  std::vector<std::string> active, promoted, unpromoted;

  bool is_before(Operation other) const { return phase == Phase::pre && operation == other; }
  bool is_after(Operation other) const { return phase == Phase::post && operation == other; }
};

/// The cluster sends these values only if the clone has the meta attribute notify=true.
inline Notification notification(const ActionContext& context) {
  using enum Notification::Operation;
  Notification out;
  if (const auto type = context.meta("notify_type"); type == "pre" || type == "post") {
    out.phase = type == "pre" ? Notification::Phase::pre : Notification::Phase::post;
  }
  for (const auto& [name, operation] :
       {std::pair{"start", start}, std::pair{"stop", stop}, std::pair{"promote", promote},
        std::pair{"demote", demote}}) {
    if (context.meta("notify_operation") == name) {
      out.operation = operation;
    }
  }
  out.starting = detail::meta_words(context, "notify_start_uname");
  out.stopping = detail::meta_words(context, "notify_stop_uname");
  out.promoting = detail::meta_words(context, "notify_promote_uname");
  out.demoting = detail::meta_words(context, "notify_demote_uname");
  out.active = detail::meta_words(context, "notify_active_uname");
  out.promoted = detail::meta_words(context, "notify_promoted_uname");
  out.unpromoted = detail::meta_words(context, "notify_unpromoted_uname");
  return out;
}

}  // namespace mainstay::agent
