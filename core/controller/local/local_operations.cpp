// SPDX-License-Identifier: Apache-2.0
// See local_operations.h. Equal intervals are spread: the second run comes after a part of the
// interval that the operation's name decides, and the phase is kept from then on. Runs are put off
// to the next beat, so that many monitors share one wake-up.
#include "core/controller/local/local_operations.h"

#include <algorithm>

#include "core/base/number.h"
#include "core/cib/history.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

constexpr Duration kShortestInterval{10};
constexpr Duration kMaxDelay = std::chrono::days{366};

Duration first_gap(const PackedAction& action, Duration interval) {
  const std::string name = std::string(action.resource()).append("_").append(action.task());
  const auto share = static_cast<std::int64_t>(fingerprint(name) % 1000);
  return std::max(kShortestInterval, interval * (share + 1) / 1000);
}

/// At most a two-hundredth of the interval later, and at most 50 ms.
TimePoint at_next_beat(TimePoint due, Duration interval) {
  const Duration beat = std::clamp(interval / 200, Duration{1}, Duration{50});
  const Duration since = due.time_since_epoch();
  return TimePoint((since + beat - Duration{1}) / beat * beat);
}

bool wants_shell(const DispatchedAction& action) {
  for (const char* name : {"agent-implementation", "agent_implementation"}) {
    const auto found = action.meta.find(name);
    if (found != action.meta.end()) {
      return found->second == "shell";
    }
  }
  return false;
}

constexpr int kMaxTolerance = 1'000;

/// 1 if the value is missing or invalid.
int tolerance_of(const DispatchedAction& action) {
  const auto found = action.meta.find("monitor-tolerance");
  const int value = found == action.meta.end() ? 1 : leading_number<int>(found->second).value_or(1);
  return std::clamp(value, 1, kMaxTolerance);
}

OperationResult result_of(DispatchedAction action, const model::ActionOutcome& outcome) {
  return {.action = std::move(action),
          .call_id = static_cast<std::int64_t>(outcome.call_id),
          .rc = outcome.exit_code,
          .status = outcome.status,
          .exit_reason = outcome.exit_reason,
          .took = outcome.took,
          .queued = outcome.queued,
          .watched = outcome.watched,
          .kinds = outcome.kinds ? std::optional(*outcome.kinds) : std::nullopt,
          .failure_kind = outcome.failure_kind};
}

}  // namespace

Duration start_delay(const DispatchedAction& action) {
  const auto found = action.meta.find("start-delay");
  const auto value =
      found == action.meta.end() ? 0 : leading_number<Duration::rep>(found->second).value_or(0);
  return std::clamp(Duration{value}, Duration{0}, kMaxDelay);
}

DispatchedAction probe_of_started(std::string resource, std::string node, std::string key) {
  constexpr Duration kTimeout{20'000};  // Pacemaker's default
  DispatchedAction probe;
  probe.key = std::move(key);
  probe.node = std::move(node);
  probe.resource = std::move(resource);
  probe.task = Task::monitor;
  probe.timeout = kTimeout;
  return probe;
}

Effect LocalOperations::run(DispatchedAction action, Running running) {
  const std::uint64_t call = next_call_++;
  running_.emplace(call, std::move(running));
  const bool force_shell = wants_shell(action);
  return RunAction{{.call_id = call,
                    .resource = std::move(action.resource),
                    .agent = std::move(action.agent),
                    .action = action.task.name(),
                    .parameters = std::move(action.parameters),
                    .own_parameters = std::move(action.own_parameters),
                    .meta = std::move(action.meta),
                    .timeout = action.timeout,
                    .interval = action.interval,
                    .force_shell = force_shell}};
}

Effect LocalOperations::run_awaited(const DispatchedAction& action, std::uint64_t timer) {
  ++awaited_;
  return run(action, {.awaited = std::make_unique<const DispatchedAction>(action), .timer = timer});
}

Effect LocalOperations::repeat(Recurring& entry) {
  entry.running = next_call_;
  return run(entry.action.unpacked(), {.timer = entry.timer});
}

void LocalOperations::end(TimerByKey::iterator entry, std::vector<Effect>& effects) {
  const auto ended = recurring_.extract(entry->second);
  timers_.erase(entry);
  effects.emplace_back(CancelTimer{ended.key()});
  if (ended.mapped().running != 0) {
    effects.emplace_back(CancelAction{ended.mapped().running});
  }
}

std::vector<Effect> LocalOperations::order(DispatchedAction action, TimePoint now) {
  std::vector<Effect> effects;
  refusal_ = early_failures_.refusal(action, now);
  if (refusal_) {
    return effects;
  }
  announced_stops_.begin(action, now);
  if (changes_state(action.task)) {
    auto entry = timers_.lower_bound(Key{action.resource, "", Duration{0}});
    while (entry != timers_.end() && entry->first.resource == action.resource) {
      end(entry++, effects);
    }
    end_watch_unless_monitored(action.resource, effects);
  }
  const Duration delay = start_delay(action);
  if (action.interval == Duration{0}) {
    if (delay > Duration{0}) {
      delayed_[next_timer_] = action;
      effects.emplace_back(ArmTimer{next_timer_++, now + delay});
    } else {
      effects.push_back(run_awaited(action));
    }
    return effects;
  }
  if (const auto old = timers_.find({action.resource, action.task.name(), action.interval});
      old != timers_.end()) {
    end(old, effects);
  }
  const std::uint64_t timer = next_timer_++;
  Recurring& entry =
      recurring_.emplace(timer, Recurring{.action = PackedAction(action), .timer = timer})
          .first->second;
  timers_[{entry.action.resource(), entry.action.task(), action.interval}] = timer;
  if (delay > Duration{0}) {
    entry.due = now + delay;
    effects.emplace_back(ArmTimer{entry.timer, entry.due});
  } else {
    entry.running = next_call_;
    effects.push_back(run_awaited(action, timer));
  }
  return effects;
}

std::optional<OperationResult> LocalOperations::assumed(const DispatchedAction& ordered) {
  if (refusal_) {
    // Like a failure that an event has revealed, this one may be tried again.
    return result_of(ordered, {.call_id = next_call_++,
                               .exit_code = model::kOcfErrGeneric,
                               .exit_reason = *std::exchange(refusal_, std::nullopt),
                               .note = {},
                               .watched = true});
  }
  if (ordered.interval == Duration{0} || start_delay(ordered) == Duration{0}) {
    return std::nullopt;
  }
  OperationResult result;
  result.action = ordered;
  result.call_id = static_cast<std::int64_t>(next_call_++);  // newer than the start before it
  result.rc = std::max(cib::expected_rc(ordered.key), 0);
  return result;
}

void LocalOperations::schedule_next(Recurring& entry, TimePoint now, std::vector<Effect>& effects) {
  const PackedAction& action = entry.action;
  const Duration interval = std::max(action.interval(), kShortestInterval);
  if (entry.due == TimePoint{}) {
    entry.due = now + first_gap(action, interval);
  } else if (entry.due <= now) {  // if it took longer than its interval, what was missed is skipped
    entry.due += interval * ((now - entry.due) / interval + 1);
  }
  effects.emplace_back(ArmTimer{entry.timer, at_next_beat(entry.due, interval)});
}

std::optional<OperationResult> LocalOperations::finished(const model::ActionOutcome& outcome,
                                                         TimePoint now,
                                                         std::vector<Effect>& effects) {
  std::optional<OperationResult> result = result_to_report(outcome, now, effects);
  if (result) {
    early_failures_.note(*result, now);
    announced_stops_.end(result->action, now);
  }
  return result;
}

/// If the stop does not come, a later run reports the change.
bool LocalOperations::awaits_stop(Recurring& entry, TimePoint now,
                                  std::vector<Effect>& effects) const {
  if (!announced_stops_.contains(entry.action.resource(), now)) {
    return false;
  }
  if (const TimePoint again = now + AnnouncedStops::kGap / 2; again < entry.due) {
    effects.emplace_back(ArmTimer{entry.timer, again});
  }
  return true;
}

std::optional<OperationResult> LocalOperations::result_to_report(
    const model::ActionOutcome& outcome, TimePoint now, std::vector<Effect>& effects) {
  const auto found = running_.find(outcome.call_id);
  if (found == running_.end()) {
    return std::nullopt;
  }
  const Running ran = std::move(found->second);
  running_.erase(found);
  awaited_ -= ran.awaited ? 1 : 0;
  if (ran.timer == 0) {
    OperationResult result = result_of(*ran.awaited, outcome);
    // The history records what really runs here, so that the scheduler detects the change.
    if (outcome.run_as) {
      result.action.agent = outcome.run_as->agent;
      result.action.parameters = outcome.run_as->parameters;
    }
    return result;
  }
  const auto recurring = recurring_.find(ran.timer);
  if (recurring == recurring_.end()) {
    if (!ran.awaited) {
      return std::nullopt;
    }
    OperationResult result = result_of(*ran.awaited, outcome);
    result.status = model::OperationStatus::cancelled;  // It ended before any result was reported.
    return result;
  }
  Recurring& entry = recurring->second;
  entry.running = 0;
  if (outcome.status == model::OperationStatus::done &&
      (outcome.exit_code == model::kOcfRunningPromoted ||
       outcome.exit_code == model::kOcfDegradedPromoted)) {
    entry.found_promoted = outcome.call_id;
  }
  schedule_next(entry, now, effects);
  if (std::exchange(entry.hinted, false)) {
    follow_hint(entry, now, effects);
  }
  // The history shows whether the resource is watched. A failure is never reported again for that,
  // because it would be counted twice.
  const bool watch_changed =
      std::exchange(entry.watched, outcome.watched) != outcome.watched && !entry.failed;
  const bool is_excused = std::exchange(entry.excused, false);
  if (entry.reported && entry.rc == outcome.exit_code && entry.status == outcome.status &&
      entry.failure_kind == outcome.failure_kind && !watch_changed) {
    entry.timeouts = 0;
    early_failures_.note_running(entry.action.resource(), now);
    remark(outcome, entry, effects);
    return std::nullopt;
  }
  if (entry.reported && is_excused) {
    effects.emplace_back(
        Log{LogLevel::notice,
            "monitor_result_ignored",
            "ignoring the result of a monitor that may have waited for the cluster",
            {{"resource", std::string(entry.action.resource())}}});
    return std::nullopt;
  }
  if (entry.reported && (awaits_stop(entry, now, effects) || tolerated(outcome, entry, effects))) {
    return std::nullopt;
  }
  entry.reported = true;
  entry.rc = outcome.exit_code;
  entry.status = outcome.status;
  entry.failure_kind = outcome.failure_kind;
  OperationResult result = result_of(entry.action.unpacked(), outcome);
  entry.failed = result.failure_kind != model::FailureKind::impaired &&
                 (result.status != model::OperationStatus::done ||
                  result.rc != cib::expected_rc(result.action.key));
  return result;
}

void LocalOperations::report_again(const std::function<bool(const std::string&)>& is_forgotten,
                                   std::string_view prefix) {
  for (auto each = timers_.lower_bound({prefix, {}});
       each != timers_.end() && each->first.resource.starts_with(prefix); ++each) {
    Recurring& entry = recurring_.at(each->second);
    if (entry.failed && is_forgotten(std::string(entry.action.resource()))) {
      entry.reported = entry.failed = false;
    }
  }
}

void LocalOperations::excuse_monitors() {
  for (const auto& [call, running] : running_) {
    if (const auto found = recurring_.find(running.timer); found != recurring_.end()) {
      found->second.excused = true;
    }
  }
}

bool LocalOperations::tolerated(const model::ActionOutcome& outcome, Recurring& entry,
                                std::vector<Effect>& effects) {
  if (outcome.status != model::OperationStatus::timed_out ||
      entry.status != model::OperationStatus::done) {
    entry.timeouts = 0;
    return false;
  }
  const int tolerance = tolerance_of(entry.action.unpacked());
  if (++entry.timeouts >= tolerance) {
    entry.timeouts = 0;
    return false;
  }
  effects.emplace_back(Log{LogLevel::warning,
                           "monitor_timeout_tolerated",
                           "monitor timed out; not yet treated as a failure (monitor-tolerance)",
                           {{"resource", std::string(entry.action.resource())},
                            {"in_a_row", std::to_string(entry.timeouts)},
                            {"monitor-tolerance", std::to_string(tolerance)}}});
  return true;
}

void LocalOperations::remark(const model::ActionOutcome& outcome, Recurring& entry,
                             std::vector<Effect>& effects) {
  const Latency::Remark made = entry.latency.add(outcome.took, entry.action.timeout());
  if (made == Latency::Remark::none) {
    return;
  }
  effects.emplace_back(Log{LogLevel::warning,
                           "monitor_slow",
                           made == Latency::Remark::rising
                               ? "monitor duration is increasing"
                               : "monitor duration is close to its timeout",
                           {{"resource", std::string(entry.action.resource())},
                            {"took_ms", std::to_string(outcome.took.count())},
                            {"recently_ms", std::to_string(entry.latency.recent().count())},
                            {"usually_ms", std::to_string(entry.latency.usual().count())},
                            {"timeout_ms", std::to_string(entry.action.timeout().count())}}});
}

std::optional<std::uint64_t> LocalOperations::last_found_promoted(
    const std::string& resource) const {
  std::optional<std::uint64_t> last;
  for (auto each = timers_.lower_bound({resource, "monitor"});
       each != timers_.end() && each->first.resource == resource &&
       each->first.operation == "monitor";
       ++each) {
    last = std::max(last.value_or(0), recurring_.at(each->second).found_promoted);
  }
  return last;
}

std::vector<model::MonitorTimes> LocalOperations::times() const {
  std::vector<model::MonitorTimes> times;
  for (const auto& [key, timer] : timers_) {
    const Recurring& entry = recurring_.at(timer);
    if (entry.latency.runs() > 0) {
      times.push_back({.resource = std::string(entry.action.resource()),
                       .operation = std::string(key.operation),
                       .interval = key.interval,
                       .timeout = entry.action.timeout(),
                       .runs = entry.latency.runs(),
                       .last = entry.latency.last(),
                       .recent = entry.latency.recent(),
                       .usual = entry.latency.usual(),
                       .longest = entry.latency.longest(),
                       .samples_ms = entry.latency.samples_ms()});
    }
  }
  return times;
}

std::vector<Effect> LocalOperations::timer_fired(std::uint64_t timer, TimePoint now) {
  std::vector<Effect> effects;
  if (const auto delayed = delayed_.extract(timer)) {
    effects.push_back(run_awaited(delayed.mapped()));
  } else if (const auto found = recurring_.find(timer);
             found != recurring_.end() && found->second.running == 0) {
    Recurring& entry = found->second;
    if (now < entry.due) {  // it is because of a hint
      entry.pace.began(now);
    }
    effects.push_back(repeat(entry));
  }
  return effects;
}

std::vector<Effect> LocalOperations::changed(const std::string& resource, TimePoint now) {
  std::vector<Effect> effects;
  const auto most_frequent = timers_.lower_bound(Key{resource, "monitor", Duration{0}});
  if (most_frequent == timers_.end() || most_frequent->first.resource != resource ||
      most_frequent->first.operation != "monitor") {
    effects.emplace_back(EndWatch{resource});
  } else if (Recurring& entry = recurring_.at(most_frequent->second); entry.running != 0) {
    entry.hinted = true;        // it may have looked before the change
  } else if (entry.reported) {  // Otherwise it is not to begin yet.
    follow_hint(entry, now, effects);
  }
  return effects;
}

/// Runs it now, or moves its next run forward. The run by the clock keeps its time.
void LocalOperations::follow_hint(Recurring& entry, TimePoint now, std::vector<Effect>& effects) {
  const TimePoint due = entry.pace.next(now);
  if (due <= now) {
    entry.pace.began(now);
    effects.push_back(repeat(entry));
  } else if (due < entry.due) {
    effects.emplace_back(ArmTimer{entry.timer, due});
  }
}

/// Hints for a resource without a monitor would only be discarded.
void LocalOperations::end_watch_unless_monitored(const std::string& resource,
                                                 std::vector<Effect>& effects) const {
  const auto entry = timers_.lower_bound(Key{resource, "", Duration{0}});
  if (entry == timers_.end() || entry->first.resource != resource) {
    effects.emplace_back(EndWatch{resource});
  }
}

bool LocalOperations::cancel(const std::string& resource, const std::string& operation,
                             Duration interval, std::vector<Effect>& effects) {
  const auto found = timers_.find(Key{resource, operation, interval});
  if (found == timers_.end()) {
    return false;
  }
  end(found, effects);
  end_watch_unless_monitored(resource, effects);
  return true;
}

OperationCancelled LocalOperations::cancel(const DispatchedAction& action,
                                           std::vector<Effect>& effects) {
  const auto operation = action.meta.find("operation");
  OperationCancelled cancelled{
      .key = action.key,
      .node = action.node,
      .resource = action.resource,
      .operation = operation == action.meta.end() ? "monitor" : operation->second,
      .interval = action.interval};
  cancel(cancelled.resource, cancelled.operation, cancelled.interval, effects);
  return cancelled;
}

std::vector<Effect> LocalOperations::keep_only(
    const std::function<bool(const DispatchedAction&)>& wanted, std::string_view prefix) {
  std::vector<Effect> effects;
  for (auto entry = timers_.lower_bound({prefix, {}});
       entry != timers_.end() && entry->first.resource.starts_with(prefix);) {
    const auto here = entry++;
    if (!wanted(recurring_.at(here->second).action.unpacked())) {
      const std::string resource(here->first.resource);
      end(here, effects);
      end_watch_unless_monitored(resource, effects);
    }
  }
  return effects;
}

std::vector<DispatchedAction> LocalOperations::unfinished_changes() const {
  std::vector<DispatchedAction> actions;
  for (const auto& [call, running] : running_) {
    if (running.awaited && changes_state(running.awaited->task)) {
      actions.push_back(*running.awaited);
    }
  }
  return actions;
}

std::vector<Effect> LocalOperations::abandon() {
  std::vector<Effect> effects = keep_only([](const DispatchedAction&) { return false; });
  for (const auto& [timer, action] : std::exchange(delayed_, {})) {
    effects.emplace_back(CancelTimer{timer});
  }
  running_.clear();
  awaited_ = 0;
  effects.emplace_back(AbandonActions{});
  return effects;
}

void LocalOperations::check(Invariants& invariants) const {
  invariants.require(timers_.size() == recurring_.size(), "each recurring operation has one timer");
  invariants.require(awaited_ <= running_.size(), "the awaited operations are running");
}

}  // namespace mainstay::controller
