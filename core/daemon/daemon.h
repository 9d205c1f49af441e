// SPDX-License-Identifier: Apache-2.0
// The daemon: turns readiness into events, hands them to the controller and performs its effects.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/while_alive.h"
#include "core/cib_store/cib_store.h"
#include "core/controller/controller.h"
#include "core/daemon/alerts/alert_agents.h"
#include "core/daemon/audit.h"
#include "core/daemon/cib_writer.h"
#include "core/daemon/cluster_engine.h"
#include "core/daemon/control_socket.h"
#include "core/daemon/history_log.h"
#include "core/daemon/options.h"
#include "core/daemon/remote_links.h"
#include "core/daemon/rest_policy.h"
#include "core/daemon/service_manager.h"
#include "core/daemon/timer_table.h"
#include "core/daemon/watchdog.h"
#include "core/daemon/worker.h"
#include "core/executor/executor.h"
#include "core/executor/timer_service.h"
#include "core/membership/membership.h"
#include "core/metrics/counters.h"

namespace mainstay::daemon {

/// Threading: reactor only. Everything given outlives the daemon.
class Daemon final : public membership::Listener {
 public:
  struct Parts {
    boost::asio::io_context& io;
    const Options& options;
    membership::Membership& membership;
    executor::Executor& executor;
    executor::TimerService& timers;
  };

  /// What is on disk, and the right to write there.
  struct Store {
    UniqueFd lock;
    cib_store::Loaded loaded;
    bool lost = false;  ///< no stored configuration was readable, so `loaded` is empty
  };

  /// `corosync`: what the membership is.
  Daemon(const Parts& parts, Store store, bool corosync);

  /// Opens the control socket, catches signals and joins the cluster; then the io_context runs
  /// until we left.
  Status start();

  /// 0 after an ordered departure.
  int exit_code() const { return exit_code_; }

  void on_view(const model::View& view) override;
  void on_message(std::uint32_t from, std::string_view payload) override;
  void on_disconnected(const Error& reason) override;

 private:
  struct Performer;

  void handle(const controller::Event& event);
  void perform(const controller::Event& event);
  void create_controller(const model::View& view);
  void await_corosync_conf();
  void refuse(const controller::Event& event);
  ControlSocket::Handlers client_handlers();
  void on_request(std::uint64_t id, ipc::Request&& request, const Peer& peer);
  void answer(std::uint64_t id, ipc::Reply reply);
  void run(controller::RunAction&& action);
  void on_finished(const std::string& resource, model::ActionOutcome outcome);
  void await_signal();
  void on_signal(int signal);
  void reload();
  void stop_or_hand_over();
  void shut_down();
  void hand_over();
  void beat();
  void tell_watchdog(const model::View& view);
  bool stood_still();
  void notice(std::string text);
  void leave();
  ipc::ClusterStatus status(bool is_restricted = false);
  ipc::Reply status_for(const Peer& peer, const ipc::QueryStatus& query);
  void tell_onlookers();
  void notice_agent_note(const std::string& resource, const std::string& note);

  Parts parts_;
  bool corosync_;
  bool store_lost_;
  /// corosync.conf is missing, and the store is a cluster's: running alone would be a split brain.
  bool awaits_corosync_conf_;
  std::vector<std::string> notices_;
  std::map<std::string, std::string> agent_notes_;  // resource -> how it is run, if not natively
  std::optional<cib::Version> notes_fit_;  // the configuration that has all their resources
  std::map<std::uint64_t, std::string> onlookers_;  // AwaitChange -> the state it has seen
  bool onlookers_due_ = false;
  cib::Document stored_;    // until there is a controller
  cib::Accepted accepted_;  // found with it
  std::optional<controller::Controller>
      controller_;  // from the first view on: only then we know who we are
  CibWriter writer_;
  ControlSocket socket_;
  Audit audit_;
  HistoryLog history_;
  Worker planner_{parts_.io};
  RestPolicy rest_policy_;
  ServiceManager manager_;
  Watchdog watchdog_;
  /// What the cluster knows of it. None at first: the previous daemon may have had a watchdog.
  std::optional<std::chrono::seconds> told_watchdog_;
  std::optional<std::string> watchdog_obstacle_;
  ClusterEngine engine_;
  RestartQuery list_jobs_;
  alerts::AlertAgents alert_agents_;
  std::uint64_t alert_calls_ = 0;
  metrics::Counters counters_;
  boost::asio::signal_set signals_;
  boost::asio::steady_timer heartbeat_;
  TimerTable timers_{parts_.timers, [this](const controller::Event& event) { handle(event); }};
  RemoteLinks links_{parts_.io, parts_.options.libexec_dir + "/mainstay-remote-link",
                     [this](const controller::Event& event) { handle(event); }, client_handlers()};
  std::size_t changing_ = 0;   // actions that run and change a resource's state
  bool handing_over_ = false;  // nothing begins any more; what runs comes to its end
  std::vector<controller::RunAction> postponed_;  // in case that we are stopped after all
  bool shutting_down_ = false;
  bool leaving_ = false;
  int exit_code_ = 0;
  WhileAlive while_alive_;
};

}  // namespace mainstay::daemon
