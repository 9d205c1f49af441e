// SPDX-License-Identifier: Apache-2.0
// ocf:mainstay:postgresql: its description, and the translation of its actions into OCF results.
#include <array>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "core/base/format.h"
#include "core/base/words.h"
#include "plugins/postgresql/instance.h"
#include "plugins/postgresql/origin.h"
#include "plugins/postgresql/repair.h"

namespace mainstay::postgresql {
namespace {

using agent::ActionContext;
using agent::ActionResult;

constexpr std::array kParameters{
    agent::Parameter{.name = "pgdata",
                     .shortdesc = "Data directory",
                     .longdesc = "The data directory. One node has the database in it. On the "
                                 "others, it is missing, is empty or has an unused cluster.",
                     .required = true,
                     .unique = true},
    agent::Parameter{.name = "mode",
                     .shortdesc = "What commits wait for",
                     .longdesc = "sync: commits wait for all working replicas, and continue when "
                                 "none is left. strict: commits also wait while no replica is "
                                 "left. async: commits never wait, so a failover can lose some.",
                     .default_value = "sync",
                     .reloadable = true,
                     .values = "sync strict async"},
    agent::Parameter{
        .name = "async_nodes",
        .shortdesc = "Nodes for which commits never wait",
        .longdesc =
            "Names of nodes, separated by commas or spaces. Their replicas are never promoted.",
        .reloadable = true},
    agent::Parameter{.name = "max_lag",
                     .shortdesc = "Lag at which a replica counts as current",
                     .longdesc = "A replica becomes synchronous when it lacks less WAL than this. "
                                 "In the mode async, only such a replica is promoted.",
                     .default_value = "16MB",
                     .reloadable = true},
    agent::Parameter{.name = "max_replay_lag",
                     .shortdesc = "Most WAL that a promotion may have to replay",
                     .longdesc = "A replica with more received but unreplayed WAL is promoted only "
                                 "after it has caught up.",
                     .default_value = "1GB",
                     .reloadable = true},
    agent::Parameter{.name = "max_retained_wal",
                     .shortdesc = "Most WAL that is kept for an absent node",
                     .longdesc = "A node that has missed more WAL receives a new copy. The "
                                 "retained WAL also never exceeds the free space.",
                     .default_value = "10GB",
                     .reloadable = true},
    agent::Parameter{.name = "replication_network",
                     .shortdesc = "Network for the replication",
                     .longdesc = "A network such as 192.168.10.0/24, in which each node has an "
                                 "address. The default is the address of corosync's first link."},
    agent::Parameter{.name = "connection_options",
                     .shortdesc = "libpq options between the nodes",
                     .longdesc = "Added to every connection to another node, for example "
                                 "sslmode=verify-full. The host name is the name of the node.",
                     .reloadable = true},
    agent::Parameter{
        .name = "user",
        .shortdesc = "System user of the server",
        .longdesc = "It must be able to connect to the database postgres as the superuser of the "
                    "same name, through the Unix socket and without a password.",
        .default_value = "postgres"},
    agent::Parameter{
        .name = "bindir",
        .shortdesc = "Directory of PostgreSQL's programs",
        .longdesc = "The default is the distribution's directory for the version of the data."},
    agent::Parameter{.name = "config",
                     .shortdesc = "Path of postgresql.conf",
                     .longdesc = "The default is Debian's file for this data directory, or else "
                                 "the file in the data directory."},
    agent::Parameter{.name = "notes",
                     .shortdesc = "Directory for the agent's own files",
                     .longdesc = "It has this node's password and its note about the data. It must "
                                 "not be restored together with the data.",
                     .default_value = "/var/lib/mainstay-postgresql"},
};

constexpr std::array kActions{
    agent::Action{.name = "start", .timeout_ms = 60'000},
    agent::Action{.name = "stop", .timeout_ms = 120'000},
    agent::Action{.name = "promote", .timeout_ms = 300'000},
    agent::Action{.name = "demote", .timeout_ms = 120'000},
    agent::Action{
        .name = "monitor", .timeout_ms = 20'000, .interval_ms = 1'000, .role = "Promoted"},
    agent::Action{
        .name = "monitor", .timeout_ms = 20'000, .interval_ms = 2'000, .role = "Unpromoted"},
    agent::Action{.name = "reload-agent"},
    agent::Action{.name = "validate-all"},
    agent::Action{.name = "meta-data", .timeout_ms = 5'000},
    agent::Action{.name = "adopt",
                  .timeout_ms = 60'000,
                  .description =
                      "Makes the data of this node the database. Commits that only other nodes "
                      "have are lost. Their data is moved aside, and replaced with a copy.",
                  .destructive = true},
    agent::Action{.name = "release",
                  .timeout_ms = 60'000,
                  .description =
                      "Lets the primary's commits continue without the replicas that are "
                      "down, while the resource is unmanaged or in maintenance mode."},
    agent::Action{.name = "reinit",
                  .timeout_ms = 60'000,
                  .description = "Replaces the data of this node with a copy of the primary. The "
                                 "old data is moved aside, or is deleted with discard=true.",
                  .arguments = "discard",
                  .destructive = true},
};

constexpr agent::Description kDescription{
    .provider = "mainstay",
    .type = "postgresql",
    .shortdesc = "PostgreSQL with synchronous replication and automatic repair",
    .longdesc =
        "Runs PostgreSQL 15 or later as a promotable clone. The agent sets up the replication, and "
        "rewinds or copies a node that cannot follow the primary. No automatic action loses an "
        "acknowledged commit, except in the mode async.",
    .parameters = kParameters,
    .actions = kActions,
};

/// Lets a monitor request the next one, for as long as the resource is watched.
class Hints {
 public:
  agent::WatchStart begin(const ActionContext& context, const agent::Watcher& watcher) {
    agent::WatchStart begun = exits_.begin(context, watcher);
    if (begun.watch) {
      target_ = std::make_shared<Target>(watcher);
      begun.watch = std::make_unique<Watch>(target_, std::move(begun.watch));
    }
    return begun;
  }

  void request_monitor() const {
    if (target_) {
      const std::lock_guard lock(target_->mutex);
      if (target_->watcher) {
        target_->watcher->changed();
      }
    }
  }

  void follow(const Site& site) {
    const auto job = agent::job_status(site.context, kRepairJob);
    const auto process = job && job->process ? job->process : site.server.find();
    if (process && !exits_.follow(site.context, *process)) {
      request_monitor();
    }
  }

 private:
  struct Target {
    explicit Target(const agent::Watcher& first) : watcher(first) {}
    std::mutex mutex;
    std::optional<agent::Watcher> watcher;
  };

  class Watch final : public agent::Watch {
   public:
    Watch(std::shared_ptr<Target> target, std::unique_ptr<agent::Watch> exits)
        : target_(std::move(target)), exits_(std::move(exits)) {}
    Watch(const Watch&) = delete;
    Watch& operator=(const Watch&) = delete;
    ~Watch() override {
      const std::lock_guard lock(target_->mutex);
      target_->watcher.reset();
    }

   private:
    std::shared_ptr<Target> target_;
    std::unique_ptr<agent::Watch> exits_;
  };

  agent::ProcessWatch exits_;
  std::shared_ptr<Target> target_;
};

std::string release(Site& site) {
  site.refresh();
  if (!site.database() || site.database()->set.primary != site.self || !site.view().is_durable) {
    throw Failure("this node is not the recorded primary, or the record is not durable");
  }
  Session session = site.server.connect(site.limit(kQueryPatience));
  const Nodes replicas = Leader().release_commits(site, session);
  return replicas.empty()
             ? "commits wait for no replica"
             : "commits wait only for " + join(Strings(std::from_range, replicas), ", ");
}

/// Returns false if the monitor must end instead.
bool pause_until_next_look(const ActionContext& context, const agent::detail::Deadline& deadline) {
  agent::detail::Deadline(std::min(deadline.left(), 10ms)).wait(std::span<pollfd>());
  return !deadline.has_passed() && !context.is_cancelled();
}

class PostgresqlAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    return change(context, [this](Site& site) {
      site.refresh();
      if (!site.view().obstacle.empty()) {
        // A node that sees no cluster, such as a remote node, must not stop the other servers.
        return site.view().nodes.empty() ? ActionResult::not_installed(site.view().obstacle)
                                         : ActionResult::misconfigured(site.view().obstacle);
      }
      if (site.context.meta("promoted-max") != "1") {
        return ActionResult::misconfigured(
            "the resource must be a promotable clone with one promoted instance");
      }
      instance_.start(site);
      return ActionResult::ok();
    });
  }

  ActionResult stop(const ActionContext& context) override {
    context.delete_notice();
    return change(context, [this](Site& site) {
      instance_.stop(site);
      return ActionResult::ok();
    });
  }

  ActionResult promote(const ActionContext& context) override {
    return change(context, [this](Site& site) {
      try {
        const Condition condition = instance_.promote(site);
        announce(site, condition);
        describe(site, condition);
        return ActionResult::ok();
      } catch (const std::exception&) {
        site.context.set_promotion_score("-INFINITY");
        throw;
      }
    });
  }

  ActionResult demote(const ActionContext& context) override {
    return change(context, [this](Site& site) {
      instance_.demote(site);
      return ActionResult::ok();
    });
  }

  ActionResult monitor(const ActionContext& context) override {
    return with_site(context, [this](Site& site) {
      return Instance::is_active(site) ? attend(site) : report_stopped(site);
    });
  }

  ActionResult reload(const ActionContext& context) override {
    read_parameters(context);
    return ActionResult::ok();
  }

  ActionResult validate_all(const ActionContext& context) override {
    read_parameters(context);
    const agent::RecordView view = agent::read_record(context);
    if (!view.limitation.empty()) {
      context.log(agent::LogSeverity::warning, view.limitation);
    }
    return view.obstacle.empty() ? ActionResult::ok() : ActionResult::misconfigured(view.obstacle);
  }

  ActionResult custom_action(const ActionContext& context) override {
    return with_site(context, [&context](Site& site) {
      if (context.action() == "adopt") {
        return ActionResult{agent::OcfExitCode::success, adopt(site)};
      }
      if (context.action() == "release") {
        return ActionResult{agent::OcfExitCode::success, release(site)};
      }
      if (context.action() == "reinit") {
        return ActionResult{agent::OcfExitCode::success,
                            reinit(site, agent::is_true(context.argument("discard").value_or("")))};
      }
      if (!agent::is_job(context) ||
          (context.action() != kRepairJob && context.action() != kTidyJob)) {
        return ActionResult::unimplemented();
      }
      context.action() == kRepairJob ? repair_data(site) : tidy_data(site);
      return ActionResult::ok();
    });
  }

  agent::WatchStart watch(const ActionContext& context, const agent::Watcher& watcher) override {
    return hints_.begin(context, watcher);
  }

 private:
  template <class Work>
  static ActionResult with_site(const ActionContext& context, Work work) {
    const std::string user(context.parameter("user"));
    const auto account = find_account(user);
    if (!account || !context.parameter("pgdata").starts_with('/')) {
      read_parameters(context);
      return context.refuse(ActionResult::not_installed(
          formatted("the user {} does not exist. Install PostgreSQL", user)));
    }
    Site site(context, *account);
    return work(site);
  }

  template <class Work>
  ActionResult change(const ActionContext& context, Work work) {
    is_in_transition_ = true;
    return with_site(context, work);
  }

  /// No stop follows a probe that reports "not running", so remaining backends are a failure.
  static ActionResult report_stopped(Site& site) {
    site.refresh();
    announce(site, {.phase = Phase::stopped});
    return site.server.has_processes()
               ? ActionResult::failed("the postmaster has exited, but its backends are running")
               : ActionResult::not_running();
  }

  /// Looks again and again while something is under way. The cluster's transition waits for a probe
  /// and for the first monitor, so those look once, and request the next monitor.
  ActionResult attend(Site& site) {
    const ActionContext& context = site.context;
    const agent::detail::Deadline deadline(
        std::exchange(is_in_transition_, false) || context.is_probe() ? 0ms : site.limit(2s));
    Condition condition;
    bool is_busy = false;
    do {
      condition = instance_.look(site);
      if (!condition.failure.empty()) {
        announce(site, {.phase = Phase::stopped});
        return condition.phase == Phase::primary ? ActionResult::failed_promoted(condition.failure)
                                                 : ActionResult::failed(condition.failure);
      }
      announce(site, condition);
      is_busy = condition.is_busy && busy_.observe(condition.summary + site.view().version) < 5s;
    } while (is_busy && pause_until_next_look(context, deadline));
    describe(site, condition);
    // Most problems end by themselves within moments.
    if (condition.notice.empty()) {
      context.delete_notice();
    }
    if (troubled_.observe(condition.notice.empty() ? "no" : "yes") >= 3s &&
        !condition.notice.empty()) {
      context.set_notice(condition.notice);
    }
    hints_.follow(site);
    if (is_busy) {
      hints_.request_monitor();
    }
    return condition.phase == Phase::primary ? ActionResult::promoted() : ActionResult::ok();
  }

  Instance instance_;
  Hints hints_;
  bool is_in_transition_ = true;
  Steadiness busy_;
  Steadiness troubled_;
};

}  // namespace
}  // namespace mainstay::postgresql

MAINSTAY_AGENT_PLUGIN(mainstay::postgresql::PostgresqlAgent, mainstay::postgresql::kDescription)
