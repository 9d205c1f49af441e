// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/health_checks.h"

#include <algorithm>
#include <thread>
#include <utility>

#include "core/base/format.h"
#include "core/http/client.h"
#include "core/model/health_check.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor::host {
namespace {

using http::Deadline;

constexpr Duration kRetryPause{50};

Status check_http(http::Connection& connection, const model::HealthCheck& check,
                  Deadline deadline) {
  const Status sent = http::send(connection, {.host = check.host, .path = check.path}, deadline);
  const Result<unsigned> status = sent ? http::receive_status(connection, deadline) : sent.error();
  if (!status) {
    return status.error();
  }
  return *status >= 200 && *status < 400
             ? Status(Done{})
             : fail(Errc::unavailable, formatted("HTTP status {}", *status));
}

Status check_once(const model::HealthCheck& check, Deadline deadline) {
  auto connection = http::Connection::open({check.address, std::to_string(check.port)}, deadline);
  const Status passed = !connection          ? within("cannot connect", connection.error())
                        : check.path.empty() ? Status(Done{})
                                             : check_http(*connection, check, deadline);
  return !passed && passed.error().code == Errc::timed_out
             ? fail(Errc::timed_out, "no response within the timeout")
             : passed;
}

}  // namespace

executor::EndedFrame HealthCheckRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  const auto url = frame.meta.find(model::kHealthCheckMeta);
  const bool is_start = frame.action == "start";
  const bool is_monitor = frame.action == "monitor" && frame.interval > Duration{0};
  if (url == frame.meta.end() || url->second.empty() || frame.standard == "stonith" ||
      (!is_start && !is_monitor)) {
    return runner_.run(std::move(frame), link);
  }
  const auto check = model::parse_health_check(url->second);
  if (!check && is_start) {
    executor::EndedFrame refusal;
    refusal.id = frame.id;
    refusal.exit_code = model::kOcfErrConfigured;
    refusal.reason =
        formatted("{} is invalid. Use {}", model::kHealthCheckMeta, model::kHealthCheckSyntax);
    return refusal;
  }
  // The answer must precede the timeout, at which mainstayd terminates the whole agent host.
  const Deadline deadline = std::chrono::steady_clock::now() + frame.timeout -
                            std::min(frame.timeout / 10, Duration{500});
  executor::EndedFrame answer = runner_.run(std::move(frame), link);
  const bool is_promoted = answer.exit_code == model::kOcfRunningPromoted;
  if (!check || answer.ending != executor::Ending::done ||
      (answer.exit_code != model::kOcfOk && !is_promoted)) {
    return answer;
  }
  Status passed = check_once(*check, deadline);
  while (!passed && is_start && std::chrono::steady_clock::now() + 2 * kRetryPause < deadline) {
    std::this_thread::sleep_for(kRetryPause);
    passed = check_once(*check, deadline);
  }
  if (!passed) {
    answer.exit_code = is_promoted ? model::kOcfFailedPromoted : model::kOcfErrGeneric;
    answer.reason =
        formatted("the health check of {} failed: {}", check->host, passed.error().context);
  }
  return answer;
}

}  // namespace mainstay::executor::host
