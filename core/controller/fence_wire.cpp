// SPDX-License-Identifier: Apache-2.0
// See fence_wire.h. What agents say travels as bytes: it need not be UTF-8.
#include "core/controller/fence_wire.h"

#include "core/fencing/device.h"

namespace mainstay::controller {
namespace {

fencing::Outcome read_outcome(const Json& json) {
  const int outcome = json.get<int>();
  if (outcome < 0 || outcome > static_cast<int>(fencing::Outcome::lost)) {
    throw WireError("unknown outcome of a fencing operation");
  }
  return static_cast<fencing::Outcome>(outcome);
}

/// 0.2.0 treats the name "watchdog" as the built-in device and reports success without an agent. A
/// resource with that id therefore travels under this name, which 0.2.0 fails to find.
constexpr const char* kResourceNamedWatchdog = "resource watchdog";

Json attempt_to_json(const fencing::Attempt& attempt) {
  const bool ambiguous =
      attempt.kind == fencing::DeviceKind::agent && attempt.device == fencing::kWatchdog;
  return {{"device", ambiguous ? kResourceNamedWatchdog : attempt.device},
          {"action", attempt.action},
          {"executor", attempt.executor},
          {"delay", attempt.delay.count()},
          {"timeout", attempt.timeout.count()},
          {"outcome", static_cast<int>(attempt.outcome)},
          {"reason", bytes_to_json(attempt.reason)},
          {"declined", attempt.declined}};
}

fencing::Attempt read_attempt(const Json& json) {
  const auto device = json.at("device").get<std::string>();
  return {.device = device == kResourceNamedWatchdog ? fencing::kWatchdog : device,
          .action = json.at("action").get<std::string>(),
          .executor = json.at("executor").get<std::string>(),
          .delay = Duration{json.at("delay").get<std::int64_t>()},
          .timeout = Duration{json.at("timeout").get<std::int64_t>()},
          .outcome = read_outcome(json.at("outcome")),
          .reason = read_bytes(json.at("reason")),
          .kind = device == fencing::kWatchdog ? fencing::DeviceKind::watchdog
                                               : fencing::DeviceKind::agent,
          .declined = json.value("declined", false)};
}

Json timing_to_json(const fencing::Timing& timing) {
  return {{"timeout", timing.timeout.value_or(Duration{0}).count()},
          {"delay", timing.delay.count()},
          {"skips_device_delays", timing.skips_device_delays}};
}

/// 0.2.0 sends none.
fencing::Timing read_timing(const Json& owner) {
  if (!owner.contains("timing")) {
    return {};
  }
  const Json& json = owner.at("timing");
  const Duration timeout{json.at("timeout").get<std::int64_t>()};
  return {.timeout = timeout > Duration{0} ? std::optional(timeout) : std::nullopt,
          .delay = Duration{json.at("delay").get<std::int64_t>()},
          .skips_device_delays = json.at("skips_device_delays").get<bool>()};
}

}  // namespace

Json to_json(const fencing::Fencing& fencing) {
  Json attempts = Json::array();
  for (const fencing::Attempt& attempt : fencing.attempts) {
    attempts.push_back(attempt_to_json(attempt));
  }
  return {{"id", fencing.id},           {"target", fencing.target},
          {"session", fencing.session}, {"action", fencing.action},
          {"client", fencing.client},   {"origin", fencing.origin},
          {"attempts", attempts},       {"timing", timing_to_json(fencing.timing)}};
}

fencing::Fencing read_fencing(const Json& json) {
  fencing::Fencing fencing{.id = json.at("id").get<std::string>(),
                           .target = json.at("target").get<std::string>(),
                           .session = json.at("session").get<std::string>(),
                           .action = json.at("action").get<std::string>(),
                           .client = json.at("client").get<std::string>(),
                           .origin = json.at("origin").get<std::string>(),
                           .attempts = {},
                           .timing = read_timing(json)};
  for (const Json& attempt : json.at("attempts")) {
    fencing.attempts.push_back(read_attempt(attempt));
  }
  return fencing;
}

Json to_json(const fencing::PastFencing& past) {
  return {{"target", past.target},
          {"action", past.action},
          {"client", past.client},
          {"origin", past.origin},
          {"delegate", past.delegate},
          {"succeeded", past.succeeded},
          {"reason", bytes_to_json(past.reason)},
          {"ended", past.ended.time_since_epoch().count()}};
}

fencing::PastFencing read_past_fencing(const Json& json) {
  return {.target = json.at("target").get<std::string>(),
          .action = json.at("action").get<std::string>(),
          .client = json.at("client").get<std::string>(),
          .origin = json.at("origin").get<std::string>(),
          .delegate = json.at("delegate").get<std::string>(),
          .succeeded = json.at("succeeded").get<bool>(),
          .reason = read_bytes(json.at("reason")),
          .ended = WallTime{Duration{json.at("ended").get<std::int64_t>()}}};
}

Json to_json(const FenceAsked& requested) {
  return {{"id", requested.id},         {"target", requested.target},
          {"action", requested.action}, {"client", requested.client},
          {"origin", requested.origin}, {"timing", timing_to_json(requested.timing)}};
}

FenceAsked read_fence_asked(const Json& json) {
  return {.id = json.at("id").get<std::string>(),
          .target = json.at("target").get<std::string>(),
          .action = json.at("action").get<std::string>(),
          .client = json.at("client").get<std::string>(),
          .origin = json.at("origin").get<std::string>(),
          .timing = read_timing(json)};
}

Json to_json(const FenceStep& step) {
  return {{"id", step.id}, {"number", step.number}, {"attempt", attempt_to_json(step.attempt)}};
}

FenceStep read_fence_step(const Json& json) {
  return {.id = json.at("id").get<std::string>(),
          .number = json.at("number").get<std::uint64_t>(),
          .attempt = read_attempt(json.at("attempt"))};
}

Json to_json(const FenceStepEnded& ended) {
  return {{"id", ended.id},
          {"number", ended.number},
          {"outcome", static_cast<int>(ended.outcome)},
          {"reason", bytes_to_json(ended.reason)},
          {"declined", ended.declined}};
}

FenceStepEnded read_fence_step_ended(const Json& json) {
  return {.id = json.at("id").get<std::string>(),
          .number = json.at("number").get<std::uint64_t>(),
          .outcome = read_outcome(json.at("outcome")),
          .reason = read_bytes(json.at("reason")),
          .declined = json.value("declined", false)};
}

Json to_json(const FenceEnded& ended) {
  return {{"id", ended.id}, {"result", to_json(ended.result)}};
}

FenceEnded read_fence_ended(const Json& json) {
  return {.id = json.at("id").get<std::string>(), .result = read_past_fencing(json.at("result"))};
}

Json to_json(const PowerOnEnded& ended) {
  return {{"id", ended.id}, {"failure", bytes_to_json(ended.failure)}};
}

PowerOnEnded read_power_on_ended(const Json& json) {
  return {.id = json.at("id").get<std::string>(), .failure = read_bytes(json.at("failure"))};
}

}  // namespace mainstay::controller
