// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/exclusive_runner.h"

#include <unistd.h>

#include <chrono>
#include <set>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/executor/host/process_mark.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor::host {
namespace {

/// A plugin gives up on a program at most this long before the action's timeout, and then reports
/// an ordinary failure.
constexpr Duration kPluginReserve{1'500};

bool activates(const std::string& action) {
  return action == "start" || action == "promote" || action == "migrate_from";
}

executor::EndedFrame failure_of(const executor::RunFrame& frame, const Error& error) {
  return {.id = frame.id, .exit_code = model::kOcfErrGeneric, .reason = error.context};
}

/// The agent host of the record and its process group, which has the programs that a plugin has
/// started without fork(). The session guards against the reuse of the group's ID.
ProcessFilter host_of(const ActionRecord& record) {
  return [record](const ProcessEntry& entry) {
    return entry.id == record.host || (record.host.pid != 0 && entry.group == record.host.pid &&
                                       ::getsid(entry.id.pid) == record.session);
  };
}

}  // namespace

ExclusiveRunner::ExclusiveRunner(ActionRunner& runner, std::string directory, Agents agents)
    : runner_(runner),
      directory_(std::move(directory)),
      agents_(agents),
      self_(find_process(::getpid()).value_or(ProcessEntry{}).id),
      session_(::getsid(0)) {}

executor::EndedFrame ExclusiveRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  if (directory_.empty() || frame.standard == "stonith") {
    return runner_.run(std::move(frame), link);
  }
  if (!take_quiet(frame.resource, frame.interval > Duration{0})) {
    const ActionRecordFile file(directory_, frame.resource);
    if (const auto record = file.read()) {
      if (const Status ended = end_interrupted(*record, frame); !ended) {
        return failure_of(frame, ended.error());
      }
      file.remove();
    }
  }
  return run_recorded(std::move(frame), link);
}

bool ExclusiveRunner::take_quiet(const std::string& resource, bool recurs) {
  const std::lock_guard lock(mutex_);
  const auto found = is_quiet_.find(resource);
  if (found == is_quiet_.end()) {
    return false;
  }
  if (!recurs) {
    is_quiet_.erase(found);
    return false;
  }
  return std::exchange(found->second, false);
}

Status ExclusiveRunner::end_interrupted(const ActionRecord& record,
                                        executor::RunFrame& frame) const {
  const auto begin = std::chrono::steady_clock::now();
  const auto limit = begin + frame.timeout / 2;
  const ProcessFilter host = record.host == self_ ? ProcessFilter() : host_of(record);
  // A killed process without the mark can be found only while its parent is alive.
  std::set<ProcessId> killed;
  const auto is_known = [&](const ProcessEntry& entry) {
    return killed.contains(entry.id) || (host && host(entry));
  };
  for (auto left = kill_marked(record.mark, is_known); !left.empty();
       left = kill_marked(record.mark, is_known)) {
    if (std::chrono::steady_clock::now() >= limit && killed.contains(left.front())) {
      return fail(Errc::timed_out,
                  formatted("process {} of an interrupted action is still running after SIGKILL",
                            left.front().pid));
    }
    killed.insert(left.begin(), left.end());
    await_exit(left.front(), limit);
  }
  if (!killed.empty()) {
    log(LogLevel::notice, "interrupted_action_killed",
        "killed the processes of an interrupted action",
        {{"resource", frame.resource}, {"processes", std::to_string(killed.size())}});
    frame.timeout -= std::min(
        std::chrono::floor<Duration>(std::chrono::steady_clock::now() - begin), frame.timeout / 2);
  }
  return Done{};
}

executor::EndedFrame ExclusiveRunner::run_recorded(executor::RunFrame&& frame,
                                                   const ActionLink& link) {
  const std::string resource = frame.resource;
  const bool recurs = frame.interval > Duration{0};
  const rlim_t mark = new_mark();
  std::optional<Status> recorded;
  const auto record = [&] {
    if (!recorded) {
      recorded = ActionRecordFile(directory_, resource).write({mark, self_, session_});
    }
  };
  // A native monitor changes nothing, so it needs a record only if it runs a program.
  if (agents_ == Agents::scripts || frame.action != "monitor") {
    record();
    if (!*recorded && activates(frame.action)) {
      return failure_of(frame, recorded->error());
    }
  }
  const auto late = std::chrono::steady_clock::now() + frame.timeout - kPluginReserve;
  const MarkedThread marked(mark, std::ref(record));
  executor::EndedFrame answer = runner_.run(std::move(frame), link);
  if (!recorded) {
    if (recurs && answer.ending == executor::Ending::done) {
      const std::lock_guard lock(mutex_);
      is_quiet_[resource] = true;
    }
    return answer;
  }
  const ActionRecordFile file(directory_, resource);
  if (answer.was_killed || answer.ending == executor::Ending::timed_out ||
      (agents_ == Agents::plugin && answer.exit_code == model::kOcfErrGeneric &&
       std::chrono::steady_clock::now() >= late)) {
    // The next action may run in another agent host, and must not kill this one.
    (void)file.write({.mark = mark});
    kill_marked(mark);
  } else {
    file.remove();
  }
  return answer;
}

}  // namespace mainstay::executor::host
