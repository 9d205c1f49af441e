// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/command_generator.h"

#include <algorithm>

#include "core/base/format.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/generator/option_values.h"

namespace mainstay::simulation {
namespace {

constexpr const char* kPromotableClone = "DB-clone";

}  // namespace

CommandGenerator::CommandGenerator(Random& random, const Scenario& scenario)
    : random_(random), scenario_(scenario), primitives_(configured_services(scenario)) {
  if (scenario.has("clone")) {
    clones_.push_back(units_.emplace_back("W-clone"));
  }
  if (scenario.has("deletable")) {
    units_.emplace_back("D");
  }
  if (scenario.has("promotable")) {
    clones_.push_back(units_.emplace_back(kPromotableClone));
  }
  if (scenario.has("group")) {
    units_.emplace_back(random.one_of({"G", "G", "B", "C"}));
  }
  units_.emplace_back("A");
  if (scenario.has("promotable") && scenario.has("colocation")) {
    dependents_.insert("A");
  }
}

std::string CommandGenerator::any_machine() {
  const bool is_remote = scenario_.has("remotes") && random_.percent(30);
  return node_name(is_remote ? kFirstRemoteNode : random_.between(1, node_count(scenario_)));
}

/// Returns the command without its assignment.
std::string CommandGenerator::owner_of_meta(const cib::Option& option) {
  if (option.text.starts_with("For ") && !clones_.empty()) {
    return "resource meta " + random_.one_of(clones_);
  }
  if (option.name == "allow-migrate" && scenario_.has("promotable")) {
    return "resource meta A";
  }
  if (random_.percent(25)) {
    return "resource defaults update";
  }
  if (scenario_.has("remotes") && random_.percent(20)) {
    return "resource meta " + node_name(kFirstRemoteNode);
  }
  return "resource meta " + random_.one_of(random_.percent(60) ? units_ : primitives_);
}

/// Returns the command without its assignment. Pacemaker allows some reactions only for some
/// actions.
std::string CommandGenerator::operation_for(const std::string& assignment) {
  const std::string resource = any_primitive();
  if (assignment == "on-fail=demote") {
    return formatted("resource update {} op {}", scenario_.has("promotable") ? kPromotable : "A",
                     random_.one_of({"promote", "monitor role=Promoted interval=9s"}));
  }
  if (random_.percent(50)) {
    return "resource op defaults update";
  }
  const char* action = resource == kPromotable && random_.percent(50)
                           ? random_.one_of({"promote", "demote"})
                           : random_.one_of({"start", "stop", "monitor"});
  return formatted("resource update {} op {}", resource, action);
}

/// The owner is drawn first, so that the few options of operations are not drowned by the others.
Args CommandGenerator::option() {
  using enum cib::OptionOwner;
  const auto owner = random_.one_of({cluster, cluster, cluster, cluster, resource, resource,
                                     resource, resource, operation, operation, operation, node});
  while (true) {
    const cib::Option& option = random_.one_of(cib::options_of(owner));
    const Args values = values_of(option);
    if (values.empty() || (option.reader == cib::ReadBy::nobody && random_.percent(70))) {
      continue;
    }
    const std::string assignment = formatted("{}={}", option.name, random_.one_of(values));
    const std::string command = owner == cluster    ? "property set"
                                : owner == resource ? owner_of_meta(option)
                                : owner == operation
                                    ? operation_for(assignment)
                                    : "node attribute " + node_name(random_.between(1, 2));
    return split(command + " " + assignment);
  }
}

Args CommandGenerator::location() {
  const std::string resource = random_.one_of(units_);
  const std::string node = any_machine();
  const char* score = random_.one_of({"-INFINITY", "0", "20", "200", "INFINITY"});
  const char* option =
      resource == kPromotableClone && random_.percent(40)
          ? "role=Promoted"
          : random_.one_of({"", "resource-discovery=always", "resource-discovery=never",
                            "resource-discovery=never", "resource-discovery=exclusive"});
  return split(formatted("constraint location add place{} {} {} {} {} --force", ++locations_,
                         resource, node, score, option));
}

/// An ordering that is not symmetrical is often paired with one for the way down, in any direction.
void CommandGenerator::add_orderings(const std::string& first, const std::string& then,
                                     std::vector<Args>& to) {
  const bool promotes_first = first == kPromotableClone && random_.percent(75);
  const bool promotes_then = then == kPromotableClone && random_.percent(60);
  const std::string kind =
      random_.one_of({"", "", "kind=Mandatory", "kind=Optional", "kind=Serialize", "score=0"});
  const bool is_symmetrical = kind != "kind=Serialize" && random_.percent(55);
  to.push_back(split(formatted("constraint order {} {} then {} {} {} symmetrical={}",
                               promotes_first ? "promote" : "start", first,
                               promotes_then ? "promote" : "start", then, kind, is_symmetrical)));
  // Otherwise it may move to balance the nodes whenever the promotion scores change. That restarts
  // the instances, which changes their scores again.
  if (then == kPromotableClone && !promotes_then) {
    to.push_back({"resource", "meta", first, "resource-stickiness=100"});
  }
  if (!is_symmetrical && random_.percent(80)) {
    Args ends{(promotes_first ? "demote " : "stop ") + first,
              (promotes_then ? "demote " : "stop ") + then};
    if (random_.percent(35)) {
      std::swap(ends[0], ends[1]);
    }
    to.push_back(split(formatted("constraint order {} {} symmetrical=false", join(ends, " then "),
                                 random_.one_of({"kind=Optional", "kind=Serialize", "score=0"}))));
  }
}

Args CommandGenerator::colocation(const std::string& dependent, const std::string& primary) {
  const char* dependent_role =
      dependent == kPromotableClone ? random_.one_of({"", "Promoted", "Promoted"}) : "";
  // A dependent of the unpromoted role attracts the promoted role, so the two may move without end.
  const char* primary_role = primary == kPromotableClone && random_.percent(80) ? "Promoted" : "";
  return split(formatted(
      "constraint colocation add {} {} with {} {} {}", dependent_role, dependent, primary_role,
      primary, random_.one_of({"INFINITY", "INFINITY", "INFINITY", "-INFINITY", "50", "-50"})));
}

std::vector<Args> CommandGenerator::constraints() {
  if (units_.size() < 2 || random_.percent(35)) {
    return {location()};
  }
  const auto index = random_.between(1, static_cast<std::uint32_t>(units_.size()) - 1);
  const std::string& later = units_[index];
  const std::string& earlier = units_[random_.between(0, index - 1)];
  std::vector<Args> commands;
  if (dependents_.insert(later).second) {
    if (random_.percent(85)) {
      add_orderings(earlier, later, commands);
    }
    if (random_.percent(60)) {
      commands.push_back(colocation(later, earlier));
    }
  }
  return commands;
}

}  // namespace mainstay::simulation
