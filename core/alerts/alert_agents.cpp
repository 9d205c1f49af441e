// SPDX-License-Identifier: Apache-2.0
#include "core/alerts/alert_agents.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"

namespace mainstay::alerts {
namespace {

constexpr int kTimedOut = 124;  ///< coreutils' timeout
/// Then that program has hung as well: it kills the agent 5 s after the timeout.
constexpr Duration kGrace{7'000};

void log_problem(const Call& call, const std::string& reason) {
  log(LogLevel::warning, "alert_failed", "alert agent failed",
      {{"alert", call.alert}, {"path", call.path}, {"reason", reason}});
}

}  // namespace

void AlertAgents::call(Call call) {
  if (waiting_.size() >= kMaxWaiting) {
    waiting_.pop_front();
    if (dropped_++ == 0) {
      log(LogLevel::error, "alerts_dropped",
          "the alert queue is full because alert agents are too slow; dropping the oldest alerts",
          {{"path", call.path}});
    }
  }
  waiting_.push_back(std::move(call));
  start_waiting();
}

void AlertAgents::drain(std::function<void()> done) {
  if (running_.empty()) {
    done();
    return;
  }
  Duration longest = std::ranges::max_element(running_, {}, &Running::timeout)->timeout;
  for (const Call& call : waiting_) {
    longest = std::max(longest, call.timeout);
  }
  log(LogLevel::notice, "alerts_awaited", "waiting for alert agents before exiting",
      {{"calls", std::to_string(running_.size() + waiting_.size())}});
  drained_ = std::move(done);
  drain_deadline_.after(longest + kGrace, [this] { end_drain(); });
}

void AlertAgents::end_drain() {
  drain_deadline_.cancel();
  for (const Call& call : std::exchange(waiting_, {})) {
    log_problem(call, "mainstayd exited before the agent could run");
  }
  std::exchange(drained_, nullptr)();
}

void AlertAgents::start_waiting() {
  while (running_.size() < kMaxRunning && !waiting_.empty()) {
    start(waiting_.front());
    waiting_.pop_front();
  }
}

void AlertAgents::start(const Call& call) {
  std::string variables;
  for (const auto& [name, value] : call.environment) {
    variables += name;
    variables += '=';
    variables += value;
    variables += '\0';
  }
  const auto process =
      running_.insert(running_.end(), Running{call.timeout, processes_.make_runner()});
  process->runner->run({.arguments = {starter_, std::to_string(call.timeout.count()), call.path},
                        .own_group = true,
                        .input = std::move(variables),
                        .output = Stream::inherited,
                        .errors = Stream::inherited,
                        .timeout = call.timeout + kGrace},
                       [this, process, call](const Result<ProcessResult>& result) {
                         if (!result) {
                           log_problem(call, result.error().context);
                         } else if (result->timed_out || result->exit_status == kTimedOut) {
                           log_problem(call,
                                       formatted("timed out after {} ms", call.timeout.count()));
                         } else if (result->exit_status != 0) {
                           log_problem(call, result->ending());
                         }
                         running_.erase(process);
                         start_waiting();
                         if (drained_ && running_.empty()) {
                           end_drain();
                         }
                       });
}

}  // namespace mainstay::alerts
