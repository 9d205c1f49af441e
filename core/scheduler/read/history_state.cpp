// SPDX-License-Identifier: Apache-2.0
// The meaning of one recorded operation: pending, success, or failure with its policy. The
// strongest failure wins; a later success clears the weaker policies.
#include <algorithm>
#include <string_view>

#include "core/model/operation_codes.h"
#include "core/scheduler/read/fenceable.h"
#include "core/scheduler/read/history.h"
#include "core/scheduler/read/lookup.h"

namespace mainstay::scheduler {
namespace {

using model::HistoryDemand;
using model::HistoryEntry;
using model::OnFail;
using model::Resource;
using model::Role;

std::string operation_key(const HistoryEntry& entry) {
  return std::string(entry.task) + "_" + std::to_string(entry.interval.count());
}

int degraded_to_plain(int rc) {
  return rc == model::kOcfDegraded           ? model::kOcfOk
         : rc == model::kOcfDegradedPromoted ? model::kOcfRunningPromoted
                                             : rc;
}

}  // namespace

void demand(Reading& reading, HistoryDemand wanted) {
  auto& demands = reading.state.demands;
  const auto [position, is_new] = reading.demand_positions.try_emplace(
      {wanted.kind, wanted.resource, wanted.node}, demands.size());
  if (is_new) {
    demands.push_back(std::move(wanted));
  } else {
    demands[position->second].optional = false;
  }
}

void HistoryReading::demand(HistoryDemand::Kind kind, const model::Reason& reason) {
  scheduler::demand(reading_, {kind, index_, node_, reason});
}

/// What has a second entry, as the last failure, is listed once; what failed on a node that is gone
/// is nobody's concern any more.
void HistoryReading::list_failure(const HistoryEntry& entry) {
  if (!reading_.node(node_).online) {
    return;
  }
  if (!entry.key.empty() && !reading_.listed_failures.emplace(node_, entry.key).second) {
    return;
  }
  reading_.state.failed_operations.push_back(
      {index_, node_, std::string(entry.task), entry.interval, entry.rc, entry.status,
       entry.call_id, entry.last_change, std::string(entry.exit_reason), std::string(entry.id),
       std::string(entry.key), entry.exec_time, entry.queue_time, entry.tells_node});
}

/// An anonymous clone is banned as a whole; what is in a bundle stands for the instances inside,
/// not for the containers.
int HistoryReading::ban_target() {
  return resource().unique ? index_ : top_below_bundle(reading_.state, index_);
}

void HistoryReading::set_active() {
  int top = index_;
  bool promotable = false;
  while (top >= 0) {
    promotable = promotable || reading_.resource(top).promotable;
    top = reading_.resource(top).parent;
  }
  resource().role = promotable ? Role::unpromoted : Role::started;
}

void HistoryReading::set_promoted_if_active() {
  if (resource().role == Role::started) {
    set_active();
  }
  if (resource().role == Role::unpromoted) {
    resource().role = Role::promoted;
    resource().promotion_is_assumed = true;
  }
}

bool HistoryReading::masks_failure(const HistoryEntry& entry) {
  for (int around = resource().parent; around >= 0; around = reading_.resource(around).parent) {
    if (reading_.resource(around).variant == model::Variant::bundle) {
      return false;
    }
  }
  return is_probe(entry) &&
         (entry.rc == model::kOcfErrInstalled || entry.rc == model::kOcfErrArgs ||
          entry.status == model::kOpNotInstalled);
}

/// A stop that failed for good can only be followed by fencing.
void HistoryReading::block_if_stop_failed(const HistoryEntry& entry) {
  const auto is_online = [this](int node) { return reading_.node(node).online; };
  if (entry.task == "stop" && !can_fence(reading_.state, node_, is_online)) {
    resource().managed = false;
    resource().blocked = true;
  }
}

void HistoryReading::not_running() {
  resource().role = Role::stopped;
  resource().next_role = Role::unknown;
  on_fail_ = OnFail::ignore;
}

int HistoryReading::judge_status(const HistoryEntry& entry, int& rc, bool is_expired) {
  if (masks_failure(entry)) {
    rc = model::kOcfNotRunning;
    return judge_exit_code(entry, rc, is_expired);
  }
  if (entry.status == model::kOpNoFenceDevice || entry.status == model::kOpNoSecrets) {
    return model::kOpErrorHard;
  }
  if (entry.status != model::kOpDone && entry.status != model::kOpError) {
    return entry.status;
  }
  if (entry.rc != rc) {
    list_failure(entry);
  }
  return judge_exit_code(entry, rc, is_expired);
}

int HistoryReading::judge_exit_code(const HistoryEntry& entry, int rc, bool is_expired) {
  Resource& r = resource();
  const int status =
      entry.expected_rc >= 0 && rc == entry.expected_rc ? model::kOpDone : model::kOpError;
  switch (rc) {
    case model::kOcfOk:
      return is_probe(entry) && entry.expected_rc == model::kOcfNotRunning ? model::kOpDone
                                                                           : status;
    case model::kOcfNotRunning:
      if (is_probe(entry) || entry.expected_rc == model::kOcfNotRunning || !r.managed) {
        not_running();
        return model::kOpDone;
      }
      return status;
    case model::kOcfRunningPromoted:
      if (!is_expired || reading_.rules.counts_though_expired(entry, rc)) {
        r.role = Role::promoted;
      }
      return is_probe(entry) ? model::kOpDone : status;
    case model::kOcfFailedPromoted:
      if (!is_expired || reading_.rules.counts_though_expired(entry, rc)) {
        r.role = Role::promoted;
      }
      return model::kOpError;
    case model::kOcfErrConfigured:
      return model::kOpErrorFatal;
    case model::kOcfErrUnimplemented:
      if (entry.interval > Duration(0)) {
        return model::kOpError;
      }
      [[fallthrough]];
    case model::kOcfErrArgs:
    case model::kOcfErrPerm:
    case model::kOcfErrInstalled:
      if (!is_expired || reading_.rules.counts_though_expired(entry, rc)) {
        block_if_stop_failed(entry);
      }
      return model::kOpErrorHard;
    default:
      return model::kOpError;
  }
}

void HistoryReading::take_pending(const HistoryEntry& entry) {
  Resource& r = resource();
  // The failure of a recurring monitor is recorded beside it.
  if (last_failure_ != nullptr && operation_key(*last_failure_) == operation_key(entry) &&
      last_failure_->last_change >= entry.last_change) {
    return;
  }
  if (entry.task == "start") {
    r.start_pending = true;
    set_active();
  } else if (entry.task == "promote") {
    r.role = Role::promoted;
  } else if (entry.task == "migrate_to" && reading_.node(node_).unclean) {
    const int target = reading_.state.find_node(entry.migrate_target);
    if (target >= 0) {
      demand_stop(reading_, index_, target);
    }
  }
  // The entry has replaced the start or promotion that showed the role. Pacemaker never plans then.
  if (reading_.node(node_).records_as_run && entry.interval == Duration(0)) {
    if (entry.task == "demote") {
      r.role = Role::promoted;
    } else if (r.role < Role::started && entry.task != "migrate_from" && entry.task != "notify") {
      set_active();
    }
  }
  if (r.pending_task.empty() && !is_probe(entry)) {
    r.pending_task = entry.task;
    r.pending_interval = entry.interval;
    r.pending_node = node_;
  }
}

void HistoryReading::take_success(const HistoryEntry& entry, int rc) {
  Resource& r = resource();
  if (rc == model::kOcfErrInstalled || masks_failure(entry)) {
    r.role = Role::stopped;
  } else if (rc == model::kOcfNotRunning) {
    clear_failure();
  } else if (entry.task == "start" || entry.task == "migrate_from") {
    r.role = Role::started;
    clear_failure();
  } else if (entry.task == "stop") {
    r.role = Role::stopped;
    clear_failure();
  } else if (entry.task == "promote") {
    r.role = Role::promoted;
    clear_failure();
  } else if (entry.task == "demote") {
    r.role = Role::unpromoted;
    if (on_fail_ == OnFail::demote) {
      clear_failure();
    }
  } else if (entry.task == "migrate_to") {
    take_migration_success(entry);
  } else {
    if (r.role < Role::started) {
      set_active();
    }
    if (last_failure_ != nullptr && operation_key(*last_failure_) == operation_key(entry)) {
      clear_failure();
    }
  }
}

/// A result that is good again lets be what asked for no more than a recovery.
void HistoryReading::clear_failure() {
  if (on_fail_ == OnFail::block || on_fail_ == OnFail::ignore || on_fail_ == OnFail::demote ||
      on_fail_ == OnFail::restart || on_fail_ == OnFail::restart_container ||
      (on_fail_ == OnFail::reset_remote && resource().remote_reconnect == Duration(0))) {
    on_fail_ = OnFail::ignore;
    resource().next_role = Role::unknown;
  }
}

void HistoryReading::take_failure(const HistoryEntry& entry, int rc, OnFail policy,
                                  Role fail_role) {
  Resource& r = resource();
  auto& state = reading_.state;
  last_failure_ = &entry;
  if (rc != model::kOcfErrInstalled || state.options.symmetric) {
    list_failure(entry);
  }
  on_fail_ = std::max(on_fail_, policy);
  if (entry.task == "stop") {
    add_history_score(state, index_, node_, -model::kInfinity, model::ScoreCause::failed_stop);
  } else if (entry.task == "migrate_to") {
    take_migration_to_failure(entry);
  } else if (entry.task == "migrate_from") {
    take_migration_from_failure(entry);
  } else if (entry.task == "promote") {
    r.role = Role::promoted;
  } else if (entry.task == "demote") {
    if (policy == OnFail::block) {
      r.role = Role::promoted;
      r.next_role = Role::stopped;
    } else {
      r.role = rc == model::kOcfNotRunning ? Role::stopped : Role::unpromoted;
    }
  }
  if (is_probe(entry) && rc == model::kOcfErrInstalled) {
    r.role = Role::stopped;
  } else if (r.role < Role::started) {
    set_active();
  }
  if (r.next_role < fail_role && fail_role != Role::started) {
    r.next_role = fail_role;
  }
  if (fail_role == Role::stopped) {
    // Instances that nobody can tell apart stay down together.
    const int all = ban_target();
    const bool instance = reading_.resource(all).variant == model::Variant::clone;
    add_history_score(state, instance ? all : index_, -1, -model::kInfinity,
                      model::ScoreCause::failed_for_good);
    // What runs and is not managed stays where it is, and is monitored there.
    state.history_scores.back().inherited = false;
  }
}

void HistoryReading::mask_failure(const HistoryEntry& entry) {
  resource().role = Role::stopped;
  list_failure(entry);
  add_history_score(reading_.state, ban_target(), node_, -model::kInfinity,
                    model::ScoreCause::failed_probe);
}

void HistoryReading::ignore_failure(const HistoryEntry& entry, OnFail policy) {
  take_success(entry, entry.expected_rc);
  resource().failure_ignored = true;
  list_failure(entry);
  if (policy == OnFail::restart_container) {
    on_fail_ = std::max(on_fail_, policy);
  }
}

void HistoryReading::take(HistoryEntry& entry) {
  if (!reading_.rules.affects_state(entry)) {
    return;
  }
  const bool is_expired = expired(entry);
  int rc = degraded_to_plain(entry.rc);
  const int status = judge_status(entry, rc, is_expired);
  if (is_expired && forget(entry, rc)) {
    return;
  }
  if (masks_failure(entry)) {
    mask_failure(entry);
    return;
  }
  if (status == model::kOpPending) {
    take_pending(entry);
    return;
  }
  if (status == model::kOpDone) {
    take_success(entry, rc);
    return;
  }
  const auto [policy, fail_role] = failure_handling(entry);
  if (status == model::kOpNotInstalled) {
    if (policy == OnFail::ignore) {  // there is no agent to go on with
      on_fail_ = OnFail::ban;
    }
    add_history_score(reading_.state, ban_target(), node_, -model::kInfinity,
                      model::ScoreCause::hard_error);
    take_failure(entry, rc, policy, fail_role);
    return;
  }
  const int connection = reading_.node(node_).remote_resource;
  if (status == model::kOpNotConnected && connection >= 0 &&
      reading_.resource(connection).managed) {
    reading_.resource(connection).failed = true;
    reading_.resource(connection).stop_if_failed = true;
  }
  if (policy == OnFail::ignore || (policy == OnFail::restart_container && entry.task == "stop")) {
    ignore_failure(entry, policy);
    return;
  }
  take_failure(entry, rc, policy, fail_role);
  if (status == model::kOpErrorHard) {
    add_history_score(reading_.state, ban_target(), node_, -model::kInfinity,
                      model::ScoreCause::hard_error);
  } else if (status == model::kOpErrorFatal) {
    add_history_score(reading_.state, ban_target(), -1, -model::kInfinity,
                      model::ScoreCause::fatal_error);
  }
}

void HistoryReading::run(std::vector<HistoryEntry>& entries, bool is_promoted) {
  const Role known = resource().role;
  resource().role = Role::unknown;
  for (HistoryEntry& entry : entries) {
    take(entry);
  }
  if (is_promoted) {
    set_promoted_if_active();
  }
  finish();
  Resource& r = resource();
  if (r.target_role == Role::stopped || r.target_role == Role::unpromoted) {
    if (r.next_role == Role::unknown || r.target_role < r.next_role) {
      r.next_role = r.target_role;
    }
  }
  r.role = std::max(r.role, known);
}

}  // namespace mainstay::scheduler
