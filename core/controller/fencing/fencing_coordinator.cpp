// SPDX-License-Identifier: Apache-2.0
// See fencing_coordinator.h.
#include "core/controller/fencing/fencing_coordinator.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/settings.h"
#include "core/controller/quorum/votes.h"
#include "core/fencing/choice.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxAttempts = 10;  ///< Pacemaker's default
constexpr std::size_t kMaxReason = 1'000;
constexpr const char* kCluster = "mainstayd";  ///< the client of fencing that no operator requested
/// An executor terminates its agent in time, and reports that.
constexpr Duration kStepGrace{20'000};
constexpr Duration kFirstPause{4'000};
constexpr Duration kMaxPause{60'000};

std::size_t attempts_allowed(const cib::Document& cib) {
  const std::size_t value = cib::Settings(cib).cluster().fencing_max_attempts;
  return value == 0 ? kMaxAttempts : value;
}

bool ignores_quorum(const cib::Document& cib) {
  return cib::Settings(cib).cluster().ignores_quorum();
}

/// The last failures of that target in a row.
std::size_t failures_of(const std::vector<fencing::PastFencing>& past, const std::string& target) {
  const auto success = std::find_if(past.rbegin(), past.rend(), [&](const auto& entry) {
    return entry.target == target && entry.succeeded;
  });
  return static_cast<std::size_t>(std::count_if(
      past.rbegin(), success, [&](const auto& entry) { return entry.target == target; }));
}

const fencing::PastFencing* last_of(const std::vector<fencing::PastFencing>& past,
                                    const std::string& target) {
  const auto last = std::find_if(past.rbegin(), past.rend(),
                                 [&](const auto& entry) { return entry.target == target; });
  return last == past.rend() ? nullptr : &*last;
}

const fencing::Device* device_of(const fencing::Attempt& attempt,
                                 const fencing::FencingConfig& config) {
  const auto found = std::find_if(config.devices.begin(), config.devices.end(),
                                  [&](const fencing::Device& it) { return uses(attempt, it); });
  return found == config.devices.end() ? nullptr : &*found;
}

/// Only a session shows whether fabric fencing has left a remote node's resources running.
bool lacks_session(const Replica& replica, const std::string& name) {
  const RemoteNode* node = replica.remotes().find(name);
  return (node == nullptr || !node->is<remote_state::Connected>()) &&
         replica.remotes().is_remote(name) && !replica.remotes().is_guest(name);
}

/// A guest reaches the storage through its host. A node that already runs resources either has
/// access, or must not regain it.
bool keeps_its_access(const Replica& replica, const std::string& name) {
  const RemoteNode* node = replica.remotes().find(name);
  return replica.remotes().is_guest(name) ||
         (node != nullptr && node->may_have_survived &&
          replica.attributes().value(name, "#node-unfenced").value_or("0") == "0");
}

/// None unless the target is a cluster node in another partition that may fence this one.
std::optional<fencing::Side> side_in_race(const Context& node, const fencing::Fencing& fencing) {
  const model::View& view = node.view();
  const auto is_target = [&](const model::Node& each) {
    return node.name_of(each.id) == fencing.target;
  };
  const bool is_pair = view.configured.size() == 2;
  if (!node.supports(Feature::chosen_survivor) || fencing.client != kCluster ||
      view.hosts.empty() || std::ranges::any_of(view.hosts, is_target) ||
      std::ranges::none_of(view.configured, is_target) ||
      !((is_pair && view.quorum.two_node) || ignores_quorum(node.cib()))) {
    return std::nullopt;
  }
  const std::uint32_t lowest = view.hosts.front().id;
  const auto rank =
      std::ranges::count_if(view.configured, [&](const auto& each) { return each.id < lowest; });
  return fencing::Side{.node = node.name_of(lowest),
                       .rank = static_cast<std::size_t>(rank),
                       .is_of_pair = is_pair,
                       .has_quorum = view.quorate};
}

bool completes_reboot(const fencing::Fencing& fencing, const fencing::Attempt& attempt) {
  return attempt.action == "on" && fencing.action != "on";
}

}  // namespace

void FencingCoordinator::note_view() {
  latecomers_.note(node_.view(), node_.now().steady);
  for (PendingStep& step : steps_) {
    step.has_kept_quorum = step.has_kept_quorum && node_.view().quorate;
  }
}

/// With what changes, a fencing that was given up on may succeed.
std::string FencingCoordinator::circumstances() const {
  std::string all = node_.replica().configurations().digest();
  for (const auto& [id, member] : node_.nodes().members()) {
    all += "/" + member.session;
  }
  return all;
}

/// A partition that may have been fenced without knowing it must not restore any node's access.
std::map<std::string, std::string> FencingCoordinator::reasons_against_unfencing() const {
  const Replica& replica = node_.replica();
  const model::View& view = node_.view();
  const NodeIds members(replica.nodes().seniority().begin(), replica.nodes().seniority().end());
  // A host without mainstayd gives its vote, but cannot report that it has fenced a member.
  const bool have_all_joined =
      std::all_of(view.hosts.begin(), view.hosts.end(), [&](const model::Node& host) {
        return members.contains(host.id) || replica.nodes().down().contains(host.id);
      });
  // Without quorum here, nodes that were down may have returned and formed a quorum elsewhere.
  const bool may_act = view.quorate || ignores_quorum(node_.cib());
  const bool is_only_partition =
      (may_act && others_are_down(view, members, replica.nodes().down())) ||
      (view.quorate && (!view.quorum.two_node || members.size() > 1) &&
       (have_all_joined || is_majority(view, members)));
  const char* const rival =
      "another partition may have fenced it. The missing nodes must join or be fenced first";
  std::map<std::string, std::string> reasons;
  for (const auto& [id, member] : replica.nodes().members()) {
    if (!is_only_partition) {
      reasons[member.name] = rival;
    } else if (replica.nodes().fenced().contains(member.name)) {
      reasons[member.name] = "it may still be running resources";
    }
  }
  for (const auto& [name, definition] : replica.remotes().definitions()) {
    if (lacks_session(replica, name)) {
      reasons[name] = "it is not connected";
    } else if (!is_only_partition && !keeps_its_access(replica, name)) {
      reasons[name] = rival;
    }
  }
  return reasons;
}

/// Whether a device is usable also depends on sessions, attributes and rules. So the choice of the
/// device is repeated, instead of watching a list of its inputs.
bool FencingCoordinator::has_ended(const std::string& target, const Pause& pause) const {
  if (node_.now().steady < pause.until || pause.unserved_action.empty()) {
    return node_.now().steady >= pause.until;
  }
  const fencing::Fencing trial{
      .target = target, .action = pause.unserved_action, .client = kCluster};
  const Result<fencing::FencingConfig> config = config_for(trial);
  return config && !std::holds_alternative<fencing::Failed>(fencing::next(trial, *config, 0));
}

planner::Fencings FencingCoordinator::state_for_plan() {
  planner::Fencings fencings{
      .running = {}, .failed = {}, .not_unfenced = reasons_against_unfencing()};
  for (const auto& [target, fencing] : node_.fencings().running()) {
    fencings.running[target] = {fencing.id, fencing.action};
  }
  const std::string now = circumstances();
  std::erase_if(pauses_, [&](const auto& entry) {
    return entry.second.circumstances != now || has_ended(entry.first, entry.second);
  });
  auto [awaited, next] = latecomers_.awaited(node_);
  fencings.awaited = std::move(awaited);
  for (const auto& [target, pause] : pauses_) {
    const fencing::PastFencing* last = last_of(node_.fencings().past(), target);
    fencings.failed[target] = last == nullptr ? "the journal has the reason" : last->reason;
    if (pause.until > node_.now().steady) {
      next = std::min(next.value_or(pause.until), pause.until);
    }
  }
  if (next) {
    node_.emit(ArmTimer{fence_retry, *next});
  }
  return fencings;
}

/// A device's network may be down for a while, so the attempts never end: they only get rarer.
void FencingCoordinator::failed(const fencing::PastFencing& result, bool tried) {
  const std::size_t failures = failures_of(node_.fencings().past(), result.target);
  const std::size_t allowed =
      tried ? attempts_allowed(node_.cib()) : std::min<std::size_t>(failures, 1);
  if (failures >= allowed) {
    const int doubled = 1 << std::min<std::size_t>(failures - allowed, 4);
    pauses_[result.target] = {circumstances(),
                              node_.now().steady + std::min(kFirstPause * doubled, kMaxPause),
                              tried ? "" : result.action};
  }
}

/// For the report: an operator need not wait for the last attempt.
std::vector<std::string> FencingCoordinator::retries_in_progress() const {
  std::vector<std::string> sentences;
  for (const auto& [target, fencing] : node_.fencings().running()) {
    const std::vector<fencing::PastFencing>& past = node_.fencings().past();
    const fencing::PastFencing* last = last_of(past, target);
    if (fencing.action != "on" && last != nullptr && !last->succeeded && last->action != "on") {
      sentences.push_back(target + " must be fenced, and the cluster is retrying because " +
                          planner::failed_fencing_text(target, last->reason));
    }
  }
  return sentences;
}

void FencingCoordinator::request(const std::string& id, const model::GraphAction& action) {
  const auto how = action.meta.find("stonith_action");
  node_.send(FenceRequested{.id = id,
                            .target = action.node,
                            .action = how == action.meta.end() ? "reboot" : how->second,
                            .client = kCluster,
                            .origin = node_.self().name});
}

/// A node that is alone coordinates its own fencing.
bool FencingCoordinator::coordinates(const std::string& target) const {
  const std::vector<std::uint32_t>& seniority = node_.nodes().seniority();
  const auto first = std::find_if(seniority.begin(), seniority.end(),
                                  [&](std::uint32_t id) { return node_.name_of(id) != target; });
  return !seniority.empty() &&
         (first == seniority.end() ? seniority.front() : *first) == node_.self().id;
}

void FencingCoordinator::advance() {
  const Replica& replica = node_.replica();
  if (replica.fencings().running().empty() && replica.fencings().power_ons().empty()) {
    deadlines_.clear();
  }
  for (const auto& [target, reboot] : replica.fencings().power_ons()) {
    if (coordinates(target) && !undelivered_.contains(reboot.id)) {
      complete_reboot(reboot);
    }
  }
  for (const auto& [target, fencing] : replica.fencings().running()) {
    // The "on" of an earlier reboot must not follow this "off".
    const bool waits = fencing.action != "on" && replica.fencings().power_ons().contains(target);
    if (coordinates(target) && !undelivered_.contains(fencing.id) && !waits) {
      coordinate(fencing);
    }
  }
  begin_due_steps();
}

/// A node that switches itself off cannot confirm that, so every other member is preferred. The
/// cluster ends the services of its last node only if the reboot recovers them.
bool FencingCoordinator::may_run_on_target(const fencing::Fencing& fencing) const {
  const bool is_alone = node_.nodes().seniority().size() == 1;
  if (fencing.client != kCluster) {
    return is_alone || fencing.action == "on";
  }
  return is_alone && fencing.action == "reboot" && starts_at_boot_ &&
         (regains_quorum_alone(node_.view()) || ignores_quorum(node_.cib()));
}

Result<fencing::FencingConfig> FencingCoordinator::config_for(
    const fencing::Fencing& fencing) const {
  const bool unfences = fencing.action == "on" && fencing.client == kCluster;
  if (unfences && lacks_session(node_.replica(), fencing.target)) {
    return Error{Errc::unavailable, "the node is not connected. Check mainstay-remoted there"};
  }
  Result<fencing::FencingConfig> config = fencing::read_fencing_config(
      node_.cib(), fencing.target, node_.now().local(), side_in_race(node_, fencing));
  if (config) {
    config->is_target_remote = node_.remotes().is_remote(fencing.target);
    if (unfences && keeps_its_access(node_.replica(), fencing.target)) {
      config->devices.clear();
    }
    config->by_operator = fencing.client != kCluster;
    if (config->by_operator) {
      config->delay = Duration{0};  // an operator has decided who is to survive
    }
    if (!config->is_target_remote && may_run_on_target(fencing)) {
      fencing::add_target_as_executor(*config, fencing.target);
    }
  }
  return config;
}

void FencingCoordinator::complete_reboot(const fencing::Fencing& reboot) {
  if (!reboot.attempts.empty() && reboot.attempts.back().outcome == fencing::Outcome::running) {
    await_step(reboot);
    return;
  }
  const Result<fencing::FencingConfig> config = config_for(reboot);
  const fencing::Next next =
      config ? fencing::next_power_on(reboot, *config) : fencing::Failed{config.error().context};
  if (const auto* attempt = std::get_if<fencing::Attempt>(&next)) {
    send_step(reboot, *attempt, *config);
    return;
  }
  const auto* failed = std::get_if<fencing::Failed>(&next);
  undelivered_[reboot.id] = std::nullopt;
  node_.send(
      PowerOnEnded{reboot.id, failed != nullptr ? failed->reason.substr(0, kMaxReason) : ""});
}

/// If the device is busy, the step is decided again when one of its actions has ended.
void FencingCoordinator::send_step(const fencing::Fencing& fencing, const fencing::Attempt& attempt,
                                   const fencing::FencingConfig& config) {
  if (!is_busy(attempt, config)) {
    undelivered_[fencing.id] = attempt;
    node_.send(FenceStep{.id = fencing.id, .number = fencing.attempts.size(), .attempt = attempt});
  }
}

void FencingCoordinator::coordinate(const fencing::Fencing& fencing) {
  const auto end = [&](bool succeeded, const std::string& delegate, const std::string& reason) {
    undelivered_[fencing.id] = std::nullopt;
    node_.send(FenceEnded{.id = fencing.id,
                          .result = {.target = fencing.target,
                                     .action = fencing.action,
                                     .client = fencing.client,
                                     .origin = fencing.origin,
                                     .delegate = delegate,
                                     .succeeded = succeeded,
                                     .reason = reason.substr(0, kMaxReason),
                                     .ended = {}}});
  };
  if (node_.fencings().is_back(fencing)) {
    end(false, "", fencing.target + " has rejoined the cluster");
    return;
  }
  if (!fencing.attempts.empty() && fencing.attempts.back().outcome == fencing::Outcome::running) {
    await_step(fencing);
    return;
  }
  const Result<fencing::FencingConfig> config = config_for(fencing);
  if (!config) {
    end(false, "", config.error().context);
    return;
  }
  const std::uint64_t random =
      fingerprint(fencing.id + "/" + std::to_string(fencing.attempts.size()));
  const fencing::Next next = fencing::next(fencing, *config, random >> 8U);
  if (const auto* attempt = std::get_if<fencing::Attempt>(&next)) {
    send_step(fencing, *attempt, *config);
  } else if (const auto* done = std::get_if<fencing::Succeeded>(&next)) {
    if (fencing.action == "on" && done->delegate == fencing.target &&
        (!config->by_operator || !config->unfenced_attributes.empty())) {
      mark_as_unfenced(fencing.target, config->unfenced_attributes);
    }
    end(true, done->delegate, "");
  } else if (const auto* failed = std::get_if<fencing::Failed>(&next)) {
    end(false, "", failed->reason);
  }
}

/// Many devices let in one client at a time.
bool FencingCoordinator::is_busy(const fencing::Attempt& next,
                                 const fencing::FencingConfig& config) const {
  std::size_t running = 0;
  const auto count = [&](const fencing::Attempt& it) {
    running += it.outcome == fencing::Outcome::running && it.device == next.device &&
                       it.executor == next.executor
                   ? 1
                   : 0;
  };
  for (const auto* records : {&node_.fencings().running(), &node_.fencings().power_ons()}) {
    for (const auto& [target, fencing] : *records) {
      std::for_each(fencing.attempts.begin(), fencing.attempts.end(), count);
    }
  }
  for (const auto& [id, sent] : undelivered_) {
    if (sent) {
      count(*sent);
    }
  }
  const fencing::Device* device = device_of(next, config);
  return device != nullptr && running >= fencing::action_limit(*device);
}

/// These attributes keep the scheduler from unfencing the node again.
void FencingCoordinator::mark_as_unfenced(const std::string& node, const model::Values& marks) {
  for (const auto& [name, value] : marks) {
    node_.send(NodeAttribute{.node = node, .name = name, .value = value});
  }
  const auto seconds = to_unix_seconds(node_.now().wall);
  node_.send(
      NodeAttribute{.node = node, .name = "#node-unfenced", .value = std::to_string(seconds)});
}

/// A node may be in the ring and never answer.
void FencingCoordinator::await_step(const fencing::Fencing& fencing) {
  const std::size_t number = fencing.attempts.size() - 1;
  const fencing::Attempt& attempt = fencing.attempts.back();
  TimePoint& due = deadlines_
                       .emplace(formatted("{}/{}", fencing.id, number),
                                node_.now().steady + attempt.delay + attempt.timeout + kStepGrace)
                       .first->second;
  if (due <= node_.now().steady) {
    due = node_.now().steady + kStepGrace;
    node_.send(FenceStepEnded{.id = fencing.id,
                              .number = number,
                              .outcome = fencing::Outcome::lost,
                              .reason = attempt.executor + " did not respond"});
  }
  node_.emit(ArmTimer{fence_deadline, due});
}

void FencingCoordinator::accept_step(const FenceStep& step, const std::string& target) {
  const fencing::Attempt& attempt = step.attempt;
  node_.note(LogLevel::notice, "fence_device_started", "running a fence device on this node",
             {{"node", target},
              {"device", attempt.device},
              {"action", attempt.action},
              {"delay_ms", std::to_string(attempt.delay.count())}});
  steps_.push_back({.id = step.id,
                    .number = step.number,
                    .target = target,
                    .due = node_.now().steady + attempt.delay,
                    .has_kept_quorum = node_.view().quorate});
  if (attempt.delay > Duration{0}) {
    query_power(steps_.back());
  }
}

/// A delay decides a fence race. A target that has lost its power takes no part in one.
void FencingCoordinator::query_power(PendingStep& step) {
  const fencing::Fencing& record = *node_.fencings().by_id(step.id);
  const fencing::Attempt& attempt = record.attempts[step.number];
  const Result<fencing::FencingConfig> config = config_for(record);
  const fencing::Device* device = config ? device_of(attempt, *config) : nullptr;
  if (device == nullptr || !fencing::proves_target_off(*device, *config)) {
    return;
  }
  // The query ends with the delay, because the attempt waits for it.
  model::ActionRequest request = request_for(
      record, {.action = "status", .timeout = std::min(attempt.delay, attempt.timeout)}, *device);
  request.meta[agent::kExpectsOffMeta] = "true";
  step.query = request.call_id = next_call_++;
  node_.emit(RunAction{std::move(request)});
}

bool FencingCoordinator::is_wanted(const PendingStep& step) const {
  const fencing::Fencing* record = node_.fencings().by_id(step.id);
  if (record == nullptr || step.number >= record->attempts.size()) {
    return false;
  }
  const fencing::Attempt& attempt = record->attempts[step.number];
  return attempt.outcome == fencing::Outcome::running &&
         (completes_reboot(*record, attempt) || !node_.fencings().is_back(*record));
}

/// A delay may have ended while it was not known whose state is the cluster's: then it waits.
void FencingCoordinator::begin_due_steps() {
  std::erase_if(steps_, [this](const PendingStep& step) {
    const bool wanted = is_wanted(step);
    if (!wanted && step.call) {  // the target has rejoined, or another node took over
      node_.emit(CancelAction{*step.call});
    }
    return !wanted;
  });
  std::optional<TimePoint> next;
  for (PendingStep& step : steps_) {
    if (!step.call && step.due <= node_.now().steady) {
      begin_step(step);
    } else if (!step.call) {
      next = std::min(next.value_or(step.due), step.due);
    }
  }
  if (next) {
    node_.emit(ArmTimer{fence_delay, *next});
  }
}

/// The device's parameters are read here, where it runs: they are not in any message of a fencing.
model::ActionRequest FencingCoordinator::request_for(const fencing::Fencing& fencing,
                                                     const fencing::Attempt& attempt,
                                                     const fencing::Device& device) const {
  const std::string& self = node_.self().name;
  model::ActionRequest request = fencing::request_for(
      fencing::as_on_node(device, self), fencing.target, attempt.action, attempt.timeout);
  if (fencing.target == self) {
    request.meta[agent::kOnTargetMeta] = "true";
    if (fencing.client == kCluster && fencing.action == "reboot") {
      request.meta[agent::kMustRestartMeta] = "true";
    }
  }
  for (const model::Node& node : node_.view().configured) {
    if (node_.name_of(node.id) == fencing.target) {
      request.meta[agent::kNodeIdMeta] = std::to_string(node.id);
    }
  }
  if (attempt.action == "reboot") {
    request.meta[agent::kDefersPowerOnMeta] = "true";
  }
  for (const fencing::Attempt& earlier : fencing.attempts) {
    if (completes_reboot(fencing, attempt) && fencing::uses(earlier, device) &&
        (earlier.action == "off" || earlier.action == "reboot")) {
      request.meta[agent::kCompletesRebootMeta] = earlier.action;
    }
  }
  return request;
}

void FencingCoordinator::begin_step(PendingStep& step) {
  const fencing::Fencing& record = *node_.fencings().by_id(step.id);
  const fencing::Attempt& attempt = record.attempts[step.number];
  step.call = next_call_++;
  const Result<fencing::FencingConfig> config = config_for(record);
  const fencing::Device* device = config ? device_of(attempt, *config) : nullptr;
  if (device != nullptr && device->kind == fencing::DeviceKind::agent) {
    model::ActionRequest request = request_for(record, attempt, *device);
    request.call_id = *step.call;
    node_.emit(RunAction{std::move(request)});
    return;
  }
  FenceStepEnded ended{
      .id = step.id, .number = step.number, .outcome = fencing::Outcome::failed, .reason = {}};
  // A longer watchdog timeout may have been configured since the step was ordered.
  if (device == nullptr ||
      attempt.delay < fencing::delay_of(*device, step.target, attempt.action, 0)) {
    ended.reason = "the fence device is no longer configured";
  } else if (!step.has_kept_quorum) {
    // Only a quorum here proves that the target has none, and has stopped feeding its watchdog.
    ended.reason = "watchdog fencing requires quorum";
  } else {
    ended.outcome = fencing::Outcome::succeeded;
  }
  node_.send(std::move(ended));
}

std::optional<FenceStepEnded> FencingCoordinator::agent_finished(
    const model::ActionOutcome& outcome) {
  const bool succeeded = outcome.status == model::OperationStatus::done && outcome.exit_code == 0;
  for (PendingStep& waiting : steps_) {
    if (succeeded && waiting.query == outcome.call_id && !waiting.call) {
      node_.note(LogLevel::notice, "fence_delay_skipped",
                 "the target node is already powered off; skipping the fencing delay",
                 {{"node", waiting.target}});
      waiting.due = node_.now().steady;
    }
  }
  const auto step = std::find_if(steps_.begin(), steps_.end(),
                                 [&](const PendingStep& it) { return it.call == outcome.call_id; });
  if (step == steps_.end()) {
    return std::nullopt;
  }
  FenceStepEnded ended{.id = step->id,
                       .number = step->number,
                       .outcome = fencing::Outcome::failed,
                       .reason = outcome.exit_reason.substr(0, kMaxReason)};
  if (outcome.status == model::OperationStatus::timed_out) {
    ended.outcome = fencing::Outcome::timed_out;
    ended.reason = ended.reason.empty() ? "timed out" : "timed out: " + ended.reason;
  } else if (succeeded) {
    ended.outcome = fencing::Outcome::succeeded;
  } else {
    ended.declined = outcome.exit_code == model::kOcfErrUnimplemented ||
                     outcome.exit_code == model::kOcfErrInstalled;
  }
  steps_.erase(step);
  return ended;
}

void FencingCoordinator::check(Invariants& invariants) const {
  for (const PendingStep& step : steps_) {
    const auto is_same = [&](const PendingStep& other) {
      return other.id == step.id && other.number == step.number;
    };
    invariants.require(std::ranges::count_if(steps_, is_same) == 1,
                       "this node runs a step of a fencing operation once", step.target);
  }
}

}  // namespace mainstay::controller
