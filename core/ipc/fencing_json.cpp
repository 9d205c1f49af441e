// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/fencing_json.h"

#include <array>
#include <utility>

namespace mainstay::ipc {
namespace {

using fencing::Outcome;

constexpr std::array<std::pair<Outcome, const char*>, 5> kOutcomes{
    {{Outcome::running, "running"},
     {Outcome::succeeded, "succeeded"},
     {Outcome::failed, "failed"},
     {Outcome::timed_out, "timed_out"},
     {Outcome::lost, "lost"}}};

Json attempt_to_json(const fencing::Attempt& attempt) {
  return {{"device", attempt.device},
          {"action", attempt.action},
          {"node", attempt.executor},
          {"delay_ms", attempt.delay.count()},
          {"timeout_ms", attempt.timeout.count()},
          {"outcome", kOutcomes.at(static_cast<std::size_t>(attempt.outcome)).second},
          {"reason", attempt.reason}};
}

fencing::Attempt attempt_from(const Json& json) {
  fencing::Attempt attempt{.device = text(json, "device"),
                           .action = text(json, "action"),
                           .executor = text(json, "node"),
                           .delay = milliseconds(json, "delay_ms"),
                           .timeout = milliseconds(json, "timeout_ms"),
                           .outcome = Outcome::lost,
                           .reason = text(json, "reason")};
  for (const auto& [outcome, name] : kOutcomes) {
    if (text(json, "outcome") == name) {
      attempt.outcome = outcome;
    }
  }
  return attempt;
}

}  // namespace

Json to_json(const fencing::Fencing& fencing) {
  Json attempts = Json::array();
  for (const fencing::Attempt& attempt : fencing.attempts) {
    attempts.push_back(attempt_to_json(attempt));
  }
  return {{"target", fencing.target},
          {"action", fencing.action},
          {"client", fencing.client},
          {"origin", fencing.origin},
          {"attempts", std::move(attempts)}};
}

fencing::Fencing fencing_from(const Json& json) {
  fencing::Fencing fencing{.id = {},
                           .target = text(json, "target"),
                           .session = {},
                           .action = text(json, "action"),
                           .client = text(json, "client"),
                           .origin = text(json, "origin"),
                           .attempts = {}};
  for (const Json& attempt : list(json, "attempts")) {
    fencing.attempts.push_back(attempt_from(attempt));
  }
  return fencing;
}

Json to_json(const fencing::PastFencing& past) {
  return {{"target", past.target},     {"action", past.action},
          {"client", past.client},     {"origin", past.origin},
          {"delegate", past.delegate}, {"succeeded", past.succeeded},
          {"reason", past.reason},     {"ended_ms", past.ended.time_since_epoch().count()}};
}

fencing::PastFencing past_fencing_from(const Json& json) {
  return {.target = text(json, "target"),
          .action = text(json, "action"),
          .client = text(json, "client"),
          .origin = text(json, "origin"),
          .delegate = text(json, "delegate"),
          .succeeded = flag(json, "succeeded"),
          .reason = text(json, "reason"),
          .ended = WallTime{milliseconds(json, "ended_ms")}};
}

}  // namespace mainstay::ipc
