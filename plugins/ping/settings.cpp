// SPDX-License-Identifier: Apache-2.0
#include "plugins/ping/settings.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "plugins/shared/pseudo/numbers.h"

namespace mainstay::ping {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using pseudo::read_interval;
using pseudo::read_number;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// As the script: shared among what is to be tried, ten per cent early, where none is given.
seconds timeout_of(const ActionContext& context, std::size_t hosts, long attempts) {
  constexpr seconds kUsual{5};
  constexpr seconds kTooLong{1000};
  constexpr seconds kInsteadOfTooLong{300};
  seconds timeout{0};
  if (const std::string_view given = context.parameter("timeout"); !given.empty()) {
    timeout = std::chrono::duration_cast<seconds>(read_interval(given).value_or(milliseconds(0)));
  } else if (hosts > 0 && attempts > 0) {
    timeout = seconds(context.timeout().count() / static_cast<long>(hosts) / attempts / 1100);
  }
  if (timeout < seconds(1)) {
    return kUsual;
  }
  return timeout > kTooLong ? kInsteadOfTooLong : timeout;
}

std::string pid_file_of(const ActionContext& context, const std::string& attribute) {
  if (const std::string_view given = context.parameter("pidfile"); !given.empty()) {
    return std::string(given);
  }
  const bool shared = context.meta("globally-unique").value_or("false") == "false";
  return "/var/run/ping-" + (shared ? attribute : std::string(context.resource_id()));
}

}  // namespace

std::variant<Settings, ActionResult> read_settings(const ActionContext& context) {
  const auto decline = [&](std::string_view name) {
    return ActionResult::decline(std::string(name) + "=" + std::string(context.parameter(name)) +
                                 " requires the OCF script");
  };
  if (!context.parameter("options").empty()) {
    return decline("options");
  }
  Settings settings;
  settings.attribute = context.parameter("name");
  std::istringstream hosts{std::string(context.parameter("host_list"))};
  for (std::string host; hosts >> host;) {
    settings.hosts.push_back(host);
  }
  settings.pid_file = pid_file_of(context, settings.attribute);
  // Whether it runs, and its end, depend on none of the numbers.
  // A probe that finds it running updates the attribute, though.
  const bool must_count =
      context.judges_parameters() || (context.is_probe() && context.has_script());
  const auto attempts = read_number(context.parameter("attempts"));
  if (attempts && *attempts >= 1) {
    settings.attempts = static_cast<int>(*attempts);
  } else if (must_count) {
    return decline("attempts");
  }
  settings.timeout = timeout_of(context, settings.hosts.size(), settings.attempts);
  for (const auto& [name, value] : {std::pair("multiplier", &settings.multiplier),
                                    std::pair("failure_score", &settings.failure_score)}) {
    const std::string_view given = context.parameter(name);
    if (const auto number = read_number(given)) {
      *value = *number;
    } else if (must_count && !given.empty()) {
      return decline(name);
    }
  }
  if (const auto dampening = read_interval(context.parameter("dampen"))) {
    settings.dampening = *dampening;
  } else if (must_count) {
    return decline("dampen");
  }
  return settings;
}

}  // namespace mainstay::ping
