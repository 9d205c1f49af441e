// SPDX-License-Identifier: Apache-2.0
#include "core/history/recorder.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/forecast/services.h"
#include "core/ipc/audited_command.h"

namespace mainstay::history {
namespace {

namespace observed = model::observed;
using observed::Presence;

constexpr std::size_t kMaxDetail = 400;

std::string base_of(const std::string& instance) {
  return instance.substr(0, instance.find(':'));
}

bool is_present(Presence presence) {
  return presence != Presence::down && presence != Presence::lost;
}

State up_if(bool condition) {
  return condition ? State::up : State::stopped;
}

void note_outcome(ServiceState& service, State when_down) {
  service.is_unmonitored = false;
  if (service.when_down != State::device) {
    service.when_down = when_down;
  }
}

}  // namespace

void Recorder::observe(const observed::Observation& observation, std::uint64_t position,
                       const Moment& moment) {
  if (!members_ && !std::holds_alternative<observed::Membership>(observation)) {
    return;
  }
  now_ = moment.now.utc;
  position_ = position;
  is_busy_ = is_busy_ || !std::holds_alternative<observed::Idle>(observation);
  std::visit([this, &moment](const auto& each) { this->on(each, moment); }, observation);
}

void Recorder::add(Fact fact) {
  fact.at = now_;
  fact.position = position_;
  fact.detail = ipc::abbreviated(std::move(fact.detail), kMaxDetail);
  if (fact.is_about_service()) {
    const ServiceState& service = services_[fact.subject];
    Strings nodes;
    for (const auto& [node, instance] : service.instances) {
      if (nodes.empty() || nodes.back() != node) {
        nodes.push_back(node);
      }
    }
    fact.state = service.state();
    fact.on = join(nodes, ",");
    fact.top = service.top;
    fact.stack = service.stack;
  }
  facts_.push_back(std::move(fact));
}

void Recorder::checkpoint(WallTime now) {
  now_ = now;
  add({.kind = Kind::checkpoint, .state = up_if(members_->quorate)});
  for (const auto& [node, presence] : members_->nodes) {
    add({Kind::node, node, up_if(is_present(presence))});
  }
  for (const auto& [name, service] : services_) {
    add({Kind::service, name});
  }
}

void Recorder::heartbeat(WallTime now) {
  now_ = now;
  add({Kind::alive});
}

void Recorder::review(const Moment& moment) {
  now_ = moment.now.utc;
  reconcile(moment, false);
}

/// While actions are in flight, the observations are more exact than the CIB.
void Recorder::reconcile(const Moment& moment, bool is_idle) {
  is_reconfigured_ = false;
  const Result<Inventory> current = moment.inventory != nullptr
                                        ? *moment.inventory
                                        : read_inventory(moment.cib, moment.now, is_idle);
  if (!current) {
    return;
  }
  for (auto [name, service] : *current) {
    const auto [entry, is_new] = services_.try_emplace(name, service);
    ServiceState& known = entry->second;
    if (is_new && !is_idle && known.state() == State::stopped) {
      known.when_down = State::unknown;  // the first start is not an outage
      continue;
    }
    if (!is_idle) {
      service.instances = known.instances;
    }
    // Neither a cleanup nor the fencing of its node makes an outage a planned one.
    if (service.when_down == State::unknown ||
        (service.state() == State::stopped && known.state() == State::failed)) {
      service.when_down = known.when_down;
    }
    const bool differs = service.state() != known.state() || service.top != known.top ||
                         (service.instances != known.instances && service.state() != State::device);
    known = std::move(service);
    if (is_new || differs) {
      add({Kind::service, name});
    }
  }
  for (auto entry = services_.begin(); is_idle && entry != services_.end();) {
    if (current->contains(entry->first)) {
      ++entry;
      continue;
    }
    entry->second.instances.clear();
    entry->second.when_down = State::removed;
    add({Kind::service, entry->first});
    entry = services_.erase(entry);
  }
}

void Recorder::on(const observed::Membership& members, const Moment& moment) {
  if (!members_) {
    members_ = members;
    services_ = read_inventory(moment.cib, moment.now, false).value_or(Inventory());
    checkpoint(now_);
    return;
  }
  for (const auto& [node, presence] : members.nodes) {
    on_presence(node, presence, moment.detection);
  }
  for (const auto& [node, presence] : members_->nodes) {
    if (!members.nodes.contains(node)) {
      add({Kind::node, node, State::removed});
    }
  }
  if (members.quorate != members_->quorate) {
    add({.kind = Kind::quorum, .state = up_if(members.quorate)});
  }
  members_ = members;
}

void Recorder::on_presence(const std::string& node, Presence now, Duration detection) {
  const Presence before = members_->nodes.try_emplace(node, Presence::down).first->second;
  if (now == before || (!is_present(now) && !is_present(before))) {
    return;
  }
  switch (now) {
    case Presence::online:
      add({Kind::joined, node, State::up});
      break;
    case Presence::leaving:
      add({Kind::leaving, node, State::up});
      break;
    case Presence::without_daemon:
      add({is_present(before) ? Kind::daemon_lost : Kind::node, node, State::up});
      break;
    case Presence::down:
      add({Kind::left, node, State::stopped});
      break;
    case Presence::lost: {
      const Duration lead = before == Presence::without_daemon ? Duration{0} : detection;
      add({.kind = Kind::lost, .subject = node, .state = State::stopped, .lead = lead});
      strand(node, lead);
    }
  }
}

void Recorder::strand(const std::string& node, Duration lead) {
  for (auto& [name, service] : services_) {
    if (std::erase_if(service.instances, [&](const auto& each) { return each.first == node; }) >
            0 &&
        service.when_down != State::device) {
      note_outcome(service, State::failed);
      add({.kind = Kind::stranded, .subject = name, .node = node, .lead = lead});
    }
  }
}

void Recorder::on(const observed::Detached&, const Moment&) {
  add({Kind::end});
  members_.reset();
  services_.clear();
  power_offs_.clear();
  is_reconfigured_ = false;
}

void Recorder::on(const observed::Idle&, const Moment& moment) {
  if (std::exchange(is_busy_, false)) {
    reconcile(moment, true);
    add({Kind::idle});
  }
}

void Recorder::on(const observed::CibChanged& change, const Moment&) {
  is_reconfigured_ = true;
  add({.kind = Kind::changed,
       .subject = change.user.empty() ? "mainstayd" : ipc::abbreviated(change.user, kMaxDetail),
       .node = change.node,
       .task = change.version,
       .detail = change.summary});
}

/// Empty if the resource is not known to be promotable.
std::string Recorder::promoted_role_of(const std::string& resource) const {
  const auto found = services_.find(base_of(resource));
  const std::string name =
      found == services_.end() ? "" : forecast::Service{found->second.top, true}.name();
  return services_.contains(name) ? name : "";
}

std::string Recorder::service_of(const std::string& resource, const std::string& task) const {
  return task == "promote" || task == "demote" ? promoted_role_of(resource) : base_of(resource);
}

void Recorder::on(const observed::Withdrawal& action, const Moment&) {
  const std::string name = service_of(action.resource, action.task);
  if (name.empty()) {
    return;
  }
  ServiceState& service = services_[name];
  // The instance was healthy, whatever else has failed in its stack.
  if (action.task != "migrate_to" && service.instances.erase({action.node, action.resource}) > 0) {
    note_outcome(service, State::stopped);
  }
  add({.kind = Kind::begun,
       .subject = name,
       .node = action.node,
       .task = action.task,
       .detail = action.reason});
}

void Recorder::on(const observed::ActionEnded& action, const Moment& moment) {
  const model::ResourceEvent& result = action.result;
  const std::string& task = result.task;
  // The first result of a new resource: its group and its roles are needed from here on.
  if (is_reconfigured_ && (task != "monitor" || result.rc != model::kOcfNotRunning) &&
      !services_.contains(service_of(result.resource, task))) {
    reconcile(moment, false);
  }
  if (task == "monitor" && result.interval == Duration{0}) {
    on_probe(action);
    return;
  }
  if (model::is_failure(result) && task != "notify") {
    on_failure(action);
    return;
  }
  const std::string name = service_of(result.resource, task);
  const bool provides = cib::is_one_of(task, {"start", "promote", "migrate_from"});
  if (name.empty() ||
      (!provides && !cib::is_one_of(task, {"stop", "demote", "reload", "reload-agent"}))) {
    return;
  }
  if (provides) {
    services_[name].instances.emplace(result.node, result.resource);
    note_outcome(services_[name], State::stopped);
  }
  add({.kind = Kind::done, .subject = name, .node = result.node, .task = task});
}

void Recorder::on_probe(const observed::ActionEnded& action) {
  const model::ResourceEvent& result = action.result;
  const auto found = services_.find(base_of(result.resource));
  if (found == services_.end() || found->second.when_down == State::device) {
    return;
  }
  ServiceState& service = found->second;
  const std::pair instance(result.node, result.resource);
  const bool runs = result.rc == model::kOcfOk || result.rc == model::kOcfRunningPromoted ||
                    result.rc == model::kOcfDegraded || result.rc == model::kOcfDegradedPromoted;
  if (!runs || result.status != model::OperationStatus::done) {
    const bool is_absent = result.rc == model::kOcfNotRunning || result.rc == model::kOcfErrArgs ||
                           result.rc == model::kOcfErrInstalled;
    if (!is_absent || service.instances.contains(instance)) {
      on_failure(action);
    }
  } else if (service.instances.insert(instance).second || service.is_unmonitored) {
    note_outcome(service, State::stopped);
    const bool is_duplicate = !service.is_cloned && service.instances.size() > 1;
    add({.kind = is_duplicate ? Kind::duplicated : Kind::service,
         .subject = found->first,
         .node = result.node});
  }
}

void Recorder::on_failure(const observed::ActionEnded& action) {
  const model::ResourceEvent& result = action.result;
  const bool is_monitor = result.task == "monitor";
  const std::string outcome = result.status == model::OperationStatus::done
                                  ? model::exit_code_text(result.rc)
                                  : model::status_code_text(static_cast<int>(result.status));
  const std::pair instance(result.node, result.resource);
  Strings names{base_of(result.resource)};
  if (const std::string role = promoted_role_of(result.resource);
      !role.empty() && services_[role].instances.contains(instance)) {
    names.push_back(role);
  }
  for (const std::string& name : names) {
    if (!action.is_ignored) {
      services_[name].instances.erase(instance);
      note_outcome(services_[name], State::failed);
    }
    add({.kind = Kind::failed,
         .subject = name,
         .node = result.node,
         .task = is_monitor && result.interval == Duration{0} ? "probe" : result.task,
         .detail = action.exit_reason.empty() ? outcome
                                              : formatted("{} ({})", outcome, action.exit_reason),
         .lead = is_monitor ? result.took : Duration{0}});
  }
}

void Recorder::on(const observed::FencingRequested& request, const Moment&) {
  if (request.action != "on") {
    power_offs_[request.node] = now_;
    add({.kind = Kind::fencing,
         .subject = request.node,
         .task = request.action,
         .detail = request.client});
  }
}

void Recorder::on(const observed::PowerOffAttempt& attempt, const Moment&) {
  power_offs_[attempt.node] = now_ + attempt.delay;
}

/// As in a drill, a node that was online counts as off from the earliest possible moment.
void Recorder::on(const model::FencingEvent& result, const Moment&) {
  const auto power_off = power_offs_.extract(result.target);
  if (result.action == "on") {
    return;
  }
  const Duration lead = power_off ? std::max(now_ - power_off.mapped(), Duration{0}) : Duration{0};
  const auto member = members_->nodes.find(result.target);
  const bool is_off = result.succeeded && member != members_->nodes.end();
  add({.kind = result.succeeded ? Kind::fenced : Kind::fencing_failed,
       .subject = result.target,
       .state = is_off ? State::stopped : State::unknown,
       .node = result.delegate,
       .task = result.action,
       .detail = result.reason,
       .lead = lead});
  if (is_off) {
    member->second = Presence::down;
    strand(result.target, lead);
  }
}

}  // namespace mainstay::history
