// SPDX-License-Identifier: Apache-2.0
#include "core/healing/sites.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/model/operation_codes.h"
#include "core/model/setback.h"
#include "core/scheduler/read/history.h"

namespace mainstay::healing {
namespace {

using model::ClusterState;
using model::NodeState;
using model::Resource;
using Kind = model::HealingStep::Kind;

/// What the status section has about one resource on one node.
struct Trace {
  std::optional<Record> record;
  bool has_failure = false;
  int count = 0;  ///< A fail count of INFINITY is one failure. A demotion only follows one.
  Second last = 0;
  Second last_of_monitor = 0;
  bool is_banned_for_flapping = false;
  bool failed_to_withdraw = false;  ///< a stop or a demotion
  std::vector<const model::FailedOperation*> operations;
  const model::HistoryResource* history = nullptr;

  void add_failure(std::string_view task, Second time) {
    has_failure = true;
    failed_to_withdraw = failed_to_withdraw || task == "stop";
    last = std::max(last, limited(time));
  }
};

/// One resource, with all instances of an anonymous clone.
struct Subject {
  std::vector<int> instances;
  std::map<int, Trace> traces;  ///< by node
  std::vector<int> known_on;    ///< the nodes that have its history
};
using Subjects = std::map<std::string, Subject, std::less<>>;

/// "Web" and "monitor" of "Web#monitor_10000".
std::pair<std::string, std::string> split_key(const std::string& key) {
  const std::size_t hash = key.find('#');
  const std::string operation = hash == std::string::npos ? "" : key.substr(hash + 1);
  return {key.substr(0, hash), operation.substr(0, operation.rfind('_'))};
}

void add_attributes(Subjects& subjects, const NodeState& node, int index) {
  for (const auto& [key, count] : node.fail_counts) {
    const auto [name, task] = split_key(key);
    Trace& trace = subjects[name].traces[index];
    trace.add_failure(task, 0);
    if (task == model::kFlappingTask) {
      trace.is_banned_for_flapping = true;
    } else if (task != model::kNodeCheckTask && task != "demote" && count > 0) {
      trace.count = model::add_scores(trace.count, count >= model::kInfinity ? 1 : count);
    }
  }
  for (const auto& [key, time] : node.last_failures) {
    const auto [name, task] = split_key(key);
    Trace& trace = subjects[name].traces[index];
    trace.add_failure(task, time);
    if (task == "monitor") {
      trace.last_of_monitor = std::max(trace.last_of_monitor, limited(time));
    }
  }
  for (auto each = node.attributes.lower_bound(std::string(model::kHealingPrefix));
       each != node.attributes.end() && each->first.starts_with(model::kHealingPrefix); ++each) {
    subjects[each->first.substr(model::kHealingPrefix.size())].traces[index].record =
        parse_record(each->second);
  }
}

bool can_run_actions(const NodeState& node) {
  return node.online && !node.unclean && !node.pending && !node.absent;
}

void add_histories(Subjects& subjects, const NodeState& node, int index) {
  for (const model::HistoryResource& history : node.history) {
    if (const auto subject = subjects.find(history.id); subject != subjects.end()) {
      subject->second.known_on.push_back(index);
      if (const auto trace = subject->second.traces.find(index);
          trace != subject->second.traces.end()) {
        trace->second.history = &history;
      }
    }
  }
}

Subjects subjects_of(const ClusterState& state) {
  Subjects subjects;
  const int nodes = static_cast<int>(state.nodes.size());
  for (int node = 0; node < nodes; ++node) {
    if (state.node(node).online) {
      add_attributes(subjects, state.node(node), node);
    }
  }
  for (const model::FailedOperation& failed : state.failed_operations) {
    Trace& trace = subjects[state.resource(failed.resource).name_in_history()].traces[failed.node];
    trace.add_failure(failed.task, failed.last_change);
    trace.operations.push_back(&failed);
    // The demotion of an instance that has crashed reports that it is not running.
    trace.failed_to_withdraw |= failed.task == "demote" && failed.rc != model::kOcfNotRunning;
  }
  if (subjects.empty()) {
    return subjects;
  }
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const Resource& resource = state.resource(index);
    if (const auto subject = subjects.find(resource.name_in_history());
        subject != subjects.end() && resource.variant == model::Variant::primitive &&
        !resource.removed) {
      subject->second.instances.push_back(index);
    }
  }
  std::erase_if(subjects, [&](const auto& entry) {
    const auto& [instances, traces, known_on] = entry.second;
    return (instances.empty() || !state.resource(instances.front()).self_healing) &&
           std::ranges::none_of(traces, [](const auto& each) { return !!each.second.record; });
  });
  for (int node = 0; !subjects.empty() && node < nodes; ++node) {
    if (can_run_actions(state.node(node))) {
      add_histories(subjects, state.node(node), node);
    }
  }
  return subjects;
}

/// The transition-magic of the failed entries.
std::vector<std::string> failed_results(const Trace& trace) {
  std::vector<std::string> results;
  for (const model::FailedOperation* failed :
       trace.history == nullptr ? decltype(trace.operations)() : trace.operations) {
    const auto entry =
        std::ranges::find(trace.history->entries, failed->id, &model::HistoryEntry::id);
    if (entry != trace.history->entries.end()) {
      results.emplace_back(entry->magic.text);
    }
  }
  return results;
}

/// Whether a failed result is still all that is known of the resource's state on the node.
bool is_unrecovered(const Trace& trace, const std::vector<std::string>& results) {
  if (trace.history == nullptr) {
    return false;
  }
  return std::ranges::any_of(trace.history->entries, [&](const model::HistoryEntry& entry) {
    return (entry.id.ends_with("_last_0") || &entry == &trace.history->entries.back()) &&
           std::ranges::count(results, std::string_view(entry.magic)) > 0;
  });
}

/// The last failure, retry or start.
Second last_event(const Trace& trace) {
  Second last = trace.last;
  if (trace.record && trace.record->protects.empty()) {
    last = std::max(last, trace.record->tried);
  }
  if (trace.history != nullptr) {
    for (const model::HistoryEntry& entry : trace.history->entries) {
      last = entry.task == "start" ? std::max(last, limited(entry.last_change)) : last;
    }
  }
  return last;
}

/// A resource that still fails on one node must not find another one open again. It would take its
/// group back and forth. The instances of a clone are independent.
Second stable_since(const Subject& subject, int node) {
  Second last = 0;
  for (const auto& [other, trace] : subject.traces) {
    if (other == node || subject.instances.size() == 1) {
      last = std::max(last, last_event(trace));
    }
  }
  return last;
}

/// Steps that are due at about the same time share one run of the scheduler.
Second rounded_up(Second time) {
  constexpr Second kGrain = 10;
  return (time + kGrain - 1) / kGrain * kGrain;
}

Second pause_after(int retries) {
  constexpr int kMostDoublings = 10;
  return std::min(kFirstPause << std::min(retries, kMostDoublings), kLongestPause);
}

class SiteSearch {
 public:
  explicit SiteSearch(const ClusterState& state) : state_(state) {
    for (const model::LocationConstraint& location : state.locations) {
      for (const auto& [node, score] : location.nodes) {
        if (score <= -model::kInfinity && location.role != model::Role::promoted) {
          avoided_.emplace(location.resource, node);
        }
      }
    }
  }

  void add(const std::string& name, const Subject& subject, std::vector<Site>& sites) const {
    if (subject.instances.empty() || !state_.resource(subject.instances.front()).self_healing) {
      for (const auto& [node, trace] : subject.traces) {
        if (trace.record) {
          sites.push_back({.resource = name, .node = node, .next = Kind::forget});
        }
      }
      return;
    }
    const model::ClusterOptions& options = state_.options;
    const bool may_act =
        (options.have_quorum || options.quorum_policy == model::QuorumPolicy::ignore) &&
        !needs_administrator(subject);
    for (const auto& [node, trace] : subject.traces) {
      Site& site = sites.emplace_back(site_of(name, subject, node));
      if (!trace.has_failure) {
        site.next = Kind::forget;
        site.due = rounded_up(site.last_failure + kSeriesGap);
      } else if (may_act && can_run_actions(state_.node(node)) && !state_.node(node).maintenance) {
        choose_next(site, subject);
      }
    }
  }

 private:
  template <class Predicate>
  bool any_instance(const Subject& subject, const Predicate& holds) const {
    return std::ranges::any_of(subject.instances,
                               [&](int index) { return holds(state_.resource(index)); });
  }

  const Resource* instance_on(const Subject& subject, int node) const {
    const auto found = std::ranges::find_if(subject.instances, [&](int index) {
      return std::ranges::count(state_.resource(index).running_on, node) > 0;
    });
    return found == subject.instances.end() ? nullptr : &state_.resource(*found);
  }

  bool needs_administrator(const Subject& subject) const {
    const Resource& resource = state_.resource(subject.instances.front());
    const auto blocks = [&](const model::HistoryEntry& entry) {
      return scheduler::failure_blocks(resource, entry);
    };
    const auto is_unsafe = [&](const auto& each) {
      const Trace& trace = each.second;
      return trace.failed_to_withdraw || (!trace.operations.empty() && trace.history != nullptr &&
                                          std::ranges::any_of(trace.history->entries, blocks));
    };
    return !any_instance(subject, [](const Resource& each) { return each.managed; }) ||
           any_instance(subject,
                        [](const Resource& each) { return each.blocked || each.lock_node >= 0; }) ||
           std::ranges::any_of(subject.traces, is_unsafe);
  }

  bool lacks_node(const Subject& subject) const {
    return any_instance(subject, [](const Resource& each) {
      return each.running_on.empty() && each.managed && each.target_role != model::Role::stopped;
    });
  }

  bool is_excluded(int resource, int node) const {
    while (resource >= 0 && !avoided_.contains({resource, node})) {
      resource = state_.resource(resource).parent;
    }
    const NodeState& own = state_.node(node);
    return resource >= 0 || own.shutdown || (own.standby && !own.standby_on_fail);
  }

  Site site_of(const std::string& name, const Subject& subject, int node) const {
    const Trace& trace = subject.traces.at(node);
    Site site{.resource = name,
              .instance = subject.instances.front(),
              .node = node,
              .record = trace.record.value_or(Record())};
    const Record& record = site.record;
    site.last_failure = trace.has_failure ? trace.last : record.last;
    // The record is written before the fail counts are removed, and then already includes them.
    const bool is_recorded = trace.record && site.last_failure == record.last;
    const bool continues = site.last_failure - record.last <= kSeriesGap;
    site.failures = model::add_scores(continues ? record.failures : 0,
                                      is_recorded ? 0 : std::max(trace.count, 1));
    const bool was_stable = trace.last_of_monitor >= record.tried + kStablePeriod;
    site.retries = continues && !was_stable ? record.retries : 0;
    site.is_down = lacks_node(subject) && !any_instance(subject, [](const Resource& each) {
                     return !each.running_on.empty();
                   });
    return site;
  }

  /// A ban is only made while the failure is still to be recovered, so it stops nothing that works.
  bool must_leave(const Site& site, const Trace& trace, const Resource& instance) const {
    const int limit = instance.meta.contains("migration-threshold") ? instance.migration_threshold
                                                                    : kFlappingFailures;
    return instance.failed && instance.managed && !instance.is_remote && limit > 0 &&
           site.failures >= limit && !trace.is_banned_for_flapping &&
           state_.node(site.node).failures_of(site.instance) < instance.migration_threshold &&
           is_unrecovered(trace, site.results);
  }

  void choose_next(Site& site, const Subject& subject) const {
    const Trace& trace = subject.traces.at(site.node);
    const Resource& resource = state_.resource(site.instance);
    const Resource* const active = instance_on(subject, site.node);
    site.results = failed_results(trace);
    if (active != nullptr && active->failed) {
      site.next = must_leave(site, trace, *active) ? std::optional(Kind::ban) : std::nullopt;
      return;
    }
    if (!resource.clears_own_failures()) {
      return;
    }
    const bool is_missing = active == nullptr && lacks_node(subject);
    if (is_missing && resource.is_remote && resource.container_index < 0) {
      return;  // The supervisor of remote nodes retries their connections, but not those of guests.
    }
    // On an excluded node, a retry could only find and stop a service that is being repaired.
    if (is_missing && !is_excluded(site.instance, site.node)) {
      plan_retry(site, subject);
    } else if (!is_unrecovered(trace, site.results) &&
               !state_.node(site.node).attributes.contains(
                   model::outage_attribute(site.resource))) {
      site.next = Kind::clear;
      site.due = rounded_up(stable_since(subject, site.node) + kStablePeriod);
    }
  }

  /// The service may have been repaired and started by hand on any node that has no instance.
  void plan_retry(Site& site, const Subject& subject) const {
    site.next = Kind::retry;
    site.due = site.is_deferred()
                   ? site.record.tried
                   : std::max(site.last_failure, site.record.tried) + pause_after(site.retries);
    for (const int node : subject.known_on) {
      if (instance_on(subject, node) == nullptr) {
        site.probes.push_back(state_.node(node).name);
      }
    }
  }

  const ClusterState& state_;
  std::set<std::pair<int, int>> avoided_;  ///< resources and nodes
};

}  // namespace

std::vector<Site> find_sites(const ClusterState& state) {
  const Subjects subjects = subjects_of(state);
  if (subjects.empty()) {
    return {};
  }
  const SiteSearch search(state);
  std::vector<Site> sites;
  for (const auto& [name, subject] : subjects) {
    search.add(name, subject, sites);
  }
  return sites;
}

}  // namespace mainstay::healing
