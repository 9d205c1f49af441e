// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/script_services.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <iterator>
#include <optional>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/saved_state.h"
#include "core/executor/host/exit_watch.h"
#include "core/executor/host/leftovers.h"
#include "core/executor/host/subreaper.h"
#include "core/executor/host/successors.h"

namespace mainstay::executor::host {
namespace {

using SteadyClock = std::chrono::steady_clock;

constexpr std::size_t kMaxRecordFile = 65'536;
constexpr std::size_t kMaxCgroups = 16;
/// The time that an administrator has between the stop and the start of a daemon, as with a unit.
constexpr std::chrono::seconds kPauseAfterOrderlyExit{5};
/// An exit that follows the start more closely is reported at once, because a start must hold.
constexpr Duration kStableAfter{2'500};
/// The number of extra monitors while a root is a zombie, which `kill -0` reports as running.
constexpr int kZombieChecks = 8;
/// The time beyond the action's timeout for terminating leftovers. mainstayd allows 3 s.
constexpr Duration kOvertime{1'000};

RestartFile record_file(const std::string& directory, const std::string& resource) {
  return {system_files(), directory + "/" + resource + ".json", kMaxRecordFile};
}

bool may_leave_processes(const std::string& action) {
  return action == "start" || action == "promote" || action == "demote" || action == "reload" ||
         action == "reload-agent" || action == "migrate_from";
}

bool reports_running(const ocf::ShellOutcome& outcome) {
  using enum agent::OcfExitCode;
  const agent::OcfExitCode code = outcome.result.code;
  return code == success || code == running_promoted || code == degraded ||
         code == degraded_promoted;
}

bool exists(const std::string& file) {
  return ::access(file.c_str(), F_OK) == 0;
}

bool is_alive(const Root& root) {
  const auto found = find_process(root.id);
  return found && !found->is_zombie;
}

bool is_unreaped(const Root& root) {
  const auto found = find_process(root.id);
  return found && found->is_zombie;
}

/// The oldest root that the script started and that has exited, if the last monitor failed.
std::optional<ProcessId> dead_root_of(const ServiceRecord& record) {
  std::optional<ProcessId> oldest;
  for (const Root& root : record.roots) {
    if (record.has_failed && root.is_own && !is_alive(root) &&
        (!oldest || root.id.started < oldest->started)) {
      oldest = root.id;
    }
  }
  return oldest;
}

/// The record with the roots that exist now.
ServiceRecord with_current_roots(ServiceRecord record) {
  std::erase_if(record.roots, [](const Root& root) { return !is_alive(root); });
  record.has_failed = false;
  record.is_incomplete = false;
  for (const ProcessId& root : roots_among(members_of(record))) {
    record.add({root});
  }
  return record;
}

void add_pid_file_roots(ServiceRecord& record) {
  for (const std::string& file : record.pid_files) {
    const auto process = process_of_pid_file(file);
    // A process with a parent may have a supervisor, such as mysqld_safe. An immediate monitor and
    // stop would run before the supervisor restarts it, and the service would outlive its stop.
    if (process && find_process(*process).value_or(ProcessEntry{}).parent == 1) {
      const std::string cgroup = cgroup_of(process->pid);
      const bool is_own =
          cgroup.size() > 1 && std::ranges::any_of(record.cgroups, [&](const std::string& own) {
            return own.ends_with(cgroup);
          });
      record.add({*process, is_own});
    }
  }
}

/// `su` and `runuser -l` move a process into a new login session. pam_systemd creates none for a
/// process that is in a session already, so a session other than ours belongs to the script.
std::string session_cgroup_of(pid_t pid) {
  const std::string cgroup = cgroup_of(pid);
  const std::string name = cgroup.substr(cgroup.rfind('/') + 1);
  const bool is_session = name.starts_with("session-") && name.ends_with(".scope");
  return is_session && cgroup != cgroup_of(::getpid()) ? "/sys/fs/cgroup" + cgroup : "";
}

void add_cgroup(ServiceRecord& record, const std::string& cgroup) {
  if (!cgroup.empty() && record.cgroups.size() < kMaxCgroups &&
      std::ranges::count(record.cgroups, cgroup) == 0) {
    record.cgroups.push_back(cgroup);
  }
}

agent::ActionResult clear_leftovers(const ServiceRecord& record, const ProcessId& dead_root,
                                    const agent::AgentCall& call) {
  const auto deadline =
      call.action == "stop" ? call.deadline + kOvertime : call.deadline - call.timeout / 2;
  const Termination done = terminate_leftovers(record, dead_root, deadline);
  if (!done.survivors.empty()) {
    return agent::ActionResult::failed(
        formatted("{} leftover processes of the failed service did not exit after SIGKILL, such as "
                  "process {}",
                  done.survivors.size(), done.survivors.front().pid));
  }
  if (done.signalled > 0) {
    log(LogLevel::notice, "leftovers_terminated",
        "terminated the leftover processes of a failed service",
        {{"resource", call.resource}, {"processes", std::to_string(done.signalled)}});
  }
  return agent::ActionResult::ok();
}

ocf::ShellOutcome stop_service(ServiceRecord& record, const agent::AgentCall& call,
                               const ScriptServices::Script& script) {
  // A root that the stop itself terminates leaves no leftovers.
  const std::optional<ProcessId> dead_root = dead_root_of(record);
  ocf::ShellOutcome outcome = script({});
  if (outcome.result.code == agent::OcfExitCode::success && dead_root) {
    outcome.result = clear_leftovers(record, *dead_root, call);
  }
  if (outcome.result.code == agent::OcfExitCode::success) {
    record = {};
  }
  return outcome;
}

}  // namespace

struct ScriptServices::Service {
  std::string resource;
  // Only the resource's current action uses these.
  ServiceRecord record;
  SteadyClock::time_point started_at;
  int zombie_checks = 0;
  Successors successors;

  std::mutex mutex;  ///< for the member below
  std::unique_ptr<ExitWatch> watch;

  void set_watch(std::unique_ptr<ExitWatch> next) {
    const std::lock_guard lock(mutex);
    watch = std::move(next);
  }
};

ScriptServices::ScriptServices(Places places, Watches::Tell changed)
    : places_(std::move(places)), changed_(std::move(changed)) {}

ScriptServices::~ScriptServices() = default;

ScriptServices::Outcome ScriptServices::run(const agent::AgentCall& call,
                                            const agent::AgentInfo* agent, const Script& script) {
  if (places_.records.empty() || !ocf::is_file_name(call.resource)) {
    return {script({})};
  }
  const std::shared_ptr<Service> service = service_of(call.resource);
  const ServiceRecord before = service->record;
  Outcome outcome;
  if (!wants_events(call)) {
    service->set_watch(nullptr);
    service->record = {};
    outcome = {script({})};
  } else if (call.action == "monitor") {
    outcome = monitor(*service, call, script);
  } else if (call.action == "stop") {
    service->set_watch(nullptr);
    outcome = {stop_service(service->record, call, script)};
    ::rmdir(cgroup_for(call.resource).c_str());  // It stays if a shared daemon still runs in it.
  } else if (call.action == "start") {
    outcome = {start(*service, call, script)};
  } else {
    outcome = {may_leave_processes(call.action) ? run_below_subreaper(*service, script)
                                                : script({})};
  }
  const bool has_parameters =
      call.is_probe() || call.action == "start" || call.action == "migrate_from";
  if (has_parameters && wants_events(call) && reports_running(outcome.script)) {
    service->record.pid_files = pid_files_of(call, agent);
  }
  if (service->record != before) {
    save(*service);
  }
  if (service->record == ServiceRecord{}) {
    const std::lock_guard lock(mutex_);
    services_.erase(call.resource);
  }
  return outcome;
}

ocf::ShellOutcome ScriptServices::start(Service& service, const agent::AgentCall& call,
                                        const Script& script) const {
  // No stop precedes the start if a probe found the failure.
  if (const auto dead_root = dead_root_of(service.record)) {
    if (agent::ActionResult cleared = clear_leftovers(service.record, *dead_root, call);
        cleared.code != agent::OcfExitCode::success) {
      return {false, std::move(cleared)};
    }
  }
  // Daemons from an earlier start may still run in the cgroup. As roots, they are never signalled.
  add_cgroup(service.record, cgroup_for(service.resource));
  service.record = with_current_roots(std::move(service.record));
  ocf::ShellOutcome outcome = run_below_subreaper(service, script);
  service.started_at = SteadyClock::now();
  return outcome;
}

ocf::ShellOutcome ScriptServices::run_below_subreaper(Service& service,
                                                      const Script& script) const {
  std::string cgroup = cgroup_for(service.resource);
  if (::mkdir(cgroup.c_str(), 0755) != 0 && errno != EEXIST) {
    cgroup.clear();
  }
  Subreaper subreaper;
  ocf::ShellOutcome outcome =
      script([&](ProcessRequest& request) { subreaper.wrap(request, cgroup); });
  add_cgroup(service.record, cgroup);
  for (const ProcessId& orphan : subreaper.orphans()) {
    service.record.add({orphan});
    add_cgroup(service.record, session_cgroup_of(orphan.pid));
  }
  // After a timeout the orphans are unknown, so a shared daemon could be taken for a leftover.
  service.record.is_incomplete = service.record.is_incomplete || outcome.timed_out;
  return outcome;
}

ScriptServices::Outcome ScriptServices::monitor(Service& service, const agent::AgentCall& call,
                                                const Script& script) {
  service.set_watch(nullptr);
  ServiceRecord& record = service.record;
  // The roots are listed before the monitor, and accepted only if it succeeds. Otherwise the
  // workers of a master that has just died would become roots.
  ServiceRecord current = with_current_roots(record);
  const bool has_zombie = std::ranges::any_of(record.roots, is_unreaped);
  Outcome outcome{script({})};
  if (!reports_running(outcome.script)) {
    record.has_failed = record.has_failed || !record.roots.empty();
    return outcome;
  }
  if (has_zombie && !call.is_probe() && ++service.zombie_checks <= kZombieChecks) {
    changed_(service.resource);
    outcome.is_watched = true;
    return outcome;
  }
  service.zombie_checks = 0;
  record = std::move(current);
  add_pid_file_roots(record);
  service.successors.add_to(record);
  outcome.is_watched = !call.is_probe() && watch(service);
  return outcome;
}

bool ScriptServices::watch(Service& service) {
  std::vector<ProcessId> roots;
  for (const Root& root : service.record.roots) {
    roots.push_back(root.id);
  }
  // A daemon that crashes leaves its PID file. One that is stopped in order removes it.
  std::vector<std::string> files;
  std::ranges::copy_if(service.record.pid_files, std::back_inserter(files), exists);
  auto pause = [files = std::move(files), stable = service.started_at + kStableAfter] {
    const bool is_orderly = SteadyClock::now() >= stable && !std::ranges::all_of(files, exists);
    return is_orderly ? kPauseAfterOrderlyExit : std::chrono::seconds(0);
  };
  auto made = std::make_unique<ExitWatch>(
      loop_, roots, std::move(pause), [this, resource = service.resource] { changed_(resource); });
  const bool is_active = made->is_active();
  service.set_watch(std::move(made));
  return is_active;
}

void ScriptServices::unwatch(const std::string& resource) {
  const std::lock_guard lock(mutex_);
  if (const auto found = services_.find(resource); found != services_.end()) {
    found->second->set_watch(nullptr);
  }
}

std::shared_ptr<ScriptServices::Service> ScriptServices::service_of(const std::string& resource) {
  const std::lock_guard lock(mutex_);
  std::shared_ptr<Service>& service = services_[resource];
  if (!service) {
    service = std::make_shared<Service>();
    service->resource = resource;
    // Without a readable record, no process is signalled.
    if (const auto text = record_file(places_.records, resource).read()) {
      service->record = parse_record(*text).value_or({});
    }
  }
  return service;
}

std::string ScriptServices::cgroup_for(const std::string& resource) const {
  return places_.cgroup.empty() ? "" : places_.cgroup + "/resource-" + resource;
}

void ScriptServices::save(const Service& service) const {
  const RestartFile file = record_file(places_.records, service.resource);
  if (service.record == ServiceRecord{}) {
    file.remove();
    return;
  }
  ::mkdir(places_.records.c_str(), 0700);
  // An outdated record could lack a root that must be spared.
  if (const Status written = file.save_or_remove(record_text(service.record)); !written) {
    log(LogLevel::warning, "process_record_not_saved",
        "cannot save the list of a resource's processes; they will not be watched after a restart "
        "of mainstayd",
        {{"resource", service.resource}, {"reason", written.error().context}});
  }
}

}  // namespace mainstay::executor::host
