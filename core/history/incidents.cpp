// SPDX-License-Identifier: Apache-2.0
// A failure opens an incident. Any other fact about a service belongs to the first of these: the
// incident that the service is in, a current failure in its group, one in its stack, and the last
// change of the CIB or the membership. The last three end when the cluster becomes idle.
#include "core/history/incidents.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/history/journal.h"

namespace mainstay::history {
namespace {

using IncidentIndex = std::optional<std::size_t>;
using IncidentsByName = std::map<std::string, std::size_t>;

IncidentIndex lookup(const IncidentsByName& incidents, const std::string& name) {
  const auto found = incidents.find(name);
  return name.empty() || found == incidents.end() ? IncidentIndex() : found->second;
}

bool is_down(const Fact& fact) {
  return fact.state == State::stopped || fact.state == State::failed;
}

bool is_fault(const Fact& fact) {
  return fact.kind == Kind::failed || fact.kind == Kind::duplicated || fact.kind == Kind::stranded;
}

constexpr WallTime kOpen = WallTime::max();

void set_open(std::vector<Period>& periods, bool is_open, WallTime at) {
  const bool was_open = !periods.empty() && periods.back().to == kOpen;
  if (is_open && !was_open) {
    periods.push_back({periods.empty() ? at : std::max(at, periods.back().to), kOpen});
  } else if (was_open && !is_open) {
    periods.back().to = std::max(at, periods.back().from);
  }
}

Condition condition_of(const ServiceTimeline& service) {
  return service.phases.empty() ? Condition::absent : service.phases.back().condition;
}

void enter(ServiceTimeline& service, Condition condition, IncidentIndex incident, WallTime at) {
  if (condition == condition_of(service)) {
    return;
  }
  if (!service.phases.empty()) {
    Phase& last = service.phases.back();
    at = last.to = std::max(at, last.from);
  }
  service.phases.push_back({{at, kOpen}, condition, incident});
}

void set_nodes(ServiceTimeline& service, const Strings& nodes, WallTime at) {
  for (const std::string& node : nodes) {
    service.runs[node];
  }
  for (auto& [node, runs] : service.runs) {
    set_open(runs, std::ranges::contains(nodes, node), at);
  }
}

/// The stop of a resource that was disabled or deleted is not downtime. A restart, which disables
/// and enables the resource in one command, is.
void reclassify(Phase& last, const Fact& fact, IncidentIndex incident) {
  if (fact.state == State::disabled || fact.state == State::removed) {
    last.condition = last.condition == Condition::planned ? Condition::disabled : last.condition;
  } else if (last.condition == Condition::disabled && incident && last.incident == incident) {
    last.condition = Condition::planned;
  }
}

class TimelineBuilder {
 public:
  TimelineBuilder() { set_open(result_.gaps, true, WallTime()); }

  void add(const Fact& fact) {
    if (fact.is_about_service()) {
      on_service(fact);
    } else if (fact.is_about_node()) {
      on_node(fact);
    } else if (fact.kind == Kind::changed) {
      set_trigger(fact, lookup(commands_, fact.process));
    } else if (fact.kind == Kind::quorum) {
      on_quorum(fact);
    } else if (fact.kind == Kind::idle) {
      settle(fact.at);
    } else if (fact.kind == Kind::checkpoint) {
      set_open(result_.gaps, false, fact.at);
    } else if (fact.kind == Kind::end) {
      set_open(result_.gaps, true, fact.at);
      note_interruption(fact);
      close_all(fact.at);
      settle(fact.at);
      for (const auto& [name, incident] : held_) {
        result_.incidents[incident].has_gaps = true;
      }
    }
  }

  Timeline finish(WallTime end) {
    mark_unresolved(end);
    close_all(end);
    set_open(result_.gaps, false, end);
    for (const auto& [name, service] : result_.services) {
      for (const Phase& phase : service.phases) {
        if (phase.incident && is_outage(phase.condition)) {
          result_.incidents[*phase.incident].services[name].downtime += phase.length();
        }
      }
    }
    return std::move(result_);
  }

 private:
  std::size_t open(const Fact& cause, bool is_planned) {
    const WallTime from = cause.at - cause.lead;
    Incident& incident = result_.incidents.emplace_back(Incident{{from, cause.at}});
    incident.id = formatted("{}-{}", from.time_since_epoch().count(), ++opened_at_[from]);
    incident.is_planned = is_planned;
    incident.severity = is_planned ? Severity::info : Severity::warning;
    incident.has_gaps = cause.kind == Kind::service;
    down_.push_back(0);
    attach(down_.size() - 1, cause);
    return down_.size() - 1;
  }

  void attach(std::size_t index, const Fact& fact) {
    Incident& incident = result_.incidents[index];
    if (incident.steps.empty() || (incident.steps.back() < &fact && fact.kind != Kind::service)) {
      incident.steps.push_back(&fact);
      incident.to = fact.at;
    }
    const std::string& node = fact.is_about_node() ? fact.subject : fact.node;
    if (!node.empty() && fact.kind != Kind::changed) {
      incident.nodes.insert(node);
    }
  }

  void raise(std::size_t index, Severity severity) {
    result_.incidents[index].severity = std::max(result_.incidents[index].severity, severity);
  }

  void set_trigger(const Fact& fact, IncidentIndex incident) {
    trigger_ = &fact;
    triggered_ = incident;
  }

  /// A change becomes an incident only if it affects a service.
  std::size_t incident_of_trigger() {
    if (!triggered_) {
      triggered_ = commands_[trigger_->process] = open(*trigger_, true);
    }
    return *triggered_;
  }

  void on_quorum(const Fact& fact) {
    if (fact.state == State::up && trigger_ == nullptr) {
      set_trigger(fact, {});
    } else if (fact.state != State::up) {
      if (trigger_ == nullptr || !trigger_->is_about_node()) {
        set_trigger(fact, open(fact, false));
      }
      attach(incident_of_trigger(), fact);
      raise(*triggered_, Severity::warning);
    }
  }

  void on_node(const Fact& fact) {
    const std::string& node = fact.subject;
    if (fact.state != State::unknown) {
      set_open(result_.offline[node], fact.state == State::stopped, fact.at - fact.lead);
    }
    if (fact.kind >= Kind::lost) {
      on_node_failure(fact);
    } else if (fact.kind == Kind::left && trigger_ != nullptr && trigger_->subject == node) {
      attach(incident_of_trigger(), fact);
    } else if (fact.kind != Kind::node && fact.kind != Kind::daemon_lost) {
      set_trigger(fact, {});
    }
    if (fact.kind == Kind::joined || (fact.kind == Kind::node && fact.state != State::stopped)) {
      failed_nodes_.erase(node);
      unfenced_.erase(node);
    }
  }

  void on_node_failure(const Fact& fact) {
    const std::string& node = fact.subject;
    IncidentIndex known = lookup(failed_nodes_, node);
    // The cluster fences an online node because of a failure there, such as a failed stop.
    if (!known && fact.kind == Kind::fencing) {
      known = lookup(failures_on_, node);
    }
    const std::size_t incident = failed_nodes_[node] = known ? *known : open(fact, false);
    attach(incident, fact);
    set_trigger(fact, incident);
    const auto offline = result_.offline.find(node);
    const bool is_offline = offline != result_.offline.end() && !offline->second.empty() &&
                            offline->second.back().to == kOpen;
    if (fact.kind == Kind::fencing) {
      unfenced_[node] = incident;
    } else if (fact.kind == Kind::fenced) {
      unfenced_.erase(node);
    } else if (fact.kind == Kind::fencing_failed && is_offline) {
      raise(incident, Severity::critical);
    } else if (fact.kind == Kind::fencing_failed) {
      unfenced_.erase(node);
      failed_nodes_.erase(node);
    }
  }

  /// For a fault of a service that was running.
  std::size_t incident_of_fault(const Fact& fact) {
    if (const IncidentIndex lost = lookup(failed_nodes_, fact.node);
        lost && fact.kind == Kind::stranded) {
      return *lost;
    }
    const IncidentIndex group = lookup(failed_groups_, fact.top);
    return group && (down_[*group] > 0 || result_.incidents[*group].to == fact.at)
               ? *group
               : open(fact, false);
  }

  IncidentIndex incident_of(const Fact& fact, Condition before) {
    const bool is_of_action = fact.kind == Kind::failed && fact.task != "monitor";
    if (is_fault(fact) && !is_outage(before) &&
        (!is_of_action || (fact.task == "probe" && before != Condition::absent))) {
      return incident_of_fault(fact);
    }
    if (const IncidentIndex held = lookup(held_, fact.subject)) {
      // A service that has recovered and is stopped after a new event belongs to that event.
      const bool is_over = fact.kind == Kind::begun && down_[*held] == 0 &&
                           result_.incidents[*held].services[fact.subject].last->task == "start";
      if (!is_over) {
        return held;
      }
    }
    if (fact.kind == Kind::service && !is_down(fact)) {
      return {};
    }
    for (const IncidentIndex related :
         {lookup(failed_groups_, fact.top), lookup(failed_stacks_, fact.stack)}) {
      if (related && (down_[*related] > 0 || trigger_ == nullptr ||
                      trigger_ < result_.incidents[*related].steps.back())) {
        return related;
      }
    }
    if (trigger_ != nullptr) {
      return incident_of_trigger();
    }
    return incident_without_trigger(fact);
  }

  /// The starts after the start of the cluster are one incident.
  std::size_t incident_without_trigger(const Fact& fact) {
    if (fact.kind == Kind::done) {
      starts_ = starts_ ? *starts_ : open(fact, true);
      return *starts_;
    }
    const std::size_t incident =
        open(fact, fact.kind == Kind::service && fact.state == State::stopped);
    return failed_groups_[fact.top] = failed_stacks_[fact.stack] = incident;
  }

  Condition condition_after(const Fact& fact, Condition before, IncidentIndex incident) const {
    switch (fact.state) {
      case State::up:
        return Condition::up;
      case State::failed:
        return Condition::unplanned;
      case State::stopped:
        if (is_outage(before)) {
          return before;
        }
        return result_.incidents[*incident].is_planned ? Condition::planned : Condition::unplanned;
      case State::disabled:
        return Condition::disabled;
      case State::unknown:
        return Condition::unknown;
      default:
        return Condition::absent;
    }
  }

  /// An orderly shutdown stops the services before the record ends.
  void note_interruption(const Fact& end) {
    if (interrupted_.empty()) {
      interruption_ = &end;
      blackout_.reset();
    }
    for (const auto& [name, service] : result_.services) {
      if (condition_of(service) == Condition::up) {
        interrupted_.insert(name);
      }
    }
  }

  /// A service that was up before a gap, and is down or is started after it, has failed in the gap.
  void resolve_interruption(const Fact& fact, ServiceTimeline& service) {
    const bool was_down = is_down(fact) || (fact.kind == Kind::done &&
                                            (fact.task == "start" || fact.task == "promote"));
    if (fact.state == State::unknown || interrupted_.erase(fact.subject) == 0 || !was_down) {
      return;
    }
    if (!blackout_) {
      blackout_ = open(*interruption_, false);
      result_.incidents[*blackout_].has_gaps = true;
      raise(*blackout_, Severity::critical);
    }
    if (condition_of(service) == Condition::unknown) {  // It was waiting for its probes.
      service.phases.back().condition = Condition::unplanned;
      service.phases.back().incident = blackout_;
    }
    enter(service, Condition::unplanned, blackout_, fact.at);
    result_.incidents[*blackout_].services[fact.subject].last = &fact;
    held_[fact.subject] = *blackout_;
    ++down_[*blackout_];
  }

  void on_service(const Fact& fact) {
    ServiceTimeline& service = result_.services[fact.subject];
    service.top = fact.top;
    service.is_hidden = fact.is_hidden;
    resolve_interruption(fact, service);
    const Condition before = condition_of(service);
    const IncidentIndex incident = incident_of(fact, before);
    const Condition after = condition_after(fact, before, incident);
    if (!service.phases.empty() &&
        (before == Condition::disabled || service.phases.back().from >= settled_)) {
      reclassify(service.phases.back(), fact, incident);
    }
    // A late detection must not reach back into a gap.
    const WallTime at = std::max(fact.at - fact.lead, std::min(result_.gaps.back().to, fact.at));
    enter(service, after, incident, at);
    set_nodes(service, report::comma_list(fact.on), at);
    if (incident) {
      involve(*incident, fact, before, after);
    }
  }

  void involve(std::size_t index, const Fact& fact, Condition before, Condition after) {
    Incident& incident = result_.incidents[index];
    if (trigger_ != nullptr && fact.kind != Kind::service && incident.to <= settled_ &&
        triggered_ != index) {
      attach(index, *trigger_);  // such as the cleanup that ends an outage
    }
    attach(index, fact);
    incident.services[fact.subject].last = &fact;
    incident.to = is_outage(before) ? fact.at : incident.to;
    held_[fact.subject] = index;
    down_[index] += static_cast<int>(is_outage(after)) - static_cast<int>(is_outage(before));
    if (after == Condition::unplanned) {
      raise(index, Severity::critical);
    }
    if (is_fault(fact)) {
      raise(index, Severity::warning);
      failed_groups_[fact.top] = failed_stacks_[fact.stack] = failures_on_[fact.node] = index;
    }
  }

  void settle(WallTime at) {
    settled_ = at;
    trigger_ = nullptr;
    triggered_.reset();
    starts_.reset();
    failed_groups_.clear();
    failed_stacks_.clear();
    failures_on_.clear();
    std::erase_if(held_, [this](const auto& each) {
      return !is_down(*result_.incidents[each.second].services[each.first].last);
    });
  }

  void close_all(WallTime at) {
    for (auto& [name, service] : result_.services) {
      enter(service, Condition::absent, {}, at);
      set_nodes(service, {}, at);
    }
    for (auto& [node, periods] : result_.offline) {
      set_open(periods, false, at);
    }
    std::ranges::fill(down_, 0);
  }

  void mark_unresolved(WallTime end) {
    const bool is_recorded = result_.gaps.back().to != kOpen;
    const auto mark = [&](Incident& incident, bool is_known) {
      if (is_known) {
        incident.progress = Progress::ongoing;
        incident.to = end;
      } else if (incident.progress != Progress::ongoing) {
        incident.progress = Progress::unknown;
      }
    };
    for (const auto& [name, index] : held_) {
      const Fact& last = *result_.incidents[index].services[name].last;
      if (is_down(last)) {
        mark(result_.incidents[index], is_outage(condition_of(result_.services[name])));
      } else if (last.kind == Kind::begun || is_fault(last) || last.task == "stop" ||
                 last.state == State::unknown) {
        mark(result_.incidents[index], is_recorded);
      }
    }
    for (const auto& [node, index] : unfenced_) {
      mark(result_.incidents[index], is_recorded);
    }
  }

  Timeline result_;
  std::vector<int> down_;  ///< by incident: the number of its services that are down
  std::map<WallTime, int> opened_at_;
  IncidentsByName held_;  ///< by service
  IncidentsByName commands_;
  IncidentsByName failed_nodes_;
  IncidentsByName unfenced_;
  WallTime settled_;
  // Of the last gap:
  const Fact* interruption_ = nullptr;
  std::set<std::string>
      interrupted_;  ///< the services that were up before it, and are still unknown
  IncidentIndex blackout_;
  // Since the cluster was idle:
  const Fact* trigger_ = nullptr;
  IncidentIndex triggered_;
  IncidentIndex starts_;
  IncidentsByName failed_groups_;
  IncidentsByName failed_stacks_;
  IncidentsByName failures_on_;  ///< by node
};

}  // namespace

Timeline timeline_of(const std::vector<Fact>& facts, WallTime end) {
  TimelineBuilder builder;
  for (const Fact& fact : facts) {
    builder.add(fact);
  }
  return builder.finish(end);
}

}  // namespace mainstay::history
