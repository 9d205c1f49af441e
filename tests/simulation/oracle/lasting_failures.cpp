// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/lasting_failures.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/scope.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// With these options, one failure bans, blocks or stops the resource until a cleanup.
const std::initializer_list<std::string_view> kUnforgiving = {
    "migration-threshold=", "multiple-active=", "on-fail=block",
    "on-fail=stop",         "on-fail=standby",  "on-fail=ignore"};
/// These do so even with self-healing.
const std::initializer_list<std::string_view> kBlocking = {"multiple-active=", "on-fail=block",
                                                           "on-fail=ignore"};

std::initializer_list<std::string_view> unforgiving(const Scenario& scenario) {
  return heals_itself(scenario) ? kBlocking : kUnforgiving;
}

/// Whether the ban after a failed start lasts until a cleanup.
bool keeps_bans(const Scenario& scenario) {
  return !scenario.has("failure-timeout") && !heals_itself(scenario);
}

/// The administrator waits this long for the end of a series of failures.
constexpr Duration kLongestSeries = std::chrono::minutes(1);

Names overlooking(const World& world) {
  return owners_of(world, {"enabled=false", "on-fail=ignore"});
}

}  // namespace

bool overlooks_failures(const Scenario& scenario) {
  return scenario.sets("enabled=false") || scenario.sets("on-fail=ignore");
}

void LastingFailures::require_cleanup(TimePoint after) {
  if (!std::exchange(needs_cleanup_, true)) {
    needed_since_ = world_.loop.now();
  }
  last_failure_ = std::max(last_failure_, after);
}

void LastingFailures::add_lasting(const std::string& resource, TimePoint after) {
  lasting_.insert(primitive_of(resource));
  require_cleanup(after);
}

void LastingFailures::on_fault(TimePoint end) {
  had_fault_ = true;
  if (overlooks_failures(world_.scenario)) {
    // The service of an interrupted start may come up later, and only a probe after that finds it.
    require_cleanup(std::max(end, last_start_));
  }
}

void LastingFailures::on_action(const Node& node, const model::ActionRequest& request,
                                const model::ActionOutcome& outcome) {
  const std::string& action = request.action;
  const TimePoint end = world_.loop.now() + outcome.took;
  last_start_ = action == "start" ? std::max(last_start_, end) : last_start_;
  const bool failed = outcome.exit_code != model::kOcfOk;
  const bool blocks = action == "stop" && !has_fencing(world_.scenario);
  const bool bans = action == "start" && keeps_bans(world_.scenario) &&
                    outcome.status != model::OperationStatus::not_installed;
  // Only fencing would have erased the fail count of the earlier stop.
  const bool keeps_ban = action == "stop" && !failed && node.deserves_fencing &&
                         !world_.scenario.has("failure-timeout");
  if ((failed && (blocks || bans)) || keeps_ban) {
    add_lasting(request.resource, end);
  }
}

void LastingFailures::on_failure(const model::ResourceEvent& result) {
  // The connection to a guest has no agent, and its failed start bans it like any other resource.
  if (result.task == "start" && keeps_bans(world_.scenario) &&
      !container_of(node_id(result.resource)).empty()) {
    add_lasting(result.resource, world_.loop.now());
  }
  failed_.insert(primitive_of(result.resource));
  const bool awaits_fencing =
      world_.scenario.sets("on-fail=fence") && !has_fencing(world_.scenario);
  if (awaits_fencing || std::ranges::any_of(unforgiving(world_.scenario), [this](auto each) {
        return world_.scenario.sets(each);
      })) {
    const TimePoint now = world_.loop.now();
    require_cleanup(needs_cleanup_ ? std::min(now, needed_since_ + kLongestSeries) : now);
  }
}

void LastingFailures::on_unanswered(const std::string& task, const std::string& resource,
                                    NodeId node) {
  if (task == "start") {
    unanswered_starts_[primitive_of(resource)].insert(node);
  }
}

NodeSet LastingFailures::unanswered_starts(const std::string& resource) const {
  const auto found = unanswered_starts_.find(resource);
  return found == unanswered_starts_.end() ? NodeSet{} : found->second;
}

bool LastingFailures::take_cleanup_request() {
  // A cleanup that interrupts the recovery from a failure makes the next probe report it again.
  const std::chrono::seconds patience{cleanups_ < 5 ? 1 : 40};
  if (!needs_cleanup_ || world_.loop.now() <= last_failure_ + patience) {
    return false;
  }
  needs_cleanup_ = false;
  ++cleanups_;
  return true;
}

Exception LastingFailures::holding(const std::string& resource) const {
  const auto failed_with = [this](std::initializer_list<std::string_view> options) {
    const Names owners = owners_of(world_, options);
    Names ids = failed_;
    std::erase_if(ids, [&](const std::string& id) { return !concerns(world_, owners, id); });
    return ids;
  };
  return first_of(
      {{affects(world_, lasting_, resource), "a failed start or stop requires a cleanup"},
       {affects(world_, failed_with(unforgiving(world_.scenario)), resource) ||
            (!resource.empty() && !heals_itself(world_.scenario) &&
             !failed_with({"on-fail=standby"}).empty()),
        "an option makes a failure last"},
       {had_fault_ && affects(world_, overlooking(world_), resource), "an option hides failures"}});
}

bool LastingFailures::may_be_overlooked(const std::string& resource) const {
  return had_fault_ && concerns(world_, overlooking(world_), resource);
}

}  // namespace mainstay::simulation
