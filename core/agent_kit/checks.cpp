// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/checks.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/model/operation_codes.h"

namespace mainstay::conformance {
namespace {

using model::kOcfErrConfigured;
using model::kOcfErrGeneric;
using model::kOcfErrInstalled;
using model::kOcfErrUnimplemented;
using model::kOcfNotRunning;
using model::kOcfOk;
using model::kOcfRunningPromoted;

constexpr Duration kInterval{10'000};

/// For an agent that promotes. Only clones are promoted, and scripts check that they are in one.
Values clone_meta() {
  return {{"clone", "0"},         {"clone-max", "1"},       {"clone-node-max", "1"},
          {"promotable", "true"}, {"promoted-max", "1"},    {"promoted-node-max", "1"},
          {"master-max", "1"},    {"master-node-max", "1"}, {"globally-unique", "false"}};
}

/// Makes the checks of one subject.
class Maker {
 public:
  explicit Maker(const Subject& subject) : subject_(subject) {}

  std::vector<Check> all() {
    stopped();
    started();
    promotion();
    optional_actions();
    stopped_again();
    refusals();
    if (subject_.native) {
      leaks();
      watch();
    }
    side_by_side();
    return std::move(checks_);
  }

  Step step(const std::string& action, const std::string& resource = kFirst,
            Duration interval = Duration(0)) const {
    Step made{.action = action, .resource = resource, .parameters = subject_.parameters};
    if (resource == kSecond) {
      for (const auto& [name, value] : subject_.second) {
        made.parameters[name] = value;
      }
    }
    made.interval = interval;
    made.timeout = timeout_of(action);
    made.meta = promotes() ? clone_meta() : Values{};
    if (promotes() && notifies()) {
      made.meta["notify"] = "true";
    }
    made.meta["timeout"] = std::to_string(made.timeout.count());
    if (!subject_.node.empty()) {
      made.meta["on_node"] = subject_.node;
    }
    return made;
  }
  Step monitor(const std::string& resource = kFirst) const {
    return step("monitor", resource, kInterval);
  }

 private:
  Check& add(std::string claim, Step step, std::vector<int> accepted = {kOcfOk}) {
    checks_.push_back({std::move(claim), {std::move(step)}, std::move(accepted)});
    return checks_.back();
  }

  void stopped() {
    add("monitor reports 'not running' before the first start", monitor(), {kOcfNotRunning})
        .essential = true;
    add("a probe reports 'not running' or 'not installed' before the first start", step("monitor"),
        {kOcfNotRunning, kOcfErrInstalled});
    if (agent::has_action(subject_.info, "validate-all")) {
      add("validate-all accepts the parameters", step("validate-all"));
    }
    add("stop succeeds before the first start", step("stop"));
  }

  void started() {
    add("start succeeds", step("start")).essential = true;
    add("monitor reports 'running' after start", monitor());
    add("a probe reports 'running' after start", step("monitor"));
    add("start succeeds when the resource is already running", step("start"));
    add("monitor reports 'running' after the repeated start", monitor());
    if (subject_.native) {
      add("monitor reports 'running' after a restart of the agent host", monitor()).host =
          Host::fresh;
    }
    add("notify succeeds or is not implemented", notify("post", "start"),
        {kOcfOk, kOcfErrUnimplemented});
  }

  bool notifies() const { return agent::has_action(subject_.info, "notify"); }

  /// The values of a clone whose only instance is on this node. An empty list is one space.
  Step notify(const std::string& type, const std::string& operation) const {
    Step made = step("notify");
    made.meta["notify_type"] = type;
    made.meta["notify_operation"] = operation;
    const auto list = [&](const std::string& name, bool has_instance) {
      made.meta["notify_" + name + "_resource"] = has_instance ? std::string(kFirst) + ":0" : " ";
      made.meta["notify_" + name + "_uname"] = has_instance ? subject_.node : " ";
    };
    for (const char* name : {"start", "stop", "promote", "demote"}) {
      list(name, name == operation);
    }
    // The remaining lists describe the state before the transition.
    const bool was_active = operation != "start";
    const bool was_promoted = operation == "demote";
    list("active", was_active);
    list("inactive", !was_active);
    list("promoted", was_promoted);
    list("master", was_promoted);
    list("unpromoted", was_active && !was_promoted);
    list("slave", was_active && !was_promoted);
    made.meta["notify_all_uname"] = made.meta["notify_available_uname"] = subject_.node;
    return made;
  }

  void add_notification(const std::string& type, const std::string& operation) {
    if (notifies()) {
      add(formatted("the {}-{} notification succeeds", type, operation), notify(type, operation));
    }
  }

  bool promotes() const {
    return agent::has_action(subject_.info, "promote") &&
           agent::has_action(subject_.info, "demote");
  }

  void promotion() {
    if (!promotes()) {
      return;
    }
    add("a promotion score is set after start and monitor", monitor()).host = Host::scored;
    add("demote succeeds when the resource is not promoted", step("demote"));
    add_notification("pre", "promote");
    add("promote succeeds", step("promote"));
    add_notification("post", "promote");
    add("monitor reports 'promoted' after promote", monitor(), {kOcfRunningPromoted});
    add("promote succeeds when the resource is already promoted", step("promote"));
    add("monitor reports 'promoted' after the repeated promote", monitor(), {kOcfRunningPromoted});
    add_notification("pre", "demote");
    add("demote succeeds", step("demote"));
    add_notification("post", "demote");
    add("monitor reports 'running' (unpromoted) after demote", monitor());
    add("a repeated demote succeeds", step("demote"));
  }

  void optional_actions() {
    for (const char* action : {"reload-agent", "reload"}) {
      if (agent::has_action(subject_.info, action)) {
        add(formatted("{} succeeds", action), step(action));
        add(formatted("monitor reports 'running' after {}", action), monitor());
      }
    }
    if (agent::has_action(subject_.info, "migrate_to") &&
        agent::has_action(subject_.info, "migrate_from")) {
      for (const char* action : {"migrate_to", "migrate_from"}) {
        Step migration = step(action);
        migration.meta["migrate_source"] = migration.meta["migrate_target"] = subject_.node;
        add(formatted("{} succeeds with this node as source and target", action), migration)
            .undecided = {kOcfErrGeneric};
      }
      add("monitor reports 'running' after the migration", monitor());
    }
  }

  void stopped_again() {
    add_notification("pre", "stop");
    add("stop succeeds", step("stop"));
    add("monitor reports 'not running' after stop", monitor(), {kOcfNotRunning});
    add("stop succeeds when the resource is already stopped", step("stop"));
    add("monitor reports 'not running' after the repeated stop", monitor(), {kOcfNotRunning});
    add("start succeeds after stop", step("start"));
    add("monitor reports 'running' after the restart", monitor());
    add("stop succeeds after the restart", step("stop"));
    add("monitor reports 'not running' after the restart and stop", monitor(), {kOcfNotRunning});
    if (subject_.native) {
      add("no zombie processes remain after stop", monitor(), {kOcfNotRunning}).host =
          Host::examined;
    }
  }

  void refusals() {
    add("an unknown action returns 'unimplemented'", step("no-such-action"),
        {kOcfErrUnimplemented});
    for (const agent::ParameterInfo& parameter : subject_.info.parameters) {
      if (parameter.required) {
        Step lacking =
            step(agent::has_action(subject_.info, "validate-all") ? "validate-all" : "start");
        lacking.parameters.erase(parameter.name);
        add(formatted("{} returns 'not configured' without the required parameter {}",
                      lacking.action, parameter.name),
            lacking, {kOcfErrConfigured});
      }
    }
  }

  void side_by_side() {
    if (!obstacle_to_second(subject_).empty()) {
      return;
    }
    add("the first of two instances starts", step("start"));
    Check& another = add("the second instance is not running while only the first is started",
                         monitor(kSecond), {kOcfNotRunning});
    const auto& parameters = subject_.info.parameters;
    if (std::none_of(parameters.begin(), parameters.end(),
                     [](const agent::ParameterInfo& parameter) { return parameter.unique; })) {
      another.undecided = {kOcfOk};  // Nothing distinguishes the instances.
    }
    another.otherwise = "the resource can exist only once on a node";
    another.essential = true;
    add("the first instance stops", step("stop"));
    const auto both = [&](std::string claim, std::vector<Step> steps, int accepted) {
      checks_.push_back({std::move(claim), std::move(steps), {accepted}});
    };
    both("two instances start concurrently", {step("start"), step("start", kSecond)}, kOcfOk);
    both("monitor reports 'running' for both instances", {monitor(), monitor(kSecond)}, kOcfOk);
    both("the first instance stops while the second is running", {step("stop")}, kOcfOk);
    both("monitor reports 'not running' for the first instance", {monitor()}, kOcfNotRunning);
    both("monitor still reports 'running' for the second instance", {monitor(kSecond)}, kOcfOk);
    both("two instances stop concurrently", {step("stop"), step("stop", kSecond)}, kOcfOk);
    both("monitor reports 'not running' for both instances", {monitor(), monitor(kSecond)},
         kOcfNotRunning);
  }

  void leaks() {
    add("start succeeds before the leak check", step("start"));
    add("repeated monitors leak no file descriptors, threads or memory", monitor()).host =
        Host::measured;
  }

  /// The resource is still running after the leak check.
  void watch() {
    add("the watch reports a stop outside the agent host", monitor()).host = Host::watching;
    add("stop succeeds after the leak check", step("stop"));
  }

  /// The least timeout that the agent advises; of several depths the longest.
  Duration timeout_of(const std::string& action) const {
    Duration longest{0};
    for (const agent::ActionInfo& item : subject_.info.actions) {
      if (item.name == action && item.timeout) {
        longest = std::max(longest, *item.timeout);
      }
    }
    return longest > Duration(0) ? longest : Duration(20'000);
  }

  const Subject& subject_;
  std::vector<Check> checks_;
};

}  // namespace

std::vector<Check> checks_for(const Subject& subject) {
  return Maker(subject).all();
}

Step step_of(const Subject& subject, const std::string& action) {
  return Maker(subject).step(action);
}

std::vector<Step> clean_up(const Subject& subject) {
  const Maker maker(subject);
  if (!obstacle_to_second(subject).empty()) {
    return {maker.step("stop")};
  }
  return {maker.step("stop"), maker.step("stop", kSecond)};
}

std::string obstacle_to_second(const Subject& subject) {
  for (const agent::ParameterInfo& parameter : subject.info.parameters) {
    const auto configured = subject.parameters.find(parameter.name);
    const std::string value = configured != subject.parameters.end()
                                  ? configured->second
                                  : parameter.default_value.value_or("");
    const auto second = subject.second.find(parameter.name);
    if (parameter.unique && !value.empty() &&
        (second == subject.second.end() || second->second == value)) {
      return formatted(
          "a second instance requires a different value of {}. Append 'second {}=VALUE' to the "
          "command",
          parameter.name, parameter.name);
    }
  }
  return {};
}

}  // namespace mainstay::conformance
