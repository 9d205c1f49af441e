// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host_slot.h"

#include <algorithm>
#include <utility>

#include "core/base/log.h"
#include "core/executor/scripts.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor {
namespace {

constexpr int kMaxAttempts = 5;
// After so many deaths without an answer between, waiting actions fail instead of waiting longer.
constexpr int kGiveUpAfter = 5;
constexpr Duration kFirstBackoff{50};
constexpr Duration kLongestBackoff{5'000};
constexpr Duration kStartLimit{10'000};
constexpr Duration kFullSocketPause{5};
/// The time that a plugin has to return from a cancelled monitor.
constexpr Duration kCancelGrace{2'000};

Duration backoff(int crashes) {
  // The first restart is free: one bad action must not delay the others.
  if (crashes <= 1) {
    return Duration(0);
  }
  return std::min(kLongestBackoff, kFirstBackoff * (1 << std::min(crashes - 2, 10)));
}

std::string seconds(Duration time) {
  std::string text = std::to_string(time.count() / 1000);
  if (time.count() % 1000 != 0) {
    text += "." + std::to_string(1000 + time.count() % 1000).substr(1);
  }
  return text + "s";
}

}  // namespace

HostSlot::HostSlot(os::System system, Setup setup, Listener listener)
    : system_(system), setup_(std::move(setup)), listener_(std::move(listener)) {}

HostSlot::~HostSlot() {
  system_.loop.cancel(start_timer_);
  if (pump_timer_) {
    system_.loop.cancel(*pump_timer_);
  }
  for (const auto& [id, job] : running_) {
    system_.loop.cancel(job->timer);
    if (job->process_group > 0) {
      system_.processes.kill_group(job->process_group);
    }
  }
}

/// Recurring monitors come last and have their own limit, so that hung ones delay no other action.
void HostSlot::submit(JobPtr job) {
  job->attempts = 0;
  const auto place =
      job->is_recurring() ? waiting_.end() : std::ranges::find_if(waiting_, &Job::is_recurring);
  waiting_.insert(place, std::move(job));
  pump();
}

void HostSlot::use_installed_build() {
  if (process_ && file_version(system_.files, setup_.plugin) != version_) {
    outdated_ = "a new version of the plugin is installed";
    replace_if_idle();
  }
}

/// Nothing waits for a slow action of another resource.
void HostSlot::replace_if_idle() {
  if (!outdated_.empty() && running_.empty()) {
    exhausted_ = true;
    process_->kill(outdated_);
  }
}

bool HostSlot::withdraw(const JobPtr& job) {
  return std::erase(waiting_, job) > 0;
}

void HostSlot::abort(const JobPtr& job) {
  job->aborted = true;
  if (job->process_group > 0) {
    system_.processes.kill_group(job->process_group);
  } else if (process_ && !setup_.plugin.empty()) {
    process_->kill("action " + job->request.action + " of " + job->request.resource +
                   " was cancelled");
  }
}

void HostSlot::interrupt(const JobPtr& job) {
  const auto found = std::ranges::find(running_, job, [](const auto& each) { return each.second; });
  if (found == running_.end() || !process_) {
    return;
  }
  job->interrupted = true;
  (void)process_->send(encode(CancelFrame{found->first}));
  if (!setup_.plugin.empty()) {  // The agent host itself terminates a script.
    end_if_ignored(found->first);
  }
}

/// Only the end of its host ends a native action. That must not interrupt a change of a resource.
void HostSlot::end_if_ignored(std::uint64_t id) {
  system_.loop.arm(system_.loop.steady() + kCancelGrace, while_alive_([this, id] {
                     const auto is_monitor = [](const auto& each) {
                       return each.second->request.action == "monitor";
                     };
                     if (!running_.contains(id)) {
                       return;
                     }
                     if (!std::ranges::all_of(running_, is_monitor)) {
                       end_if_ignored(id);
                       return;
                     }
                     running_.at(id)->aborted = true;
                     process_->kill("a cancelled monitor of " + running_.at(id)->request.resource +
                                    " did not return");
                   }));
}

void HostSlot::unwatch(const std::string& resource) {
  // A host that does not read will have it watched a little longer; hints are cheap.
  if (process_ && ready_) {
    (void)process_->send(encode(UnwatchFrame{resource}));
  }
}

int HostSlot::pid() const {
  return process_ ? process_->pid() : 0;
}

bool HostSlot::has_suspect() const {
  return (!waiting_.empty() && waiting_.front()->suspect) ||
         std::any_of(running_.begin(), running_.end(),
                     [](const auto& item) { return item.second->suspect; });
}

bool HostSlot::has_room_for(const Job& job) const {
  if (has_suspect()) {
    return running_.empty();
  }
  const auto is_alike = [&job](const auto& each) {
    return each.second->is_recurring() == job.is_recurring();
  };
  return running_.size() < setup_.parallel ||
         std::cmp_less(std::ranges::count_if(running_, is_alike), setup_.parallel);
}

void HostSlot::pump() {
  while (!waiting_.empty() && ready_to_feed()) {
    if (!has_room_for(*waiting_.front()) || !feed(waiting_.front())) {
      return;
    }
    waiting_.pop_front();
  }
}

bool HostSlot::ready_to_feed() {
  if (!process_) {
    if (system_.loop.steady() < not_before_) {
      pump_at(not_before_);
    } else {
      start_host();
    }
  }
  return process_ && ready_ && !exhausted_;
}

void HostSlot::start_host() {
  ready_ = false;
  exhausted_ = false;
  outdated_.clear();
  version_ = file_version(system_.files, setup_.plugin);
  refusal_.clear();
  HostProcess::Listener listener;
  listener.on_frame = [this](const Frame& frame) { on_frame(frame); };
  listener.on_gone = [this](const std::string& fault) { on_gone(fault); };
  Result<HostProcess> process = HostProcess::start(system_.processes,
                                                   {.arguments = setup_.arguments,
                                                    .cgroup_parent = setup_.cgroup_parent,
                                                    .cgroup_name = setup_.cgroup_name},
                                                   listener);
  if (!process) {
    ++crashes_;
    refusal_ = process.error().context;
    not_before_ = system_.loop.steady() + std::max(backoff(crashes_), kFirstBackoff);
    pump_at(not_before_);
    log(LogLevel::error, "agent_host_start_failed", "cannot start an agent host process",
        {{"host", setup_.name}, {"reason", process.error().context}});
    return;
  }
  process_.emplace(std::move(*process));
  start_timer_ = system_.loop.arm(system_.loop.steady() + kStartLimit, [this] {
    if (process_ && !ready_) {
      process_->kill("the agent host was not ready after " + seconds(kStartLimit));
    }
  });
}

void HostSlot::pump_at(TimePoint when) {
  if (pump_timer_) {
    return;
  }
  pump_timer_ = system_.loop.arm(when, [this] {
    pump_timer_.reset();
    if (!process_ && !refusal_.empty() && crashes_ >= kGiveUpAfter) {
      give_up(std::exchange(refusal_, {}));
      return;
    }
    pump();
  });
}

/// False: the host does not take it now. A job that can never be sent is finished from the reactor.
bool HostSlot::feed(const JobPtr& job) {
  const std::uint64_t id = next_id_++;
  const Status sent = process_->send(encode_run(id, job->request));
  if (!sent && sent.error().code == make_error_code(Errc::unavailable)) {
    pump_at(system_.loop.steady() + kFullSocketPause);
    return false;
  }
  const TimePoint now = system_.loop.steady();
  job->started = now;
  if (!sent) {
    job->timer =
        system_.loop.arm(now, while_alive_([this, job, why = sent.error().context] {
                           finish(job, {model::OperationStatus::error_hard, model::kOcfErrArgs,
                                        "cannot run the action: " + why});
                         }));
    return true;
  }
  ++job->attempts;
  running_.emplace(id, job);
  job->timer =
      system_.loop.arm(now + job->request.timeout + setup_.grace, [this, id] { on_timeout(id); });
  return true;
}

void HostSlot::on_frame(const Frame& frame) {
  if (const auto* ended = std::get_if<EndedFrame>(&frame)) {
    on_ended(*ended);
  } else if (const auto* spawned = std::get_if<SpawnedFrame>(&frame)) {
    if (const auto found = running_.find(spawned->id); found != running_.end()) {
      found->second->process_group = spawned->process_group;
      if (found->second->aborted) {
        abort(found->second);
      }
    }
  } else if (const auto* changed = std::get_if<ChangedFrame>(&frame)) {
    listener_.changed(changed->resource);
  } else if (const auto* attribute = std::get_if<AttributeFrame>(&frame)) {
    model::AttributeUpdate update = attribute->update;
    update.is_private = model::is_agent_report(update.name, model::AgentReport::Kind::shared);
    listener_.attribute(update);
  } else if (const auto* report = std::get_if<ReportFrame>(&frame)) {
    on_report(*report);
  } else if (const auto* hello = std::get_if<ReadyFrame>(&frame)) {
    refusal_ = hello->failure;
    if (hello->protocol != kProtocol) {
      refusal_ = "mainstay-agent-host and mainstayd are from different releases. Restart mainstayd";
      process_->kill(refusal_);
    } else if (refusal_.empty()) {
      ready_ = true;
      system_.loop.cancel(start_timer_);
      pump();
    }
  } else {
    process_->kill("the agent host sent a frame that only mainstayd may send");
  }
}

void HostSlot::on_report(const ReportFrame& frame) {
  const auto found = running_.find(frame.id);
  if (frame.kind == model::AgentReport::Kind::build) {
    listener_.build(frame.lines);
  } else if (found != running_.end() && frame.kind == model::AgentReport::Kind::progress) {
    listener_.progress(*found->second, frame.lines);
  } else if (found != running_.end() && frame.kind == model::AgentReport::Kind::details) {
    found->second->details = frame.lines;
  } else if (found != running_.end()) {
    found->second->output = frame.lines;
  }
}

void HostSlot::on_ended(const EndedFrame& frame) {
  const auto found = running_.find(frame.id);
  if (found == running_.end()) {
    process_->kill("the agent host sent a result for an unknown action");
    return;
  }
  const JobPtr job = found->second;
  running_.erase(found);
  system_.loop.cancel(job->timer);
  crashes_ = 0;
  Verdict verdict{model::OperationStatus::done,
                  frame.exit_code,
                  frame.reason,
                  false,
                  frame.watched,
                  frame.kinds};
  if (frame.ending == Ending::timed_out) {
    verdict.status = model::OperationStatus::timed_out;
    verdict.exit_code = model::kOcfErrGeneric;
    verdict.reason = "timed out after " + seconds(job->request.timeout) +
                     (frame.reason.empty() ? "" : " (" + frame.reason + ")");
  } else if (frame.ending == Ending::declined) {
    verdict.declined = true;
  } else if (frame.ending == Ending::outage) {
    verdict.failure_kind = model::FailureKind::outage;
  } else if (frame.ending == Ending::impaired) {
    verdict.failure_kind = model::FailureKind::impaired;
  }
  finish(job, std::move(verdict));
  if (frame.exhausted) {
    exhausted_ = true;
    outdated_ = "the plugin left too many file descriptors open";
  }
  replace_if_idle();
  pump();
}

void HostSlot::on_timeout(std::uint64_t id) {
  const auto found = running_.find(id);
  if (found != running_.end()) {
    found->second->timed_out = true;
    process_->kill("action " + found->second->request.action + " of " +
                   found->second->request.resource + " exceeded its timeout");
  }
}

void HostSlot::on_gone(const std::string& fault) {
  system_.loop.cancel(start_timer_);
  process_.reset();
  const bool was_ready = std::exchange(ready_, false);
  std::vector<JobPtr> guilty;
  std::vector<JobPtr> others;
  for (const auto& [id, job] : std::exchange(running_, {})) {
    system_.loop.cancel(job->timer);
    // Its host can no longer end it. Exchanged: an old number must not be killed twice.
    if (const int group = std::exchange(job->process_group, 0); group > 0) {
      system_.processes.kill_group(group);
    }
    (job->timed_out || job->aborted || job->interrupted ? guilty : others).push_back(job);
  }
  log(LogLevel::warning, "agent_host_exited", "agent host process exited",
      {{"host", setup_.name},
       {"fault", refusal_.empty() ? fault : refusal_},
       {"running", std::to_string(guilty.size() + others.size())}});
  if (!guilty.empty()) {
    retry(std::move(others), fault);
    for (const JobPtr& job : guilty) {
      Verdict verdict{model::OperationStatus::timed_out, model::kOcfErrGeneric,
                      "timed out after " + seconds(job->request.timeout)};
      verdict.offence = Offence::timeout;
      finish(job, job->aborted || job->interrupted
                      ? Verdict{model::OperationStatus::error, model::kOcfErrGeneric, "cancelled"}
                      : std::move(verdict));
    }
  } else if (was_ready) {
    after_crash(fault, std::move(others));
  } else if (outdated_.empty()) {
    ++crashes_;
    not_before_ = system_.loop.steady() + backoff(crashes_);
    if (!refusal_.empty() || crashes_ >= kGiveUpAfter) {
      give_up(refusal_.empty() ? "its agent host exited " + std::to_string(crashes_) +
                                     " times before it was ready: " + fault
                               : refusal_);
    }
  }
  if (!outdated_.empty() && !process_) {
    start_host();  // The file is known to be usable now, which may not last.
  }
  listener_.gone();
  pump();
}

void HostSlot::after_crash(const std::string& fault, std::vector<JobPtr> victims) {
  if (!victims.empty()) {
    ++crashes_;
    not_before_ = system_.loop.steady() + backoff(crashes_);
  }
  // The OOM killer or an administrator may have ended the process. A failed start would ban this
  // node, and a failed stop would have it fenced.
  const auto is_to_blame = [](const Job& job) {
    return job.attempts >= (job.request.action == "stop" ? kMaxAttempts : 2);
  };
  if (victims.size() == 1 && is_to_blame(*victims.front())) {
    const JobPtr& job = victims.front();
    Verdict verdict{
        model::OperationStatus::error, model::kOcfErrGeneric,
        setup_.name + ": the agent host exited (" + fault + ") during " + job->request.action};
    verdict.offence = Offence::crash;
    finish(job, std::move(verdict));
    return;
  }
  for (const JobPtr& job : victims) {
    job->suspect = job->suspect || victims.size() > 1;
  }
  retry(std::move(victims), fault);
}

/// In front of what waits, in the order in which they had been started.
void HostSlot::retry(std::vector<JobPtr> jobs, const std::string& fault) {
  std::reverse(jobs.begin(), jobs.end());
  for (const JobPtr& job : jobs) {
    job->started.reset();
    if (job->attempts < kMaxAttempts) {
      waiting_.push_front(job);
    } else {
      finish(job, {model::OperationStatus::error, model::kOcfErrGeneric,
                   setup_.name + ": the agent host exited " + std::to_string(kMaxAttempts) +
                       " times while running this action and others (last: " + fault + ")"});
    }
  }
}

void HostSlot::give_up(const std::string& why) {
  // The next action tries again, but not at once.
  not_before_ = system_.loop.steady() + kLongestBackoff;
  refusal_.clear();
  crashes_ = 0;
  for (const JobPtr& job : std::exchange(waiting_, {})) {
    finish(job, {model::OperationStatus::error, model::kOcfErrGeneric,
                 setup_.name + " cannot be used: " + why});
  }
}

void HostSlot::finish(const JobPtr& job, Verdict&& verdict) const {
  listener_.finished(job, std::move(verdict));
}

}  // namespace mainstay::executor
