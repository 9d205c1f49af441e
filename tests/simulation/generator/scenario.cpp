// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/scenario.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <optional>

#include "core/base/format.h"
#include "core/cib/duration.h"

namespace mainstay::simulation {
namespace {

constexpr std::string_view kNodePrefix = "node";
constexpr std::string_view kSetupPrefix = "setup ";
constexpr const char* kTriggerNode = "there";

constexpr std::string_view kSettings =
    "action-time agents allow-migrate batch-limit bundle check-time clone clone-notify cold "
    "colocation compact dampen deletable device-time dynamic-list early-attributes "
    "failure-timeout fence-delay fence-reaction fencing fitness group guest host-name "
    "monitor-tolerance "
    "no-quorum-policy node1-votes nodes old-from old-level on-fail pairs plan-time prefer "
    "priority-fencing-delay promotable quorum random-fence-delay reconnect records reloadable "
    "remotes rule self-healing services silent-monitors silent-starts slow-rings start-delay "
    "stickiness "
    "stonith-action "
    "timeout "
    "unconfigured unfenceable-remotes unkillable waive watched";

std::uint64_t to_number(std::string_view text) {
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

std::optional<Step> parse_step(Args args) {
  Step step;
  if (args.size() > 2 && args[0] == "on") {
    step.trigger = args[1];
    args.erase(args.begin(), args.begin() + 2);
  }
  if (args.size() > 2 && args[args.size() - 2] == "for" && std::isdigit(args.back().front()) != 0) {
    const auto duration = cib::parse_duration(args.back());
    if (!duration) {
      return std::nullopt;
    }
    step.duration = *duration;
    args.resize(args.size() - 2);
  } else if (join(args, " ").ends_with(" until healed")) {
    step.duration = kUntilHealed;
    args.resize(args.size() - 2);
  }
  if (args.size() < 3 || !args[0].starts_with('+')) {
    return std::nullopt;
  }
  const auto delay = cib::parse_duration(args[0].substr(1));
  step.node = node_id(args[1]);
  if (!delay || (step.node == 0 && args[1] != kTriggerNode)) {
    return std::nullopt;
  }
  step.delay = *delay;
  step.args.assign(args.begin() + 2, args.end());
  return step;
}

}  // namespace

std::string node_name(NodeId id) {
  return id == kReplicaNode ? "box-0" : formatted("{}{}", kNodePrefix, id);
}

NodeId node_id(std::string_view name) {
  if (name == node_name(kReplicaNode)) {
    return kReplicaNode;
  }
  return name.starts_with(kNodePrefix)
             ? static_cast<NodeId>(to_number(name.substr(kNodePrefix.size())))
             : 0;
}

std::string list_of(const NodeSet& nodes) {
  Args names;
  for (const NodeId id : nodes) {
    names.push_back(node_name(id));
  }
  return names.empty() ? "no node" : join(names, " and ");
}

std::string Scenario::setting(const std::string& name, const std::string& fallback) const {
  const auto found = settings.find(name);
  return found == settings.end() ? fallback : found->second;
}

std::uint32_t Scenario::number(const std::string& name, std::uint32_t fallback) const {
  return has(name) ? static_cast<std::uint32_t>(to_number(setting(name))) : fallback;
}

bool Scenario::has_expectations() const {
  return std::ranges::any_of(steps, &Step::is_expectation);
}

bool Scenario::sets(std::string_view prefix) const {
  const auto has_it = [prefix](const Args& args) {
    return std::ranges::any_of(args, [&](const auto& word) { return word.starts_with(prefix); });
  };
  const auto is_it = [prefix](const auto& setting) {
    return prefix.starts_with(setting.first) &&
           (setting.first + "=" + setting.second).starts_with(prefix);
  };
  return std::ranges::any_of(settings, is_it) || std::ranges::any_of(setup, has_it) ||
         std::ranges::any_of(steps, has_it, &Step::args);
}

std::uint32_t Scenario::largest(const std::string& option, std::uint32_t least) const {
  return sets(formatted("{}={}", option, least + 1)) ? largest(option, least + 1) : least;
}

Args split(std::string_view line) {
  Args args;
  while (!line.empty()) {
    if (const std::string_view word = take_until(line, ' '); !word.empty()) {
      args.emplace_back(word);
    }
  }
  return args;
}

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
    text.replace(at, from.size(), to);
  }
  return text;
}

std::string to_text(const Step& step) {
  return formatted("{}+{}ms {} {}{}", step.trigger.empty() ? "" : "on " + step.trigger + " ",
                   step.delay.count(), step.node == 0 ? kTriggerNode : node_name(step.node),
                   join(step.args, " "),
                   step.duration.count() == 0 ? "" : formatted(" for {}ms", step.duration.count()));
}

std::string to_text(const Scenario& scenario) {
  std::string text = formatted("seed={}", scenario.seed);
  for (const auto& [name, value] : scenario.settings) {
    text += formatted(" {}={}", name, value);
  }
  text += '\n';
  for (const Args& command : scenario.setup) {
    text += formatted("{}{}\n", kSetupPrefix, join(command, " "));
  }
  for (const Step& step : scenario.steps) {
    text += to_text(step) + '\n';
  }
  return text;
}

bool is_setting(std::string_view name) {
  static const Args names = split(kSettings);
  return std::ranges::find(names, name) != names.end();
}

Result<Scenario> parse_scenario(std::string_view text) {
  Scenario scenario;
  while (!text.empty()) {
    const std::string_view line = take_until(text, '\n');
    if (line.empty() || line.starts_with('#')) {
      continue;
    }
    if (line.starts_with("seed=")) {
      const Result<Options> settings = parse_options(split(line));
      if (!settings) {
        return settings.error();
      }
      scenario.settings = *settings;
      scenario.seed = to_number(scenario.settings.extract("seed").mapped());
      for (const auto& [name, value] : scenario.settings) {
        if (!is_setting(name)) {
          return fail(Errc::invalid_input, formatted("'{}' is not a setting", name));
        }
      }
    } else if (line.starts_with(kSetupPrefix)) {
      scenario.setup.push_back(split(line.substr(kSetupPrefix.size())));
    } else if (const std::optional<Step> step = parse_step(split(line))) {
      scenario.steps.push_back(*step);
    } else {
      return fail(Errc::invalid_input, formatted("'{}' is not a valid step", line));
    }
  }
  return scenario;
}

}  // namespace mainstay::simulation
