// SPDX-License-Identifier: Apache-2.0
#include "core/cli/agents/checks.h"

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

/// What an agent that promotes is told: only clones are promoted, and scripts look whether they are
/// one.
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
    add("before the first start, monitor says that it does not run", monitor(), {kOcfNotRunning})
        .essential = true;
    add("so does a probe, or that it is not installed", step("monitor"),
        {kOcfNotRunning, kOcfErrInstalled});
    if (agent::has_action(subject_.info, "validate-all")) {
      add("validate-all accepts the parameters", step("validate-all"));
    }
    add("stop of what never ran succeeds", step("stop"));
  }

  void started() {
    add("start succeeds", step("start")).essential = true;
    add("then monitor says that it runs", monitor());
    add("so does a probe", step("monitor"));
    add("start of what runs already succeeds", step("start"));
    add("and it still runs", monitor());
    if (subject_.native) {
      add("an agent host that knows nothing of it finds that it runs", monitor()).host =
          Host::fresh;
    }
    add("notify succeeds or is not implemented", step("notify"), {kOcfOk, kOcfErrUnimplemented});
  }

  bool promotes() const {
    return agent::has_action(subject_.info, "promote") &&
           agent::has_action(subject_.info, "demote");
  }

  void promotion() {
    if (!promotes()) {
      return;
    }
    add("demote of what is not promoted succeeds", step("demote"));
    add("promote succeeds", step("promote"));
    add("then monitor says that it runs promoted", monitor(), {kOcfRunningPromoted});
    add("promote of what is promoted succeeds", step("promote"));
    add("and it is still promoted", monitor(), {kOcfRunningPromoted});
    add("demote succeeds", step("demote"));
    add("then monitor says that it runs, not promoted", monitor());
    add("demote once more succeeds", step("demote"));
  }

  void optional_actions() {
    for (const char* action : {"reload-agent", "reload"}) {
      if (agent::has_action(subject_.info, action)) {
        add(formatted("{} succeeds", action), step(action));
        add(formatted("and it runs after {}", action), monitor());
      }
    }
    if (agent::has_action(subject_.info, "migrate_to") &&
        agent::has_action(subject_.info, "migrate_from")) {
      for (const char* action : {"migrate_to", "migrate_from"}) {
        Step migration = step(action);
        migration.meta["migrate_source"] = migration.meta["migrate_target"] = subject_.node;
        add(formatted("{} to and from this very host succeeds", action), migration).undecided = {
            kOcfErrGeneric};
      }
      add("and it runs after the migration", monitor());
    }
  }

  void stopped_again() {
    add("stop succeeds", step("stop"));
    add("then monitor says that it does not run", monitor(), {kOcfNotRunning});
    add("stop of what is stopped succeeds", step("stop"));
    add("and it still does not run", monitor(), {kOcfNotRunning});
    add("it can be started again", step("start"));
    add("and runs again", monitor());
    add("and can be stopped again", step("stop"));
    add("and does not run again", monitor(), {kOcfNotRunning});
    if (subject_.native) {
      add("and no process is left that has ended and is not waited for", monitor(),
          {kOcfNotRunning})
          .host = Host::examined;
    }
  }

  void refusals() {
    add("an action that nobody knows is not implemented", step("no-such-action"),
        {kOcfErrUnimplemented});
    for (const agent::ParameterInfo& parameter : subject_.info.parameters) {
      if (parameter.required) {
        Step lacking =
            step(agent::has_action(subject_.info, "validate-all") ? "validate-all" : "start");
        lacking.parameters.erase(parameter.name);
        add(formatted("{} without the required parameter {} is a wrong configuration",
                      lacking.action, parameter.name),
            lacking, {kOcfErrConfigured});
      }
    }
  }

  void side_by_side() {
    if (!obstacle_to_second(subject_).empty()) {
      return;
    }
    add("it starts beside a second instance", step("start"));
    Check& another =
        add("which does not run because the first one does", monitor(kSecond), {kOcfNotRunning});
    const auto& parameters = subject_.info.parameters;
    if (std::none_of(parameters.begin(), parameters.end(),
                     [](const agent::ParameterInfo& parameter) { return parameter.unique; })) {
      another.undecided = {kOcfOk};  // nothing tells instances apart
    }
    another.otherwise = "what is tested exists once on a host";
    another.essential = true;
    add("the first one stops", step("stop"));
    const auto both = [&](std::string claim, std::vector<Step> steps, int accepted) {
      checks_.push_back({std::move(claim), std::move(steps), {accepted}});
    };
    both("two instances start at the same time", {step("start"), step("start", kSecond)}, kOcfOk);
    both("both run", {monitor(), monitor(kSecond)}, kOcfOk);
    both("one is stopped", {step("stop")}, kOcfOk);
    both("and does not run any more", {monitor()}, kOcfNotRunning);
    both("while the other one still does", {monitor(kSecond)}, kOcfOk);
    both("both are stopped at the same time", {step("stop"), step("stop", kSecond)}, kOcfOk);
    both("and neither runs", {monitor(), monitor(kSecond)}, kOcfNotRunning);
  }

  void leaks() {
    add("it starts once more", step("start"));
    add("many monitors leave no descriptor, thread or memory behind", monitor()).host =
        Host::measured;
    add("it stops once more", step("stop"));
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
      return formatted("two instances need two values of {}: append 'second {}=VALUE'",
                       parameter.name, parameter.name);
    }
  }
  return {};
}

}  // namespace mainstay::conformance
