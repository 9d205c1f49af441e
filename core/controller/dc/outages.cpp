// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/outages.h"

#include <algorithm>
#include <set>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/controller/dc/setback_edits.h"
#include "core/controller/replica/operation_records.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

constexpr Duration kCheckTimeout{10'000};
constexpr std::size_t kMaxAwaitedChecks = 256;

/// A slow check, such as a script's, and a long outage must not keep the cluster busy.
Duration check_interval(Duration took, Duration age) {
  constexpr Duration kShortest{1'000};
  constexpr Duration kLongest{60'000};
  constexpr int kCostFactor = 50;
  constexpr int kAgeFactor = 300;
  return std::clamp(std::max(took * kCostFactor, age / kAgeFactor), kShortest, kLongest);
}

/// The time that the starts of this graph took where their resources run now. None if a resource
/// would stay stopped, or if `resource` would not move to one of the `targets`.
std::optional<Duration> cost_of_move(const cib::Document& cib, const model::TransitionGraph& graph,
                                     const std::string& resource,
                                     const std::set<std::string>& targets) {
  std::map<std::string, int> losses;
  bool arrives = false;
  Duration cost{0};
  for (const model::GraphAction& action : graph.actions) {
    if (action.kind != model::ActionKind::resource || !action.runnable) {
      continue;
    }
    if (action.task == Task::stop) {
      ++losses[action.resource];
      cost += cib::start_duration(cib, action.node, action.resource);
    } else if (action.task == Task::start || action.task == Task::migrate_from) {
      --losses[action.resource];
      arrives |= action.resource == resource && targets.contains(action.node);
    }
  }
  const bool loses = std::ranges::any_of(losses, [](const auto& each) { return each.second > 0; });
  return arrives && !loses ? std::optional(cost) : std::nullopt;
}

/// Where the resource runs during an outage; nullptr if it does not.
const model::Setback::Site* impaired_site(const cib::Document& cib, const model::Setback& setback) {
  const auto found = std::ranges::find_if(setback.sites, [&](const model::Setback::Site& site) {
    return site.has_outage && !site.is_banned &&
           cib::may_run_resource(cib, site.node, setback.resource);
  });
  return found == setback.sites.end() ? nullptr : &*found;
}

}  // namespace

std::optional<TimePoint> Outages::review(Context& node, const model::Setback& setback,
                                         const Forecast& forecast, RunActions& checks) {
  const Site* const holder = impaired_site(node.cib(), setback);
  const bool may_end = !awaits_repairs(node.cib(), setback);
  std::optional<TimePoint> next;
  for (const Site& site : setback.sites) {
    const Key key{setback.resource, site.node};
    if (cib::may_run_resource(node.cib(), site.node, setback.resource) ||
        !(site.has_outage || site.is_banned || (holder != nullptr && !site.is_excluded))) {
      checks_.erase(key);
      continue;
    }
    if (site.has_outage && may_end && end_if_over(node, setback, site)) {
      continue;
    }
    if (const auto known = checks_.find(key); known != checks_.end() && !site.has_outage &&
                                              site.is_banned && known->second.has_result &&
                                              known->second.failure == site.last_failure) {
      // The first check after a failure decides whether an outage has caused it.
      if (!known->second.lack.empty()) {
        node.send(NodeAttribute{site.node, model::outage_attribute(setback.resource),
                                std::exchange(known->second.lack, {})});
      }
      continue;
    }
    if (const auto due = check(node, setback, site, checks)) {
      next = std::min(next.value_or(*due), *due);
    }
  }
  if (holder != nullptr) {
    fail_over(node, setback, *holder, forecast);
  }
  return next;
}

std::optional<TimePoint> Outages::check(Context& node, const model::Setback& setback,
                                        const Site& site, RunActions& checks) {
  const TimePoint now = node.now().steady;
  const Key key{setback.resource, site.node};
  const Checks fresh{.began = now, .due = now, .failure = site.last_failure};
  Checks& own = checks_.try_emplace(key, fresh).first->second;
  if (own.failure != site.last_failure) {
    own = fresh;
  }
  if (const auto awaited = awaited_.find(key); awaited != awaited_.end()) {
    return awaited->second;
  }
  if (now < own.due) {
    return own.due;
  }
  if (awaited_.size() >= kMaxAwaitedChecks) {
    return now + kCheckTimeout;  // Each result causes another review.
  }
  DispatchedAction& action = checks.actions.emplace_back();
  action.key = formatted("{}:0:0:node-check", ++count_);
  action.node = site.node;
  action.resource = setback.resource;
  action.task = Task::validate_all;
  action.agent = setback.agent;
  action.timeout = kCheckTimeout;
  action.parameters = site.parameters;
  action.own_parameters.emplace();
  action.meta = site.meta;
  action.meta[agent::kNodeCheck] = "true";
  action.meta["timeout"] = std::to_string(kCheckTimeout.count());
  return awaited_[key] = now + 2 * kCheckTimeout;
}

void Outages::take(Context& node, const OperationResult& check) {
  const Key key{check.action.resource, check.action.node};
  const auto found = checks_.find(key);
  if (awaited_.erase(key) == 0 || found == checks_.end()) {
    return;
  }
  const TimePoint now = node.now().steady;
  Checks& own = found->second;
  own.due = now + check_interval(check.took, now - own.began);
  if (check.status == model::OperationStatus::cancelled) {
    return;
  }
  own.has_result = true;
  if (is_expected(check) || check.rc == model::kOcfErrUnimplemented) {
    own.passes_since = own.passes_since.value_or(now);
    own.passed = now;
    own.lack.clear();
  } else {
    own.passes_since.reset();
    own.lack = outage_text(check);
  }
}

/// Negative if the last check has not passed.
Duration Outages::passing_time(const Key& key) const {
  const auto found = checks_.find(key);
  return found != checks_.end() && found->second.passes_since
             ? found->second.passed - *found->second.passes_since
             : Duration{-1};
}

/// An administrator who repairs one of several nodes probably repairs the others too, and may then
/// start the service manually.
bool Outages::awaits_repairs(const cib::Document& cib, const model::Setback& setback) const {
  int affected = 0;
  Duration longest{-1};
  for (const Site& site : setback.sites) {
    if (site.has_outage && !site.is_excluded) {
      ++affected;
      longest = std::max(longest, passing_time({setback.resource, site.node}));
    }
  }
  return affected > 1 && longest < kGrace && lacks_node(cib, setback);
}

bool Outages::end_if_over(Context& node, const model::Setback& setback, const Site& site) {
  const Key key{setback.resource, site.node};
  const auto known = returns_.find(key);
  const Duration hold_down = known == returns_.end() ? kHoldDown : known->second.hold_down;
  const Duration passing = passing_time(key);
  const bool is_needed = passing >= Duration{0} && lacks_node(node.cib(), setback);
  // The hold-down protects only a service that works.
  const bool works = !is_needed && impaired_site(node.cib(), setback) == nullptr;
  if (passing < (works ? hold_down : Duration{0})) {
    return false;
  }
  // Self-healing lifts the ban later, and only if that moves nothing.
  cib::Change change = works && setback.is_healed
                           ? cib::Change()
                           : cib::failure_removal(node.cib(), site.node, setback.resource);
  change.push_back(cib::attribute_removal(site.node, model::outage_attribute(setback.resource)));
  if (is_needed) {
    probe_everywhere(change, node.cib(), setback);
  } else if (cib::has_failed(node.cib(), site.node, setback.resource)) {
    change.push_back(cib::history_removal(site.node, setback.resource));
  }
  node.note(LogLevel::notice, "outage_ended", "a node can run a resource again",
            {{"resource", setback.resource}, {"node", site.node}});
  node.send_edit(std::move(change));
  returns_[key] = {std::min(2 * hold_down, kMemory), node.now().steady};
  checks_.erase(key);
  return true;
}

void Outages::fail_over(Context& node, const model::Setback& setback, const Site& holder,
                        const Forecast& forecast) {
  constexpr Duration kBetweenForecasts{5'000};
  const TimePoint now = node.now().steady;
  std::set<std::string> targets;
  std::vector<std::pair<std::string, std::string>> lacking;  // nodes and reasons
  Duration longest{0};
  for (const Site& site : setback.sites) {
    const Key key{setback.resource, site.node};
    if (site.is_banned || !checks_.contains(key)) {
      continue;
    }
    if (const Duration passing = passing_time(key); passing >= kGrace) {
      targets.insert(site.node);
      longest = std::max(longest, passing);
    } else {
      const std::string& lack = checks_.at(key).lack;
      lacking.emplace_back(site.node, lack.empty() ? "the node is still being checked" : lack);
    }
  }
  TimePoint& next_forecast = next_forecasts_[setback.resource];
  if (targets.empty() || now < next_forecast) {
    return;
  }
  lacking.emplace_back(holder.node, "");
  next_forecast = now + kBetweenForecasts;
  const auto ban = [&](cib::Document& copy) {
    for (const auto& [name, reason] : lacking) {
      cib::count_failure(copy, name, setback.resource, model::kNodeCheckTask, Duration{0},
                         node.now().wall, true);
    }
  };
  if (const auto graph = forecast(ban)) {
    const auto cost = cost_of_move(node.cib(), *graph, setback.resource, targets);
    if (!cost) {
      return;
    }
    if (const Duration grace = std::min(*cost, kLongestGrace); longest < grace) {
      next_forecast = now + grace - longest;
      return;
    }
  }
  node.note(LogLevel::warning, "outage_failover",
            "moving a resource to a node that has what its own node lacks",
            {{"resource", setback.resource}, {"node", holder.node}});
  // The ban of the holder is the last message, because it starts the move.
  const std::string key = cib::failure_key(setback.resource, model::kNodeCheckTask, Duration{0});
  for (const auto& [name, reason] : lacking) {
    node.send(NodeAttribute{name, cib::last_failure_name(key),
                            std::to_string(to_unix_seconds(node.now().wall))});
    if (!reason.empty()) {
      node.send(NodeAttribute{name, model::outage_attribute(setback.resource), reason});
    }
    node.send(NodeAttribute{name, cib::fail_count_name(key), cib::kFatalFailCount});
  }
}

void Outages::keep_only(const model::Setbacks& setbacks, TimePoint now) {
  std::set<Key> sites;
  for (const model::Setback& setback : setbacks.resources) {
    for (const Site& site : setback.sites) {
      sites.emplace(setback.resource, site.node);
    }
  }
  std::erase_if(checks_, [&](const auto& each) { return !sites.contains(each.first); });
  std::erase_if(awaited_, [now](const auto& each) { return each.second <= now; });
  std::erase_if(returns_, [now](const auto& each) {
    return each.second.last + each.second.hold_down + kMemory < now;
  });
  std::erase_if(next_forecasts_, [now](const auto& each) { return each.second <= now; });
}

}  // namespace mainstay::controller
