// SPDX-License-Identifier: Apache-2.0
#include "core/controller/handlers/fencing_handler.h"

#include <utility>

#include "core/cib/query.h"
#include "core/fencing/choice.h"
#include "core/fencing/fencing_config.h"

namespace mainstay::controller {

void FencingHandler::apply(const FenceRequested& message) {
  parts_.dc.delivered(message.id);
  parts_.replica.apply(message);
  const auto record = node_.fencings().running().find(message.target);
  if (record->second.id != message.id) {
    parts_.dc.replan();  // it joins one that is under way
  } else {
    node_.note(LogLevel::warning, "fencing_requested", "requesting a fencing operation",
               {{"node", message.target}, {"action", message.action}, {"for", message.client}});
    parts_.history.add(
        model::observed::FencingRequested{message.target, message.action, message.client});
  }
}

void FencingHandler::apply(std::uint32_t from, const FenceStep& message) {
  if (from == node_.self().id) {
    parts_.fencer.delivered(message.id);
  }
  if (!parts_.replica.apply(message)) {
    return;
  }
  const fencing::Attempt& attempt = message.attempt;
  const fencing::Fencing& record = *node_.fencings().by_id(message.id);
  if (attempt.kind == fencing::DeviceKind::watchdog && record.target == node_.self().name &&
      record.session == node_.session()) {
    node_.note(LogLevel::error, "watchdog_reset",
               "the cluster is fencing this node by watchdog; resetting this node");
    node_.emit(ResetHost{});
  }
  if (attempt.action == "off" || attempt.action == "reboot") {
    const bool waits = attempt.kind == fencing::DeviceKind::agent;
    parts_.history.add(
        model::observed::PowerOffAttempt{record.target, waits ? attempt.delay : Duration{0}});
  }
  if (attempt.executor != node_.self().name) {
    return;
  }
  if (node_.place().is_behind()) {
    node_.send(FenceStepEnded{.id = message.id,
                              .number = message.number,
                              .outcome = fencing::Outcome::failed,
                              .reason = node_.self().name + " was stalled"});
    return;
  }
  parts_.fencer.accept_step(message, record.target);
}

void FencingHandler::apply(std::uint32_t from, WallTime sent, const FenceEnded& message) {
  const fencing::PastFencing& result = message.result;
  if (from == node_.self().id) {
    parts_.fencer.delivered(message.id);
  }
  const auto record = node_.fencings().running().find(result.target);
  const std::string id = record == node_.fencings().running().end() ? "" : record->second.id;
  const bool tried = !id.empty() && !record->second.attempts.empty();
  const bool found_device = !id.empty() && fencing::reached_device(record->second);
  const bool needless =
      !result.succeeded && !id.empty() && node_.fencings().is_back(record->second);
  if (result.succeeded && result.action != "on" && result.target == node_.self().name &&
      !id.empty() && message.id == id && record->second.session == node_.session()) {
    parts_.requests.answer(result.target, std::nullopt);
    parts_.departure.react_to_own_fencing();
    return;
  }
  if (!parts_.replica.apply(message, sent)) {
    if (message.id.empty()) {
      parts_.requests.answer(
          result.target,
          fail(Errc::conflict,
               "cannot confirm that " + result.target +
                   " is powered off: it is a member of the cluster. Check the node name"));
    }
    return;
  }
  node_.note(result.succeeded || needless ? LogLevel::notice : LogLevel::error, "fencing_ended",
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
    node_.emit(PublishEvent{event});
    parts_.history.add(event);
  }
  const std::error_code code = found_device || needless
                                   ? make_error_code(Errc::unavailable)
                                   : std::make_error_code(std::errc::no_such_device);
  parts_.requests.answer(
      result.target, result.succeeded ? std::nullopt : std::optional(Error{code, result.reason}));
  // An operator's request that no device can serve must not pause the cluster's own.
  if (!result.succeeded && !needless &&
      (cib::lists_node(node_.cib(), result.target) || node_.remotes().is_remote(result.target)) &&
      (tried || parts_.dc.awaits(id))) {
    parts_.fencer.failed(result, tried);
  }
  const bool wanted = parts_.dc.awaits(id);
  parts_.dc.finish(id, result.succeeded);
  if (!wanted || !result.succeeded) {
    parts_.dc.replan();
  }
}

void FencingHandler::apply(std::uint32_t from, WallTime sent, const PowerOnEnded& message) {
  if (from == node_.self().id) {
    parts_.fencer.delivered(message.id);
  }
  if (parts_.replica.apply(message, sent) && !message.failure.empty()) {
    node_.note(LogLevel::error, "power_on_failed", "cannot power on a node after fencing it",
               {{"node", node_.fencings().past().back().target}, {"reason", message.failure}});
  }
}

void FencingHandler::apply(std::uint32_t from, const ForgetPast& message) {
  parts_.replica.apply(message);
  parts_.fencer.end_pauses();
  parts_.dc.replan();
  if (from == node_.self().id) {
    parts_.clients.done(message.request);
  }
}

/// Probes follow unfencing, so only this node can report in time that its resources still run.
void FencingHandler::report_return(bool runs_resources) {
  if (!node_.nodes().fenced().contains(node_.self().name)) {
    return;
  }
  bool survived = false;
  if (runs_resources) {
    const Result<fencing::FencingConfig> config =
        fencing::read_fencing_config(node_.cib(), node_.self().name, node_.now().local());
    survived = config && !config->unfenced_attributes.empty();
  }
  node_.send(Returned{survived});
}

void FencingHandler::apply(std::uint32_t from, const Returned& message) {
  if (from == node_.self().id && message.survived &&
      node_.nodes().fenced().contains(node_.self().name)) {
    parts_.departure.react_to_own_fencing();
  } else if (parts_.replica.apply_return(from, message)) {
    parts_.dc.replan();
  }
}

}  // namespace mainstay::controller
