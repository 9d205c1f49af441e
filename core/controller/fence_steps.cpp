// SPDX-License-Identifier: Apache-2.0
// Fencing. The DC's plan, or an operator, asks for it; the conductor, which is the first of the
// standing list that is not the target, says the next step; the node that the step names runs the
// device's agent. Whoever takes over from one of them finds all that matters in the replica.
#include <algorithm>
#include <charconv>
#include <utility>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"
#include "core/fencing/choice.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxAttempts = 10;  ///< Pacemaker's default
constexpr std::size_t kMaxReason = 1'000;
constexpr const char* kCluster = "mainstayd";  ///< wants a fencing that no operator asked for
constexpr Duration kStepGrace{20'000};         ///< an executor ends its agent in time, and says so

std::size_t attempts_allowed(const cib::Document& cib) {
  const std::string text = cib::cluster_option(cib, "fencing-max-attempts");
  std::size_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value == 0 ? kMaxAttempts : value;
}

/// The last failures of that target in a row.
std::size_t failures_of(const std::vector<fencing::PastFencing>& past, const std::string& target) {
  const auto success = std::find_if(past.rbegin(), past.rend(), [&](const auto& entry) {
    return entry.target == target && entry.succeeded;
  });
  return static_cast<std::size_t>(std::count_if(
      past.rbegin(), success, [&](const auto& entry) { return entry.target == target; }));
}

std::string last_reason(const std::vector<fencing::PastFencing>& past, const std::string& target) {
  const auto last = std::find_if(past.rbegin(), past.rend(),
                                 [&](const auto& entry) { return entry.target == target; });
  return last == past.rend() ? "" : last->reason;
}

}  // namespace

// The DC

/// With what changes, a fencing that was given up on may succeed.
std::string Controller::State::fencing_circumstances() const {
  std::string all = replica_.config_digest();
  for (const auto& [id, member] : replica_.members()) {
    all += "/" + member.session;
  }
  return all;
}

Fencings Controller::State::fencings_for_plan() {
  Fencings fencings{.possible = replica_.level() >= 2, .running = {}, .failed = {}};
  for (const auto& [target, fencing] : replica_.fencings()) {
    fencings.running[target] = {fencing.id, fencing.action};
  }
  const std::string now = fencing_circumstances();
  std::erase_if(fence_work_.given_up, [&](const auto& entry) { return entry.second != now; });
  for (const auto& [target, circumstances] : fence_work_.given_up) {
    fencings.failed[target] = last_reason(replica_.past_fencings(), target);
  }
  return fencings;
}

/// For the report: an operator need not wait for the last attempt.
std::vector<std::string> Controller::State::fencings_tried_again() const {
  std::vector<std::string> sentences;
  for (const auto& [target, fencing] : replica_.fencings()) {
    if (fencing.action != "on" && failures_of(replica_.past_fencings(), target) > 0) {
      sentences.push_back(
          target + " must be fenced, which is tried again, and " +
          failed_fencing_text(target, last_reason(replica_.past_fencings(), target)));
    }
  }
  return sentences;
}

void Controller::State::ask_to_fence(const std::string& id, const model::GraphAction& action) {
  const auto how = action.meta.find("stonith_action");
  send(FenceAsked{.id = id,
                  .target = action.node,
                  .action = how == action.meta.end() ? "reboot" : how->second,
                  .client = kCluster,
                  .origin = self_.name});
}

// The conductor

/// A node that is alone finds that there is nobody to fence it.
bool Controller::State::conducts(const std::string& target) const {
  const std::vector<std::uint32_t>& standing = replica_.standing();
  const auto first = std::find_if(standing.begin(), standing.end(),
                                  [&](std::uint32_t id) { return name_of(id) != target; });
  return !standing.empty() && (first == standing.end() ? standing.front() : *first) == self_.id;
}

void Controller::State::conduct_fencings() {
  if (!is<InCluster>() || !synced()) {
    return;
  }
  if (replica_.fencings().empty()) {
    fence_work_.deadlines.clear();
  }
  for (const auto& [target, fencing] : replica_.fencings()) {
    if (conducts(target) && !fence_work_.undelivered.contains(fencing.id)) {
      conduct(fencing);
    }
  }
}

void Controller::State::conduct(const fencing::Fencing& fencing) {
  const auto end = [&](bool succeeded, const std::string& delegate, const std::string& reason) {
    fence_work_.undelivered[fencing.id] = std::nullopt;
    send(FenceEnded{.id = fencing.id,
                    .result = {.target = fencing.target,
                               .action = fencing.action,
                               .client = fencing.client,
                               .origin = fencing.origin,
                               .delegate = delegate,
                               .succeeded = succeeded,
                               .reason = reason.substr(0, kMaxReason),
                               .ended = {}}});
  };
  if (replica_.is_back(fencing)) {
    end(false, "", fencing.target + " is back: it has joined the cluster anew");
    return;
  }
  if (!fencing.attempts.empty() && fencing.attempts.back().outcome == fencing::Outcome::running) {
    await_fence_step(fencing);
    return;
  }
  Result<fencing::Means> means = fencing::read_means(cib(), fencing.target, now_.local());
  if (!means) {
    end(false, "", means.error().context);
    return;
  }
  if (fencing.client != kCluster) {
    means->delay = Duration{0};  // an operator has decided who is to survive
  }
  const std::uint64_t random =
      fingerprint(fencing.id + "/" + std::to_string(fencing.attempts.size()));
  const fencing::Next next = fencing::next(fencing, *means, random >> 8U);
  if (const auto* attempt = std::get_if<fencing::Attempt>(&next)) {
    if (is_busy(*attempt, *means)) {
      return;  // until one of the device's actions has ended
    }
    fence_work_.undelivered[fencing.id] = *attempt;
    send(FenceStep{.id = fencing.id, .number = fencing.attempts.size(), .attempt = *attempt});
  } else if (const auto* done = std::get_if<fencing::Succeeded>(&next)) {
    if (fencing.action == "on") {
      mark_as_unfenced(fencing.target, means->unfenced_attributes);
    }
    end(true, done->delegate, "");
  } else if (const auto* failed = std::get_if<fencing::Failed>(&next)) {
    end(false, "", failed->reason);
  }
}

/// Many devices let in one client at a time.
bool Controller::State::is_busy(const fencing::Attempt& next, const fencing::Means& means) const {
  std::size_t running = 0;
  const auto count = [&](const fencing::Attempt& it) {
    running += it.outcome == fencing::Outcome::running && it.device == next.device &&
                       it.executor == next.executor
                   ? 1
                   : 0;
  };
  for (const auto& [target, fencing] : replica_.fencings()) {
    std::for_each(fencing.attempts.begin(), fencing.attempts.end(), count);
  }
  for (const auto& [id, sent] : fence_work_.undelivered) {
    if (sent) {
      count(*sent);
    }
  }
  const auto device = std::find_if(means.devices.begin(), means.devices.end(),
                                   [&](const fencing::Device& it) { return it.id == next.device; });
  return device != means.devices.end() && running >= fencing::action_limit(*device);
}

/// By these attributes the scheduler knows that it need not be done again.
void Controller::State::mark_as_unfenced(const std::string& node, const model::Values& marks) {
  for (const auto& [name, value] : marks) {
    send(NodeAttribute{.node = node, .name = name, .value = value});
  }
  const auto seconds = to_unix_seconds(now_.wall);
  send(NodeAttribute{.node = node, .name = "#node-unfenced", .value = std::to_string(seconds)});
}

/// A node may be in the ring and never answer.
void Controller::State::await_fence_step(const fencing::Fencing& fencing) {
  const std::size_t number = fencing.attempts.size() - 1;
  const fencing::Attempt& attempt = fencing.attempts.back();
  TimePoint& due = fence_work_.deadlines
                       .emplace(formatted("{}/{}", fencing.id, number),
                                now_.steady + attempt.delay + attempt.timeout + kStepGrace)
                       .first->second;
  if (due <= now_.steady) {
    due = now_.steady + kStepGrace;
    send(FenceStepEnded{.id = fencing.id,
                        .number = number,
                        .outcome = fencing::Outcome::lost,
                        .reason = attempt.executor + " did not answer"});
  }
  emit(ArmTimer{fence_deadline, due});
}

// The executor

/// A delay may have ended while it was not known whose state is the cluster's: then it waits.
void Controller::State::begin_due_fence_steps() {
  if (!is<InCluster>() || !synced()) {
    return;
  }
  std::erase_if(fence_work_.duties, [this](const FenceWork::Duty& duty) {
    const auto record = replica_.fencings().find(duty.target);
    const bool wanted = record != replica_.fencings().end() && record->second.id == duty.id &&
                        duty.number < record->second.attempts.size() &&
                        record->second.attempts[duty.number].outcome == fencing::Outcome::running &&
                        !replica_.is_back(record->second);
    if (!wanted && duty.call) {  // the target may be back, or somebody works on it
      emit(CancelAction{*duty.call});
    }
    return !wanted;
  });
  std::optional<TimePoint> next;
  for (FenceWork::Duty& duty : fence_work_.duties) {
    if (!duty.call && duty.due <= now_.steady) {
      begin_fence_step(duty);
    } else if (!duty.call) {
      next = std::min(next.value_or(duty.due), duty.due);
    }
  }
  if (next) {
    emit(ArmTimer{fence_delay, *next});
  }
}

/// The device's parameters are read here, where it runs: they are not in any message of a fencing.
void Controller::State::begin_fence_step(FenceWork::Duty& duty) {
  const fencing::Attempt& attempt = replica_.fencings().at(duty.target).attempts[duty.number];
  duty.call = fence_work_.next_call++;
  const Result<fencing::Means> means = fencing::read_means(cib(), duty.target, now_.local());
  if (means) {
    for (const fencing::Device& device : means->devices) {
      if (!fencing::uses(attempt, device)) {
        continue;
      }
      if (device.kind == fencing::DeviceKind::agent) {
        model::ActionRequest request =
            fencing::request_for(device, duty.target, attempt.action, attempt.timeout);
        request.call_id = *duty.call;
        if (attempt.action == "on" && replica_.fencings().at(duty.target).action != "on") {
          request.meta[fencing::kCompletesRebootMeta] = "true";
        }
        emit(RunAction{std::move(request)});
        return;
      }
      // A 0.2.0 coordinator may order a watchdog step without the delay.
      if (attempt.delay >= fencing::delay_of(device, duty.target, attempt.action, 0)) {
        send(FenceStepEnded{.id = duty.id,
                            .number = duty.number,
                            .outcome = fencing::Outcome::succeeded,
                            .reason = {}});
        return;
      }
    }
  }
  send(FenceStepEnded{.id = duty.id,
                      .number = duty.number,
                      .outcome = fencing::Outcome::failed,
                      .reason = "the device is not configured any more"});
}

void Controller::State::end_fence_step(const model::ActionOutcome& outcome) {
  const auto duty =
      std::find_if(fence_work_.duties.begin(), fence_work_.duties.end(),
                   [&](const FenceWork::Duty& it) { return it.call == outcome.call_id; });
  if (duty == fence_work_.duties.end()) {
    return;
  }
  FenceStepEnded ended{.id = duty->id,
                       .number = duty->number,
                       .outcome = fencing::Outcome::failed,
                       .reason = outcome.exit_reason.substr(0, kMaxReason)};
  if (outcome.status == model::OperationStatus::timed_out) {
    ended.outcome = fencing::Outcome::timed_out;
    ended.reason =
        ended.reason.empty() ? "no answer in time" : "no answer in time: " + ended.reason;
  } else if (outcome.status == model::OperationStatus::done && outcome.exit_code == 0) {
    ended.outcome = fencing::Outcome::succeeded;
  }
  fence_work_.duties.erase(duty);
  if (is<InCluster>()) {
    send(std::move(ended));
  }
}

// Ordered messages

void Controller::State::act(std::uint32_t, WallTime, const FenceAsked& message) {
  if (leadership_) {
    leadership_->undelivered.erase(message.id);
  }
  replica_.apply(message);
  const auto record = replica_.fencings().find(message.target);
  if (record->second.id != message.id) {
    replan();  // it joins one that is under way
  } else {
    note(LogLevel::warning, "a node is to be fenced",
         {{"node", message.target}, {"action", message.action}, {"for", message.client}});
  }
}

void Controller::State::act(std::uint32_t from, WallTime, const FenceStep& message) {
  if (from == self_.id) {
    fence_work_.undelivered.erase(message.id);
  }
  if (!replica_.apply(message)) {
    return;
  }
  const fencing::Attempt& attempt = message.attempt;
  const auto record =
      std::find_if(replica_.fencings().begin(), replica_.fencings().end(),
                   [&](const auto& entry) { return entry.second.id == message.id; });
  if (attempt.kind == fencing::DeviceKind::watchdog && record->first == self_.name &&
      record->second.session == session_) {
    note(LogLevel::error, "the cluster fences this node by its watchdog: this host is reset");
    emit(ResetHost{});
  }
  if (attempt.executor != self_.name) {
    return;
  }
  if (behind_) {
    send(FenceStepEnded{.id = message.id,
                        .number = message.number,
                        .outcome = fencing::Outcome::failed,
                        .reason = self_.name + " stood still"});
    return;
  }
  note(LogLevel::notice, "this node fences another",
       {{"node", record->first},
        {"device", attempt.device},
        {"action", attempt.action},
        {"delay_ms", std::to_string(attempt.delay.count())}});
  fence_work_.duties.push_back({.id = message.id,
                                .number = message.number,
                                .target = record->first,
                                .due = now_.steady + attempt.delay});
}

void Controller::State::act(std::uint32_t, WallTime, const FenceStepEnded& message) {
  replica_.apply(message);
}

void Controller::State::act(std::uint32_t from, WallTime sent, const FenceEnded& message) {
  const fencing::PastFencing& result = message.result;
  if (from == self_.id) {
    fence_work_.undelivered.erase(message.id);
  }
  const auto record = replica_.fencings().find(result.target);
  const std::string id = record == replica_.fencings().end() ? "" : record->second.id;
  const bool tried = !id.empty() && !record->second.attempts.empty();
  const bool needless = !result.succeeded && !id.empty() && replica_.is_back(record->second);
  if (result.succeeded && result.action != "on" && result.target == self_.name && !id.empty() &&
      message.id == id && record->second.session == session_) {
    react_to_own_fencing();
    return;
  }
  if (!replica_.apply(message, sent)) {
    if (message.id.empty()) {
      answer_fence_clients(result.target,
                           fail(Errc::conflict, result.target + " is a member of the cluster"));
    }
    return;
  }
  note(result.succeeded || needless ? LogLevel::notice : LogLevel::error,
       result.succeeded ? "a node is fenced"
       : needless       ? "a node need not be fenced any more"
                        : "a node could not be fenced",
       {{"node", result.target},
        {"action", result.action},
        {"by", result.delegate},
        {"reason", result.reason}});
  if (!needless) {
    emit(Happened{model::FencingEvent{.target = result.target,
                                      .action = result.action,
                                      .delegate = result.delegate,
                                      .client = result.client,
                                      .origin = result.origin,
                                      .succeeded = result.succeeded,
                                      .reason = result.reason}});
  }
  answer_fence_clients(result.target, result.succeeded
                                          ? std::nullopt
                                          : std::optional(fail(Errc::unavailable, result.reason)));
  const std::vector<fencing::PastFencing>& past = replica_.past_fencings();
  if (!result.succeeded && !needless &&
      (!tried || failures_of(past, result.target) >= attempts_allowed(cib()))) {
    fence_work_.given_up[result.target] = fencing_circumstances();
  }
  const bool wanted = wanted_action(id) != nullptr;
  finish(id, result.succeeded);
  if (!wanted || !result.succeeded) {
    replan();
  }
}

void Controller::State::act(std::uint32_t from, WallTime, const ForgetPast& message) {
  replica_.apply(message);
  fence_work_.given_up.clear();
  replan();
  if (from == self_.id) {
    emit(clients_.applied(message.request, {}));
  }
}

/// The device said that this node is off, and the others start what runs here.
void Controller::State::react_to_own_fencing() {
  const bool panics = cib::cluster_option(cib(), "fence-reaction") == "panic";
  note(LogLevel::error,
       "the cluster has fenced this node, and it still runs: the device does not switch off this "
       "host; check the device's configuration",
       {{"reaction", panics ? "this host is reset" : "what runs here is stopped"}});
  if (panics) {
    emit(ResetHost{});
  }
  begin_departure();
  go_solo();
}

// Clients

void Controller::State::answer_fence_clients(const std::string& target,
                                             const std::optional<Error>& error) {
  const auto waiting = fence_work_.clients.find(target);
  if (waiting == fence_work_.clients.end()) {
    return;
  }
  for (const std::uint64_t request : std::exchange(waiting->second, {})) {
    emit(error ? clients_.refused(request, *error) : clients_.applied(request, {}));
  }
  fence_work_.clients.erase(waiting);
}

std::optional<Error> Controller::State::cannot_fence(const std::string& target) const {
  if (!cib::lists_node(cib(), target)) {
    return fail(Errc::not_found, "there is no node " + target);
  }
  if (replica_.level() < 2) {
    return fail(Errc::unsupported,
                "some nodes run an earlier release, which cannot fence: upgrade them first");
  }
  return std::nullopt;
}

void Controller::State::request_fencing(const RequestFencing& event) {
  if (auto error = cannot_fence(event.target)) {
    emit(Reply{event.request, std::move(error), {}});
    return;
  }
  clients_.sent(event.request);
  fence_work_.clients[event.target].insert(event.request);
  send(FenceAsked{.id = formatted("{}/fence/{}", session_, ++fence_work_.asked),
                  .target = event.target,
                  .action = event.action,
                  .client = event.client,
                  .origin = self_.name});
}

void Controller::State::confirm_fencing(const ConfirmFencing& event) {
  std::optional<Error> error = cannot_fence(event.target);
  const bool is_there =
      std::any_of(view_.hosts.begin(), view_.hosts.end(),
                  [&](const model::Node& host) { return name_of(host.id) == event.target; });
  if (!error && is_there) {
    error = fail(Errc::conflict, event.target +
                                     " is there: its host is in the cluster's ring. A node is "
                                     "confirmed to be off only after it was switched off");
  }
  if (error) {
    emit(Reply{event.request, std::move(error), {}});
    return;
  }
  clients_.sent(event.request);
  fence_work_.clients[event.target].insert(event.request);
  send(FenceEnded{.id = {},
                  .result = {.target = event.target,
                             .action = "off",
                             .client = event.client,
                             .origin = self_.name,
                             .delegate = fencing::kHuman,
                             .succeeded = true,
                             .reason = {},
                             .ended = {}}});
}

void Controller::State::forget_fencings(const ForgetFencings& event) {
  if (replica_.level() < 2) {
    emit(Reply{event.request, std::nullopt, {}});  // there are none
    return;
  }
  clients_.sent(event.request);
  send(ForgetPast{event.request, event.target});
}

}  // namespace mainstay::controller
