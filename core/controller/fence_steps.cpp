// SPDX-License-Identifier: Apache-2.0
// Ordered messages about fencing, and the requests of clients. FencingCoordinator does the work.
#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"
#include "core/fencing/choice.h"
#include "core/fencing/fencing_config.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxOperations = 1'000;
constexpr std::size_t kMaxHostName = 255;

/// The name goes into a line of the agent's input.
bool is_host_name(const std::string& name) {
  return !name.empty() && name.size() <= kMaxHostName &&
         std::ranges::all_of(name, [](char c) { return c > ' ' && c < '\x7f'; });
}

}  // namespace

// Ordered messages

void Controller::State::act(std::uint32_t, WallTime, const FenceAsked& message) {
  dc_.delivered(message.id);
  replica_.apply(message);
  const auto record = replica_.fencings().find(message.target);
  if (record->second.id != message.id) {
    dc_.replan();  // it joins one that is under way
  } else {
    note(LogLevel::warning, "fencing_requested", "requesting a fencing operation",
         {{"node", message.target}, {"action", message.action}, {"for", message.client}});
    add_to_history(
        model::observed::FencingRequested{message.target, message.action, message.client});
  }
}

void Controller::State::act(std::uint32_t from, WallTime, const FenceStep& message) {
  if (from == self_.id) {
    fencer_.delivered(message.id);
  }
  if (!replica_.apply(message)) {
    return;
  }
  const fencing::Attempt& attempt = message.attempt;
  const fencing::Fencing& record = *replica_.fencing_by_id(message.id);
  if (attempt.kind == fencing::DeviceKind::watchdog && record.target == self_.name &&
      record.session == session_) {
    note(LogLevel::error, "watchdog_reset",
         "the cluster is fencing this node by watchdog; resetting this node");
    emit(ResetHost{});
  }
  if (attempt.action == "off" || attempt.action == "reboot") {
    const bool waits = attempt.kind == fencing::DeviceKind::agent;
    add_to_history(
        model::observed::PowerOffAttempt{record.target, waits ? attempt.delay : Duration{0}});
  }
  if (attempt.executor != self_.name) {
    return;
  }
  if (behind_) {
    send(FenceStepEnded{.id = message.id,
                        .number = message.number,
                        .outcome = fencing::Outcome::failed,
                        .reason = self_.name + " was stalled"});
    return;
  }
  fencer_.accept_step(message, record.target);
}

void Controller::State::act(std::uint32_t, WallTime, const FenceStepEnded& message) {
  replica_.apply(message);
}

void Controller::State::act(std::uint32_t from, WallTime sent, const FenceEnded& message) {
  const fencing::PastFencing& result = message.result;
  if (from == self_.id) {
    fencer_.delivered(message.id);
  }
  const auto record = replica_.fencings().find(result.target);
  const std::string id = record == replica_.fencings().end() ? "" : record->second.id;
  const bool tried = !id.empty() && !record->second.attempts.empty();
  const bool found_device = !id.empty() && fencing::reached_device(record->second);
  const bool needless = !result.succeeded && !id.empty() && replica_.is_back(record->second);
  if (result.succeeded && result.action != "on" && result.target == self_.name && !id.empty() &&
      message.id == id && record->second.session == session_) {
    answer_fence_clients(result.target, std::nullopt);
    react_to_own_fencing();
    return;
  }
  if (!replica_.apply(message, sent)) {
    if (message.id.empty()) {
      answer_fence_clients(
          result.target,
          fail(Errc::conflict,
               "cannot confirm that " + result.target +
                   " is powered off: it is a member of the cluster. Check the node name"));
    }
    return;
  }
  note(result.succeeded || needless ? LogLevel::notice : LogLevel::error, "fencing_ended",
       result.succeeded ? "fencing operation succeeded"
       : needless       ? "fencing operation is no longer needed"
                        : "fencing operation failed",
       {{"node", result.target},
        {"action", result.action},
        {"by", result.delegate},
        {"reason", result.reason}});
  if (!needless) {
    const model::FencingEvent event{.target = result.target,
                                    .action = result.action,
                                    .delegate = result.delegate,
                                    .client = result.client,
                                    .origin = result.origin,
                                    .succeeded = result.succeeded,
                                    .reason = result.reason};
    emit(Happened{event});
    add_to_history(event);
  }
  const std::error_code code = found_device || needless
                                   ? make_error_code(Errc::unavailable)
                                   : std::make_error_code(std::errc::no_such_device);
  answer_fence_clients(result.target,
                       result.succeeded ? std::nullopt : std::optional(Error{code, result.reason}));
  // An operator's request that no device can serve must not pause the cluster's own.
  if (!result.succeeded && !needless &&
      (cib::lists_node(cib(), result.target) || replica_.is_remote(result.target)) &&
      (tried || dc_.wanted_action(id) != nullptr)) {
    fencer_.failed(result.target, tried);
  }
  const bool wanted = dc_.wanted_action(id) != nullptr;
  dc_.finish(id, result.succeeded);
  if (!wanted || !result.succeeded) {
    dc_.replan();
  }
}

void Controller::State::act(std::uint32_t from, WallTime sent, const PowerOnEnded& message) {
  if (from == self_.id) {
    fencer_.delivered(message.id);
  }
  if (replica_.apply(message, sent) && !message.failure.empty()) {
    note(LogLevel::error, "power_on_failed", "cannot power on a node after fencing it",
         {{"node", replica_.past_fencings().back().target}, {"reason", message.failure}});
  }
}

void Controller::State::act(std::uint32_t from, WallTime, const ForgetPast& message) {
  replica_.apply(message);
  fencer_.end_pauses();
  dc_.replan();
  if (from == self_.id) {
    emit(clients_.done(message.request));
  }
}

/// Probes follow unfencing, so only this node can tell in time that its resources still run.
void Controller::State::report_return(bool runs_resources) {
  if (!replica_.fenced().contains(self_.name)) {
    return;
  }
  bool survived = false;
  if (runs_resources) {
    const Result<fencing::FencingConfig> config =
        fencing::read_fencing_config(cib(), self_.name, now_.local());
    survived = config && !config->unfenced_attributes.empty();
  }
  send(Returned{survived});
}

void Controller::State::act(std::uint32_t from, WallTime, const Returned& message) {
  if (from == self_.id && message.survived && replica_.fenced().contains(self_.name)) {
    react_to_own_fencing();
  } else if (replica_.apply_return(from, message)) {
    dc_.replan();
  }
}

/// The cluster has fenced this node, and the others start what runs here.
void Controller::State::react_to_own_fencing() {
  const bool panics = cib::cluster_option(cib(), "fence-reaction") == "panic";
  note(LogLevel::error, "self_fenced",
       "this node was fenced but is still running. Reboot it. If the fence device should have "
       "powered it off, check the device's configuration",
       {{"reaction", panics ? "resetting this node" : "stopping local resources"}});
  if (panics) {
    emit(ResetHost{});
  }
  begin_departure();
  go_solo();
  std::get<Solo>(phase_).fenced = true;
}

// Clients

void Controller::State::answer_fence_clients(const std::string& target,
                                             const std::optional<Error>& error) {
  const auto waiting = fence_clients_.find(target);
  if (waiting == fence_clients_.end()) {
    return;
  }
  for (const std::uint64_t request : std::exchange(waiting->second, {})) {
    emit(error ? clients_.refused(request, *error) : clients_.done(request));
  }
  fence_clients_.erase(waiting);
}

std::optional<Error> Controller::State::cannot_fence(const std::string& target) const {
  if (!cib::lists_node(cib(), target) && !replica_.is_remote(target)) {
    return fail(Errc::not_found, "the cluster has no node named " + target);
  }
  if (!replica_.supports(Feature::fencing)) {
    return fail(
        Errc::unsupported,
        "some nodes run an earlier release that does not support fencing. Upgrade them first");
  }
  return std::nullopt;
}

std::optional<Error> Controller::State::refusal_of(const RequestFencing& event) const {
  const bool is_other_host = event.allows_any_host && is_host_name(event.target) &&
                             replica_.supports(Feature::operator_fencing);
  if (auto error = is_other_host ? std::nullopt : cannot_fence(event.target)) {
    return error;
  }
  const auto running = replica_.fencings().find(event.target);
  if (running != replica_.fencings().end() && event.action == "on" &&
      running->second.action != "on") {
    return fail(
        Errc::conflict,
        event.target + " is being fenced. Try again when the fencing operation has completed");
  }
  if (replica_.fencings().size() >= kMaxOperations) {
    return fail(Errc::limit_exceeded,
                "too many fencing operations are in progress. Check 'mainstay stonith history' and "
                "try again when some have completed");
  }
  return std::nullopt;
}

void Controller::State::request_fencing(RequestFencing event) {
  event.target = fencing::listed_name(cib(), event.target);
  for (const auto& [name, definition] : replica_.remote_definitions()) {
    if (fencing::is_same_node(name, event.target) && cannot_fence(event.target)) {
      event.target = name;
    }
  }
  if (!permitted(event.request, cib::may_fence(cib(), event.target, event.user))) {
    return;
  }
  if (auto error = refusal_of(event)) {
    emit(Reply{event.request, std::move(error), {}});
    return;
  }
  clients_.sent(event.request);
  fence_clients_[event.target].insert(event.request);
  send(FenceAsked{
      .id = formatted("{}/fence/{}", session_, ++fence_requests_),
      .target = event.target,
      .action = event.action,
      .client = event.client,
      .origin = self_.name,
      .timing = replica_.supports(Feature::operator_fencing) ? event.timing : fencing::Timing{}});
}

void Controller::State::confirm_fencing(const ConfirmFencing& event) {
  std::optional<Error> error = cannot_fence(event.target);
  const bool is_there =
      std::any_of(view_.hosts.begin(), view_.hosts.end(),
                  [&](const model::Node& host) { return name_of(host.id) == event.target; });
  if (!error && is_there) {
    error = fail(Errc::conflict, event.target +
                                     " is still a corosync member, so it cannot be confirmed as "
                                     "fenced. Power off the node first");
  }
  if (error) {
    emit(Reply{event.request, std::move(error), {}});
    return;
  }
  clients_.sent(event.request);
  fence_clients_[event.target].insert(event.request);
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
  if (!replica_.supports(Feature::fencing)) {
    emit(Reply{event.request, std::nullopt, {}});  // there are none
    return;
  }
  clients_.sent(event.request);
  send(ForgetPast{event.request, event.target});
}

}  // namespace mainstay::controller
