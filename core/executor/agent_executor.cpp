// SPDX-License-Identifier: Apache-2.0
#include "core/executor/agent_executor.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/while_alive.h"
#include "core/executor/backlog.h"
#include "core/executor/confirmations.h"
#include "core/executor/host_setup.h"
#include "core/executor/host_slot.h"
#include "core/executor/installed_agents.h"
#include "core/executor/offenders.h"
#include "core/executor/report_publisher.h"
#include "core/executor/reported_details.h"
#include "core/executor/started.h"
#include "core/model/action_kinds.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor {
namespace {

constexpr std::size_t kMaxJobs = 100'000;
constexpr std::size_t kMaxAgents = 1'000;
/// A partial plugin must not delay the script's verdict for long.
constexpr Duration kObservationTimeout{2'000};

/// Distinguishes the ID of a turn from the call ID of an action.
constexpr std::uint64_t kTurnBit = std::uint64_t{1} << 63U;

using Report = model::AgentReport::Kind;

bool is_recurring_monitor(const model::ActionRequest& request) {
  return request.action == "monitor" && request.interval > Duration{0};
}

/// Whether the cluster may show the result as a failed action.
bool is_failure(const model::ActionRequest& request, const Verdict& verdict) {
  if (verdict.status != model::OperationStatus::done) {
    return verdict.status != model::OperationStatus::cancelled;
  }
  const bool is_probe = request.action == "monitor" && !is_recurring_monitor(request);
  return verdict.exit_code != model::kOcfOk && verdict.exit_code != model::kOcfRunningPromoted &&
         !(is_probe && verdict.exit_code == model::kOcfNotRunning);
}

}  // namespace

class AgentExecutor::Engine {
 public:
  Engine(os::System system, AgentExecutorOptions options)
      : system_(system),
        options_(std::move(options)),
        started_(system.files, options_.started_directory) {
    system_.processes.clear_cgroups(options_.cgroup);
    installed_.emplace(
        system_,
        InstalledAgents::Places{options_.host_program, options_.plugin_directory, options_.scripts},
        [this](Result<Catalog> catalog) { on_catalog(std::move(catalog)); });
  }

  void run(model::ActionRequest&& request, Completion&& done) {
    const auto job =
        std::make_shared<Job>(std::move(request), std::move(done), system_.loop.steady());
    if (jobs_.size() >= kMaxJobs || jobs_.contains(job->request.call_id)) {
      complete(job,
               {model::OperationStatus::error, model::kOcfErrGeneric,
                "the executor has too many pending actions, or an action with the same call ID"});
      return;
    }
    enqueue(job);
  }

  void take_turn(std::uint64_t id, const std::string& resource, std::function<void()> granted) {
    model::ActionRequest request;
    request.call_id = id | kTurnBit;
    request.resource = resource;
    const auto job = std::make_shared<Job>(
        std::move(request),
        [granted = std::move(granted)](const model::ActionOutcome& /*none*/) { granted(); },
        system_.loop.steady());
    job->is_turn = true;
    enqueue(job);
  }

  void end_turn(std::uint64_t id) {
    if (const auto found = jobs_.extract(id | kTurnBit)) {
      dequeue(found.mapped());
    }
  }

  bool cancel(std::uint64_t call_id) {
    const auto found = jobs_.find(call_id);
    if (found == jobs_.end()) {
      return false;
    }
    const JobPtr job = found->second;
    if (job->routed) {
      const auto slot = slots_.find(job->slot);
      if (slot == slots_.end() || !slot->second->withdraw(job)) {
        if (slot != slots_.end() && job->request.agent.standard == "stonith") {
          slot->second->abort(job);
        } else if (slot != slots_.end() && is_recurring_monitor(job->request)) {
          slot->second->interrupt(job);
        }
        return false;
      }
    }
    finished(job, {model::OperationStatus::cancelled, 0, ""});
    return true;
  }

  void abandon() {
    for (const auto& [resource, entry] : started_.entries()) {
      started_.lose_result(resource);
    }
    for (const auto& [call, job] : jobs_) {
      job->abandoned = true;
    }
  }

  void on_change(ChangeListener listener) { on_change_ = std::move(listener); }
  void on_attribute(AttributeListener listener) { on_attribute_ = std::move(listener); }
  void on_agents(AgentsListener listener) { on_agents_ = std::move(listener); }

  void unwatch(const std::string& resource) {
    confirmations_.forget(resource);
    for (auto& [host, resources] : watched_) {
      const auto slot = slots_.find(host);
      if (resources.erase(resource) > 0 && slot != slots_.end()) {
        slot->second->unwatch(resource);
      }
    }
  }

  std::vector<std::string> started() const {
    std::vector<std::string> names;
    for (const auto& [resource, entry] : started_.entries()) {
      names.push_back(resource);
    }
    std::sort(names.begin(), names.end());
    return names;
  }

  const Catalog& catalog() const { return catalog_; }
  bool omits_details() const { return details_.is_over_limit(); }

  int host_pid(const std::string& file) const {
    const auto found = slots_.find(file);
    return found == slots_.end() ? 0 : found->second->pid();
  }

  void check(Invariants& invariants) const {
    std::size_t known = 0;
    for (const auto& [resource, queue] : queues_) {
      invariants.require(!queue.empty(), "the executor keeps no empty queue", resource);
      for (const JobPtr& job : queue) {
        invariants.require(!job->routed || job == queue.front(),
                           "a resource runs one action at a time", resource);
        known += jobs_.count(job->request.call_id);
      }
    }
    invariants.require(known == jobs_.size(),
                       "each pending action is in the queue of its resource");
    started_.check(invariants);
  }

 private:
  void enqueue(const JobPtr& job) {
    jobs_.emplace(job->request.call_id, job);
    backlog_.watch();
    std::vector<JobPtr>& queue = queues_[job->request.resource];
    queue.push_back(job);
    if (job->request.action == "notify") {
      follow_abandoned_changes(job);
    }
    activate_if_due(job);
  }

  /// The cluster does not wait for an abandoned action before it sends the notifications that
  /// follow it. The queue of a resource orders only those of the same instance.
  void follow_abandoned_changes(const JobPtr& notification) {
    const std::string prefix = model::without_number(notification->request.resource) + ":";
    for (auto queue = queues_.lower_bound(prefix);
         queue != queues_.end() && queue->first.starts_with(prefix); ++queue) {
      for (const JobPtr& job : queue->second) {
        if (job->abandoned && model::changes_state(job->request.action)) {
          job->followers.push_back(notification);
          ++notification->awaited;
        }
      }
    }
  }

  bool is_due(const JobPtr& job) const {
    const auto queue = queues_.find(job->request.resource);
    return catalog_known_ && job->awaited == 0 && queue != queues_.end() &&
           queue->second.front() == job;
  }

  void activate_if_due(const JobPtr& job) {
    if (is_due(job)) {
      activate(job);
    }
  }

  void dequeue(const JobPtr& job) {
    const auto queue = queues_.find(job->request.resource);
    if (queue == queues_.end()) {
      return;
    }
    const bool was_head = queue->second.front() == job;
    const std::vector<JobPtr> followers = std::exchange(job->followers, {});
    std::erase(queue->second, job);
    if (queue->second.empty()) {
      queues_.erase(queue);
    } else if (was_head) {
      activate_if_due(JobPtr(queue->second.front()));
    }
    for (const JobPtr& follower : followers) {
      --follower->awaited;
      activate_if_due(follower);
    }
  }

  void on_catalog(Result<Catalog> catalog) {
    if (catalog) {
      catalog_ = renewed(catalog_, std::move(*catalog),
                         [this](const std::string& file) { return host_pid(file) != 0; });
    } else {
      log(LogLevel::error, "catalog_failed", "cannot list the native agents",
          {{"directory", options_.plugin_directory}, {"reason", catalog.error().context}});
    }
    for (const BadPlugin& bad : catalog_.bad) {
      log(LogLevel::warning, "plugin_unusable", "ignoring a file that is not a usable agent plugin",
          {{"file", bad.file}, {"reason", bad.reason}});
    }
    if (catalog && installed_->settled()) {
      use_installed_builds();
    }
    const bool again = std::exchange(catalog_known_, true);
    std::vector<JobPtr> waiting;
    for (const auto& [resource, queue] : queues_) {
      if (!queue.front()->routed && is_due(queue.front())) {
        waiting.push_back(queue.front());
      }
    }
    for (const JobPtr& job : waiting) {
      if (again) {
        look_up(job, true);
      } else {
        activate(job);
      }
    }
    if (again && on_agents_) {
      on_agents_();
    }
  }

  void use_installed_builds() {
    for (const auto& [name, slot] : slots_) {
      const auto agent = std::ranges::find(catalog_.agents, slot->plugin(), &NativeAgent::file);
      if (agent != catalog_.agents.end() && !agent->gone &&
          std::ranges::count(catalog_.bad, agent->file, &BadPlugin::file) == 0) {
        slot->use_installed_build();
      }
    }
  }

  void activate(const JobPtr& job) {
    if (job->is_turn) {
      job->routed = true;
      system_.loop.post(while_alive_([job] { job->done({}); }));
      return;
    }
    if (job->request.meta.contains(model::kReleases)) {
      started_.forget(job->request.resource);
      finished(job, {model::OperationStatus::done, model::kOcfNotRunning, ""});
      return;
    }
    if (auto fitting = started_.fitted(job->request)) {
      job->asked = std::exchange(job->request, std::move(*fitting));
    }
    job->agent = job->request.agent;
    if (const Status recorded = started_.begins(job->request); !recorded) {
      finished(job, {.exit_code = model::kOcfErrGeneric,
                     .reason = recorded.error().context,
                     .failure_kind = model::FailureKind::outage});
      return;
    }
    if (const auto known = answer_without_agent(job->request)) {
      finished(job, {model::OperationStatus::done, *known, ""});
      return;
    }
    look_up(job);
  }

  /// A fencing device runs where it was started, and its stop has nothing to do. A probe that still
  /// names no agent looks for a started resource, which an earlier action has stopped meanwhile.
  std::optional<int> answer_without_agent(const model::ActionRequest& request) const {
    const bool is_device = request.agent.standard == "stonith";
    if (request.action == "monitor" && request.interval == Duration{0} &&
        (is_device || request.agent.type.empty())) {
      return started_.entries().contains(request.resource) ? model::kOcfOk : model::kOcfNotRunning;
    }
    return is_device && request.action == "stop" ? std::optional(model::kOcfOk) : std::nullopt;
  }

  /// `last_word`: an agent that is not in the catalog is not installed. Else it may have just come.
  void look_up(const JobPtr& job, bool last_word = false) {
    job->request.agent = resolved(catalog_, job->request.agent);
    if (job->request.agent.standard == "service") {
      job->request.agent.standard =
          class_of_service(system_.files, options_.scripts, job->request.agent.type);
    }
    const Route where = route(catalog_, job->request, [this](const auto& name) {
      return has_script(system_.files, options_.scripts, name);
    });
    job->outcome.note = where.note;
    if (!where.missing.empty()) {
      if (!last_word && !installed_->settled()) {
        return;  // until on_catalog()
      }
      finished(job,
               {model::OperationStatus::not_installed, model::kOcfErrInstalled, where.missing});
      return;
    }
    if (!where.assistant.empty()) {
      job->script_timeout =
          std::exchange(job->request.timeout, std::min(job->request.timeout, kObservationTimeout));
    }
    send_to(where.assistant.empty() ? where.host : where.assistant, job);
  }

  void send_to(const std::string& host, const JobPtr& job) {
    job->host = host;
    job->slot = host;
    // A script is a process of its own anyway.
    if (is_plugin(host) && !choose_slot(*job)) {
      finished(job, {model::OperationStatus::error, model::kOcfErrGeneric,
                     host_setup(options_, catalog_, host).name + " is temporarily disabled for " +
                         job->request.resource + ": it crashed its agent host process " +
                         std::to_string(Offenders::kGivenUp) + " times within ten minutes"});
      return;
    }
    job->routed = true;
    std::unique_ptr<HostSlot>& slot = slots_[job->slot];
    if (!slot) {
      HostSlot::Setup setup = host_setup(options_, catalog_, host);
      setup.cgroup_name = std::to_string(++last_slot_);
      if (job->slot != host) {
        setup.name += " (in a separate agent host for " + job->request.resource + ")";
      }
      slot = std::make_unique<HostSlot>(system_, std::move(setup), listener_of(job->slot));
    }
    slot->submit(job);
  }

  /// False: it is given up on. Not for a stop: what is not stopped must be fenced.
  bool choose_slot(Job& job) {
    const std::string& resource = job.request.resource;
    const auto standing = offenders_.standing(resource, system_.loop.steady());
    if (standing == Offenders::Standing::trusted && own_slots_.empty()) {
      return true;
    }
    const std::string own = job.host + "|" + resource;
    if (standing == Offenders::Standing::trusted) {
      if (own_slots_.erase(own) > 0) {
        // Not at once: we may have been called by that slot.
        system_.loop.post(while_alive_([this, own] {
          if (!own_slots_.contains(own)) {
            slots_.erase(own);
          }
        }));
      }
      return true;
    }
    job.slot = own;
    own_slots_.insert(own);
    return standing == Offenders::Standing::own_host || job.request.action == "stop";
  }

  HostSlot::Listener listener_of(const std::string& host) {
    return {
        .finished = [this](const JobPtr& ended,
                           Verdict&& verdict) { finished(ended, std::move(verdict)); },
        .changed = [this, host](const std::string& resource) { changed(host, resource); },
        .attribute = [this](const model::AttributeUpdate& update) { publish(update); },
        .progress =
            [this](const Job& job, const std::vector<std::string>& lines) {
              if (!is_recurring_monitor(job.request)) {
                reports_.set({Report::progress, job.request.resource, lines});
              }
            },
        .build = [this, host](const std::vector<std::string>& lines) { note_build(host, lines); },
        .gone =
            [this, host] {
              note_build(host, {});
              stop_watching(host);
            }};
  }

  void publish(const model::AttributeUpdate& update) const {
    if (on_attribute_) {
      on_attribute_(update);
    }
  }

  void note_build(const std::string& slot, const std::vector<std::string>& lines) {
    if (!own_slots_.contains(slot)) {
      reports_.set({Report::build, file_name(slot), lines});
    }
  }

  /// A host may only speak of what it watches, or begins to watch in the monitor that runs there: a
  /// change during the first monitor is told before that one's result.
  void changed(const std::string& host, const std::string& resource) {
    confirmations_.forget(resource);
    const auto watching = watched_.find(host);
    const auto queue = queues_.find(resource);
    const bool watches = watching != watched_.end() && watching->second.contains(resource);
    const bool begins = queue != queues_.end() && queue->second.front()->slot == host;
    if ((watches || begins) && on_change_) {
      on_change_(resource);
    }
  }

  /// What happened since it was watched last is not known.
  void stop_watching(const std::string& host) {
    const auto watching = watched_.find(host);
    if (watching == watched_.end()) {
      return;
    }
    const std::vector<std::string> resources(watching->second.begin(), watching->second.end());
    for (const std::string& resource : resources) {
      changed(host, resource);
    }
    watched_.erase(host);
  }

  /// Takes the answer of a partial plugin. False: the script runs now. Otherwise the verdict is the
  /// action's result.
  bool is_confirmed(const JobPtr& job, Verdict& verdict) {
    job->request.timeout = *std::exchange(job->script_timeout, std::nullopt);
    const bool has_answered = verdict.status == model::OperationStatus::done;
    if (has_answered) {  // Even without a watch, so that unwatch() frees the plugin's object.
      job->assistant = job->slot;
      job->assistant_watches = verdict.watched;
      watched_[job->slot].insert(job->request.resource);
    }
    if (job->interrupted || verdict.status == model::OperationStatus::cancelled) {
      return true;
    }
    if (!has_answered || verdict.declined || verdict.exit_code != model::kOcfOk) {
      confirmations_.doubt(job->request);
    } else if (auto last =
                   confirmations_.confirm(job->request, verdict.reason, system_.loop.steady())) {
      verdict = {.exit_code = last->exit_code,
                 .reason = std::move(last->reason),
                 .watched = last->watched};
      return true;
    }
    job->timed_out = job->suspect = false;
    job->output.clear();
    send_to(script_host(job->request.agent), job);
    return false;
  }

  void record_end(const Job& job, model::OperationStatus status, int exit_code) {
    started_.ended(job.request, status, exit_code);
    if (job.abandoned) {
      started_.lose_result(job.request.resource);
    }
  }

  void report_end(Job& job, const Verdict& verdict) {
    reports_.set({Report::progress, job.request.resource, {}});
    if (is_failure(job.request, verdict)) {
      reports_.set({Report::output, model::output_subject(job.request.resource, job.request.action),
                    std::move(job.output)});
    }
    if (auto update = verdict.status == model::OperationStatus::cancelled
                          ? std::nullopt
                          : details_.after(job.request, job.details)) {
      // It precedes the result, so an idle cluster has the details of all its actions.
      system_.loop.post(while_alive_([this, update = std::move(*update)] { publish(update); }));
    }
  }

  /// Records which agent hosts may send hints for the resource.
  void note_watch(const Job& job) {
    for (auto& [slot, resources] : watched_) {
      if (slot != job.slot && slot != job.assistant) {
        resources.erase(job.request.resource);
      }
    }
    watched_[job.slot].insert(job.request.resource);
  }

  /// Fencing must not depend on a plugin that has crashed or was given up on.
  bool needs_fence_script(const Job& job, const Verdict& verdict) const {
    return verdict.status == model::OperationStatus::error && !job.aborted && is_plugin(job.host) &&
           job.request.agent.standard == "stonith" &&
           has_script(system_.files, options_.scripts, job.request.agent);
  }

  void finished(const JobPtr& job, Verdict&& verdict) {
    if (verdict.offence && is_plugin(job->host)) {
      offenders_.record(job->request.resource, *verdict.offence, system_.loop.steady());
    }
    const bool is_observation = job->script_timeout.has_value();
    if (is_observation && !job->interrupted && !is_confirmed(job, verdict)) {
      return;
    }
    if (job->interrupted) {
      verdict = {
          .status = model::OperationStatus::cancelled, .reason = {}, .watched = verdict.watched};
    }
    if (verdict.declined && retry_as_script(job, verdict)) {
      return;
    }
    if (needs_fence_script(*job, verdict)) {
      send_to(kFenceHost, job);
      return;
    }
    // An impaired resource is active, whatever its exit code is.
    const auto finding = [&verdict] {
      return verdict.failure_kind == model::FailureKind::impaired ? model::kOcfOk
                                                                  : verdict.exit_code;
    };
    if (job->request.action != "start" && job->request.action != "monitor") {
      verdict.failure_kind = model::FailureKind::ordinary;
    }
    if (auto next = started_.after_adoption(job->request, verdict.status, finding())) {
      job->request = std::move(*next);
      job->request.agent = job->agent;
      activate(job);
      return;
    }
    if (std::string doubt = started_.doubt(job->request, verdict.status, finding());
        !doubt.empty()) {
      verdict.status = model::OperationStatus::done;
      verdict.exit_code = model::kOcfErrGeneric;
      verdict.failure_kind = model::FailureKind::ordinary;
      verdict.reason = verdict.reason.empty() ? std::move(doubt) : doubt + ": " + verdict.reason;
    }
    if (job->asked && !job->asked->agent.type.empty() &&
        StartedResources::is_over(job->request, verdict.status, finding())) {
      look_again(job);
      return;
    }
    job->request.agent = job->agent;
    record_end(*job, verdict.status, finding());
    jobs_.erase(job->request.call_id);
    if (verdict.kinds && (kinds_.size() < kMaxAgents || kinds_.contains(job->agent))) {
      kinds_[job->agent] = std::make_shared<const model::ParameterKinds>(*verdict.kinds);
    }
    if (!is_observation) {
      confirmations_.script_ended(job->request, verdict.status,
                                  {verdict.exit_code, verdict.watched, verdict.reason});
      if (verdict.watched) {
        note_watch(*job);
      }
    }
    verdict.watched = verdict.watched || job->assistant_watches;
    report_end(*job, verdict);
    complete(job, std::move(verdict));
    dequeue(job);
  }

  /// What was started here does not run any more; what is asked for may.
  void look_again(const JobPtr& job) {
    started_.forget(job->request.resource);
    job->request = std::move(*job->asked);
    job->asked.reset();
    activate(job);
  }

  /// True: the script has it now. Else the verdict says why it cannot.
  bool retry_as_script(const JobPtr& job, Verdict& verdict) {
    if (!job->request.force_shell && !job->aborted && is_plugin(job->host) &&
        has_script(system_.files, options_.scripts, job->request.agent)) {
      job->outcome.note = "shell agent used: " + verdict.reason;
      send_to(script_host(job->request.agent), job);
      return true;
    }
    // Other nodes may have the script. A probe with this result also keeps the resource from
    // starting here, so that no stop can fail.
    verdict.status = model::OperationStatus::not_installed;
    verdict.exit_code = model::kOcfErrInstalled;
    job->outcome.note = "these parameters require the agent's script, which is not installed";
    return false;
  }

  /// The completion comes from the reactor: never from inside run() or cancel().
  void complete(const JobPtr& job, Verdict&& verdict) {
    model::ActionOutcome& outcome = job->outcome;
    outcome.call_id = job->request.call_id;
    outcome.exit_code = verdict.exit_code;
    outcome.status = verdict.status;
    outcome.exit_reason = std::move(verdict.reason);
    outcome.watched = verdict.watched;
    outcome.failure_kind = verdict.failure_kind;
    if (const auto told = kinds_.find(job->agent); told != kinds_.end()) {
      outcome.kinds = told->second;
    }
    if (job->asked) {
      outcome.run_as = model::RunAs{job->agent, job->request.parameters};
    }
    const TimePoint now = system_.loop.steady();
    const TimePoint started = job->started.value_or(now);
    outcome.queued = started - job->submitted;
    outcome.took = now - started;
    system_.loop.post(while_alive_([job] { job->done(std::move(job->outcome)); }));
  }

  os::System system_;
  AgentExecutorOptions options_;
  StartedResources started_;
  std::map<model::AgentName, std::shared_ptr<const model::ParameterKinds>> kinds_;
  Catalog catalog_;
  bool catalog_known_ = false;
  std::unordered_map<std::uint64_t, JobPtr> jobs_;
  std::map<std::string, std::vector<JobPtr>> queues_;  // by resource; the head is the active one
  std::map<std::string, std::unique_ptr<HostSlot>> slots_;  // see Job::slot
  std::uint64_t last_slot_ = 0;
  Offenders offenders_;
  std::set<std::string> own_slots_;  // keys of slots for one resource alone
  std::map<std::string, std::unordered_set<std::string>> watched_;  // resources, by Job::slot
  Confirmations confirmations_;
  ReportPublisher reports_{system_.loop, [this](const auto& update) { publish(update); }};
  ReportedDetails details_;
  Backlog backlog_{system_.loop, jobs_, [this](const auto& update) { publish(update); }};
  ChangeListener on_change_;
  AttributeListener on_attribute_;
  AgentsListener on_agents_;
  std::optional<InstalledAgents> installed_;
  WhileAlive while_alive_;
};

AgentExecutor::AgentExecutor(os::System system, AgentExecutorOptions options)
    : engine_(std::make_unique<Engine>(system, std::move(options))) {}
AgentExecutor::~AgentExecutor() = default;

void AgentExecutor::run(model::ActionRequest request, Completion done) {
  engine_->run(std::move(request), std::move(done));
}

void AgentExecutor::take_turn(std::uint64_t id, const std::string& resource,
                              std::function<void()> granted) {
  engine_->take_turn(id, resource, std::move(granted));
}

void AgentExecutor::end_turn(std::uint64_t id) {
  engine_->end_turn(id);
}

bool AgentExecutor::cancel(std::uint64_t call_id) {
  return engine_->cancel(call_id);
}

void AgentExecutor::abandon() {
  engine_->abandon();
}

void AgentExecutor::on_attribute(AttributeListener listener) {
  engine_->on_attribute(std::move(listener));
}

void AgentExecutor::on_agents(AgentsListener listener) {
  engine_->on_agents(std::move(listener));
}

void AgentExecutor::on_change(ChangeListener listener) {
  engine_->on_change(std::move(listener));
}

void AgentExecutor::unwatch(const std::string& resource) {
  engine_->unwatch(resource);
}

std::vector<std::string> AgentExecutor::started() const {
  return engine_->started();
}

std::vector<std::string> AgentExecutor::notices() const {
  std::vector<std::string> notices;
  for (const BadPlugin& bad : catalog().bad) {
    if (host_pid(bad.file) != 0) {
      notices.push_back(
          formatted("agent plugin {} on this node is unusable ({}). The previous build stays in "
                    "use until mainstayd restarts. Install a working build",
                    bad.file, bad.reason));
    }
  }
  if (engine_->omits_details()) {
    notices.push_back(
        formatted("more than {} instances on this node report details. The details of the others "
                  "are ignored, so a broken replica among them is not reported",
                  ReportedDetails::kMaxInstances));
  }
  return notices;
}

void AgentExecutor::check(Invariants& invariants) const {
  engine_->check(invariants);
}

const Catalog& AgentExecutor::catalog() const {
  return engine_->catalog();
}

int AgentExecutor::host_pid(const std::string& plugin_file) const {
  return engine_->host_pid(plugin_file);
}

}  // namespace mainstay::executor
