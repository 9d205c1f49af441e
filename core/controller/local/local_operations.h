// SPDX-License-Identifier: Apache-2.0
// What runs on this node: single operations until they end, recurring ones until they are
// cancelled. Only changed results of recurring ones are worth telling.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/base/invariants.h"
#include "core/base/time.h"
#include "core/controller/context/effect.h"
#include "core/controller/local/announced_stops.h"
#include "core/controller/local/early_failures.h"
#include "core/controller/local/hint_pace.h"
#include "core/controller/local/latency.h"
#include "core/controller/local/packed_action.h"
#include "core/controller/wire/messages.h"
#include "core/model/monitor_times.h"

namespace mainstay::controller {

/// How long after its order an operation begins: its option start-delay, which the scheduler gives
/// in milliseconds.
Duration start_delay(const DispatchedAction& action);

/// A probe without agent and parameters. The executor uses those with which it started the
/// resource.
DispatchedAction probe_of_started(std::string resource, std::string node, std::string key);

class LocalOperations {
 public:
  /// First timer id that is used here; all above it are ours.
  static constexpr std::uint64_t kFirstTimer = 1000;

  /// Runs an ordered action. A recurring one keeps running until it is cancelled; what changes the
  /// resource's state (start, stop, promote, …) ends the recurring ones of that resource. It begins
  /// after its start_delay().
  std::vector<Effect> order(DispatchedAction action, TimePoint now);

  /// What is to be told at once of a recurring operation that was ordered to begin later: nobody
  /// waits for it, and until then it counts as good. Also the failure of a start that order() has
  /// refused (early_failures.h).
  std::optional<OperationResult> assumed(const DispatchedAction& ordered);

  /// The end of a RunAction; gives the result to be told, if any. With the meta attribute (or the
  /// operation's option) monitor-tolerance=N a recurring monitor that was good counts as failed
  /// only when it has timed out N times in a row.
  std::optional<OperationResult> finished(const model::ActionOutcome& outcome, TimePoint now,
                                          std::vector<Effect>& effects);

  /// A recurring operation may be due.
  std::vector<Effect> timer_fired(std::uint64_t timer, TimePoint now);

  /// A hint that the resource has changed: its most frequent monitor runs as soon as HintPace lets
  /// it, beside its usual times.
  std::vector<Effect> changed(const std::string& resource, TimePoint now);

  /// A monitor whose failure the cluster has forgotten reports its next result, changed or not.
  /// Only resources whose names begin with `prefix` are examined.
  void report_again(const std::function<bool(const std::string& resource)>& is_forgotten,
                    std::string_view prefix = {});

  /// The monitors that are running may be waiting for the cluster. If their results differ from the
  /// last ones, those runs do not count.
  void excuse_monitors();

  /// Ends one recurring operation; false if there is none.
  bool cancel(const std::string& resource, const std::string& operation, Duration interval,
              std::vector<Effect>& effects);

  /// The same for an ordered "cancel"; gives its answer.
  OperationCancelled cancel(const DispatchedAction& action, std::vector<Effect>& effects);

  /// Ends the recurring operations that are not `wanted`, of the resources with that prefix.
  std::vector<Effect> keep_only(const std::function<bool(const DispatchedAction&)>& wanted,
                                std::string_view prefix = {});

  /// Ends everything recurring and forgets who waits for what still runs.
  std::vector<Effect> abandon();

  /// The ordered actions that change the state of a resource and have not ended.
  std::vector<DispatchedAction> unfinished_changes() const;

  /// No action that has begun has this call ID or a higher one.
  std::uint64_t next_call() const { return next_call_; }
  /// The call ID of the last run of a recurring monitor that found the resource promoted, or 0.
  /// None if the resource has no recurring monitor.
  std::optional<std::uint64_t> last_found_promoted(const std::string& resource) const;

  /// Of every recurring operation that has run.
  std::vector<model::MonitorTimes> times() const;

  std::size_t recurring() const { return recurring_.size(); }
  std::size_t running() const { return running_.size(); }
  /// The ordered actions among those, without the repetitions of monitors.
  std::size_t awaited() const { return awaited_; }

  void check(Invariants& invariants) const;

 private:
  /// Names what an action keeps; a key in a map looks into the action that it leads to.
  struct Key {
    std::string_view resource;
    std::string_view operation;
    Duration interval{0};
    auto operator<=>(const Key&) const = default;
  };
  struct Recurring {
    PackedAction action;
    std::uint64_t timer = 0;
    std::uint64_t running = 0;         ///< executor's call id while it runs
    std::uint64_t found_promoted = 0;  ///< the call id of the last such run
    TimePoint due = {};                ///< of the next run by the clock
    HintPace pace = {};                ///< of runs because of hints
    Latency latency = {};
    int timeouts = 0;  ///< in a row
    int rc = 0;
    model::OperationStatus status = model::OperationStatus::done;
    model::FailureKind failure_kind = model::FailureKind::ordinary;
    bool reported = false;
    bool failed = false;   ///< in its last report
    bool watched = false;  ///< in its last run
    bool hinted = false;   ///< a hint came while it ran
    bool excused = false;  ///< its present run
  };
  struct Running {
    /// Null: a repetition, which nobody waits for.
    std::unique_ptr<const DispatchedAction> awaited = {};
    std::uint64_t timer = 0;  ///< of a recurring one; 0: a single one
  };
  using TimerByKey = std::map<Key, std::uint64_t>;

  Effect run(DispatchedAction action, Running running);
  Effect run_awaited(const DispatchedAction& action, std::uint64_t timer = 0);
  Effect repeat(Recurring& entry);
  std::optional<OperationResult> result_to_report(const model::ActionOutcome& outcome,
                                                  TimePoint now, std::vector<Effect>& effects);
  bool awaits_stop(Recurring& entry, TimePoint now, std::vector<Effect>& effects) const;
  void end(TimerByKey::iterator entry, std::vector<Effect>& effects);
  void end_watch_unless_monitored(const std::string& resource, std::vector<Effect>& effects) const;
  void follow_hint(Recurring& entry, TimePoint now, std::vector<Effect>& effects);
  static bool tolerated(const model::ActionOutcome& outcome, Recurring& entry,
                        std::vector<Effect>& effects);
  static void remark(const model::ActionOutcome& outcome, Recurring& entry,
                     std::vector<Effect>& effects);
  static void schedule_next(Recurring& entry, TimePoint now, std::vector<Effect>& effects);

  std::uint64_t next_call_ = 1;
  std::uint64_t next_timer_ = kFirstTimer;
  std::map<std::uint64_t, Running> running_;
  std::size_t awaited_ = 0;
  /// By their timer: a run, of which there are thousands a second, compares no names.
  std::unordered_map<std::uint64_t, Recurring> recurring_;
  TimerByKey timers_;
  /// Single ones that have not begun, by their timer.
  std::map<std::uint64_t, DispatchedAction> delayed_;
  EarlyFailures early_failures_;
  std::optional<std::string> refusal_;  ///< of the last order(), until assumed() takes it
  AnnouncedStops announced_stops_;
};

}  // namespace mainstay::controller
