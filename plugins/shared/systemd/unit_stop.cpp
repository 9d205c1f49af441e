// SPDX-License-Identifier: Apache-2.0
// Only the states of the units prove a stop. The result of a job does not: anybody can replace the
// job, and it does not wait for the jobs of the unit's members.
#include "plugins/shared/systemd/unit_stop.h"

#include <algorithm>
#include <csignal>
#include <iterator>
#include <set>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "plugins/shared/systemd/unit_members.h"

namespace mainstay::systemd {
namespace {

using agent::LogSeverity;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// systemd sends no signal when the control group of a stopped unit becomes empty.
constexpr milliseconds kPollInterval{100};
constexpr milliseconds kRepetitionPause{250};
/// Another client's start may complete, because a package script fails if its job is canceled.
constexpr seconds kForForeignStart{5};
/// As in the apache script.
constexpr seconds kBetweenSignals{10};

/// The stop jobs of these units wait for this action.
bool is_cluster_daemon(const std::string& unit) {
  return unit == "mainstayd.service" || unit == "mainstay-remoted.service" ||
         unit == "pacemaker.service";
}

bool is_down(const UnitState& state) {
  return state.active_state == "inactive" || state.active_state == "failed";
}

class Stopping {
 public:
  Stopping(const agent::ActionContext& context, Bus& bus, std::string unit, const StopRules& rules,
           Deadline deadline)
      : context_(context), bus_(bus), unit_(std::move(unit)), rules_(rules), deadline_(deadline) {}

  Result<UnitState> run() {
    if (const Status requested = request_all(false); !requested) {
      return requested.error();
    }
    for (;;) {
      const Result<std::string> remainder = advance();
      if (!remainder) {
        return remainder.error();
      }
      if (remainder->empty()) {
        return state_;
      }
      if (Clock::now() + 2 * kPollInterval >= deadline_) {
        return fail(
            Errc::timed_out,
            formatted("cannot stop {}: {}. {}", unit_, *remainder,
                      refusal_.empty() ? "Increase the timeout of the stop operation" : refusal_));
      }
      if (rules_.escalation == Escalation::signals) {
        escalate();
      }
      std::vector<std::string> names = units_;
      names.push_back(state_.id);
      if (const Status waited = bus_.await_job_end(names, Clock::now() + kPollInterval); !waited) {
        return waited.error();
      }
    }
  }

 private:
  /// The active units that could start `unit_` again, or that `unit_` has started as a socket.
  Result<std::vector<std::string>> companions(bool is_repetition) {
    const bool is_socket = unit_.ends_with(".socket");
    const auto related = bus_.related(unit_, {is_socket ? "Triggers" : "TriggeredBy"}, deadline_);
    if (!related) {
      return related.error();
    }
    std::vector<std::string> active;
    for (const std::string& other : *related) {
      const auto state = bus_.unit_state(other, deadline_);
      if (!state) {
        return state.error();
      }
      if (activity(*state) != Activity::stopped &&
          ((is_repetition && !is_socket) || !rules_.is_resource(other))) {
        active.push_back(other);
        if (!is_socket) {
          rules_.on_trigger_stop(other);
        }
      }
    }
    return active;
  }

  Status request_all(bool is_repetition) {
    auto roots = companions(is_repetition);
    if (!roots) {
      return roots.error();
    }
    roots->push_back(unit_);
    for (const std::string& root : *roots) {
      if (Status requested = request(root, Ordering::kept); !requested) {
        return requested;
      }
    }
    for (const std::string& root : *roots) {
      const auto units = stopped_with(bus_, root, deadline_);
      if (!units) {
        return units.error();
      }
      std::ranges::copy_if(*units, std::back_inserter(units_), [this](const std::string& unit) {
        return std::ranges::count(units_, unit) == 0;
      });
    }
    return Done{};
  }

  /// A refusal is no error, because the unit may be stopped anyway.
  Status request(const std::string& unit, Ordering ordering) {
    requested_ = Clock::now();
    Status done = bus_.request_stop(unit, ordering, deadline_);
    if (done || done.error().code == Errc::unavailable) {
      return done;
    }
    refusal_ = done.error().context;
    return Done{};
  }

  const Job* stop_job_of(const std::string& unit) const {
    const auto found = std::ranges::find(jobs_, unit, &Job::unit);
    return found != jobs_.end() && found->stops ? &*found : nullptr;
  }

  /// Does what the states require. Returns a phrase about what remains; empty if nothing does.
  Result<std::string> advance() {
    std::vector<UnitState> states;
    pending_.clear();
    for (const std::string& unit : units_) {
      auto state = bus_.unit_state(unit, deadline_);
      if (!state) {
        return state.error();
      }
      if (!is_down(*state)) {
        pending_.insert(unit);
      }
      states.push_back(std::move(*state));
    }
    state_ = states.front();
    // The jobs are read last, so that they include those that these states have caused.
    auto jobs = bus_.jobs(deadline_);
    if (!jobs) {
      return jobs.error();
    }
    jobs_ = std::move(*jobs);
    std::string remainder;
    for (std::size_t index = 0; index < states.size(); ++index) {
      auto left = advance(std::string(units_[index]), states[index]);
      if (!left) {
        return left;
      }
      remainder = remainder.empty() ? std::move(*left) : remainder;
    }
    return remainder.empty() ? unneeded_unit() : remainder;
  }

  Result<std::string> advance(const std::string& unit, const UnitState& state) {
    const std::string& name = state.id.empty() ? unit : state.id;  // Jobs do not use aliases.
    const Job* job = stop_job_of(name);
    if (activity(state) == Activity::stopped || (is_down(state) && job != nullptr)) {
      const auto count = lingering_processes(bus_, unit, state, deadline_);
      if (!count || *count == 0) {
        return count ? Result<std::string>("") : count.error();
      }
      return formatted("{} of {} processes are still running", *count,
                       unit == unit_ ? "its" : unit + "'s");
    }
    Status done = Done{};
    if (job != nullptr && !job->is_running) {
      done = break_deadlock(name);
    } else if (job == nullptr && state.active_state != "deactivating") {
      done = repeat(activity(state) == Activity::changing);
    }
    return done ? Result<std::string>(formatted("{} is still {}", unit, state.active_state))
                : done.error();
  }

  /// The stop job is gone, but the unit has not stopped.
  Status repeat(bool is_starting) {
    const auto pause =
        is_starting ? std::min<Clock::duration>(kForForeignStart, (deadline_ - requested_) / 4)
                    : kRepetitionPause;
    if (Clock::now() < requested_ + pause) {
      return Done{};
    }
    context_.log(LogSeverity::info, "repeating the stop of " + unit_);
    return request_all(true);
  }

  /// At a shutdown, the stop job of each unit of the cluster waits for that of the daemon, which
  /// waits for this action. The job then skips the queue, as soon as it waits for nothing else.
  Status break_deadlock(const std::string& unit) {
    const auto is_stuck = waits_only_for_daemon(unit);
    if (!is_stuck) {
      return is_stuck.error();
    }
    return *is_stuck ? request(unit, Ordering::ignored) : Done{};
  }

  /// A stop job waits for those of the units that are ordered after its unit.
  Result<bool> waits_only_for_daemon(const std::string& unit) {
    bool waits_for_daemon = false;
    std::vector<std::string> waiting{unit};
    std::set<std::string> seen{unit};
    while (!waiting.empty()) {
      const auto later = bus_.related(waiting.back(), {"Before"}, deadline_);
      if (!later) {
        return later.error();
      }
      waiting.pop_back();
      for (const std::string& other : *later) {
        const Job* job = stop_job_of(other);
        if (job == nullptr || !seen.insert(other).second) {
          continue;
        }
        if (is_cluster_daemon(other)) {
          waits_for_daemon = true;
        } else if (job->is_running || pending_.contains(other)) {
          return false;
        } else {
          waiting.push_back(other);
        }
      }
    }
    return waits_for_daemon;
  }

  /// A unit with StopWhenUnneeded= gets its job only after the units that needed it have stopped.
  Result<std::string> unneeded_unit() {
    if (std::ranges::none_of(jobs_, &Job::stops)) {
      return std::string();
    }
    for (const std::string& unit : units_) {
      const auto needed = bus_.related(unit, {"Wants", "Requires", "BindsTo"}, deadline_);
      if (!needed) {
        return needed.error();
      }
      for (const std::string& other : *needed) {
        if (stop_job_of(other) == nullptr || std::ranges::count(units_, other) > 0) {
          continue;
        }
        const auto is_unneeded = bus_.stops_when_unneeded(other, deadline_);
        if (!is_unneeded) {
          return is_unneeded.error();
        }
        // At a shutdown, the job may wait for another resource that needs the unit.
        const auto is_stuck = *is_unneeded ? waits_only_for_daemon(other) : Result<bool>(true);
        if (!is_stuck) {
          return is_stuck.error();
        }
        if (!*is_stuck) {
          return other + " is still stopping";
        }
      }
    }
    return std::string();
  }

  void escalate() {
    const auto timeout = context_.timeout();
    const Deadline half = context_.deadline() - timeout / 2;
    const Deadline late = half + std::min<milliseconds>(kBetweenSignals, timeout / 4);
    const int signal = Clock::now() >= late ? SIGKILL : Clock::now() >= half ? SIGTERM : 0;
    if (std::exchange(last_signal_, signal) == signal) {
      return;
    }
    const Status sent = bus_.kill(unit_, signal, deadline_);
    context_.log(LogSeverity::warning,
                 sent ? formatted("{} has not stopped in time; sent signal {} to its processes",
                                  unit_, signal)
                      : sent.error().context);
  }

  const agent::ActionContext& context_;
  Bus& bus_;
  std::string unit_;
  const StopRules& rules_;
  Deadline deadline_;
  std::vector<std::string> units_{unit_};  ///< `unit_`, and those that stop with it
  std::set<std::string> pending_;          ///< those of them that are not down
  std::vector<Job> jobs_;
  UnitState state_;
  Deadline requested_;
  std::string refusal_;
  int last_signal_ = 0;
};

}  // namespace

Result<UnitState> stop_completely(const agent::ActionContext& context, Bus& bus,
                                  const std::string& unit, const StopRules& rules,
                                  Deadline deadline) {
  return Stopping(context, bus, unit, rules, deadline).run();
}

Result<std::size_t> lingering_processes(Bus& bus, const std::string& unit, const UnitState& state,
                                        Deadline deadline) {
  const auto found = bus.processes(unit, deadline);
  if (!found) {
    return found.error();
  }
  return found->survive_stop && state.result != "timeout" ? 0 : found->count;
}

}  // namespace mainstay::systemd
