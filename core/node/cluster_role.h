// SPDX-License-Identifier: Apache-2.0
// The role of mainstayd: it connects the controller to the membership, the disk and the clients.
#pragma once

#include <optional>
#include <string>

#include "core/alerts/alert_agents.h"
#include "core/cib/excerpt.h"
#include "core/controller/controller.h"
#include "core/membership/membership.h"
#include "core/metrics/counters.h"
#include "core/node/audit.h"
#include "core/node/cib_writer.h"
#include "core/node/cluster_engine.h"
#include "core/node/history_log.h"
#include "core/node/load_limit.h"
#include "core/node/node.h"
#include "core/node/notices.h"
#include "core/node/relayed_requests.h"
#include "core/node/rest_policy.h"
#include "core/node/role_answers.h"
#include "core/node/stored_cib.h"
#include "core/node/subscribers.h"
#include "core/os/worker.h"

namespace mainstay::node {

/// Only a simulation changes these.
struct Tuning {
  int level = controller::kLevel;          ///< a lower one imitates an earlier release
  controller::Scheduler scheduler = {};    ///< replaces the scheduler
  std::size_t large_cib = cib::kLargeCib;  ///< a CIB with more elements is scheduled in a thread
  bool does_housekeeping = true;  ///< records the history and compacts the CIB, which take time
};

class ClusterRole final : public Role, private membership::Listener {
 public:
  static constexpr Service kService{"mainstayd.service", "restart-record"};

  /// The objects outlive the role.
  struct Parts {
    membership::Membership& membership;
    OutgoingLinks& links;
    bool has_corosync = true;  ///< whether `membership` uses it
    int store_lock = -1;       ///< see CibWriter::Place
    std::string process_id;    ///< unique among the running processes of this machine
  };

  ClusterRole(Node& node, Parts parts, StoredCib stored, Tuning tuning = {});

  /// Null before the first view, which provides this node's identity.
  const controller::Controller* controller() const { return controller_ ? &*controller_ : nullptr; }
  /// For when log lines may have been dropped.
  void request_checkpoint() { history_.request_checkpoint(); }

  void on_request(std::uint64_t id, ipc::Request&& request, const Peer& peer) override;
  void on_client_gone(std::uint64_t id) override;

 private:
  struct Performer;

  Status start() override;
  std::vector<controller::Effect> decide(const controller::Event& event, Now now) override;
  void perform(controller::Effect& effect) override;
  void after_event() override { subscribers_.review_soon(); }
  bool is_in_contact() const override;
  bool may_restart() const override { return !controller_ || controller_->info().may_restart; }
  bool requires_this_release() const override;
  bool awaits_disk() const override { return writer_.may_take_long(); }
  bool owes_results() const override;
  bool needs_watchdog() const override;
  bool is_healthy() const override { return !planner_.is_stuck(); }
  void check(Invariants& invariants) override;
  void on_beat() override;
  void on_agent_note(const std::string& resource, const std::string& note) override {
    notices_.set_agent_note(resource, note);
  }
  void on_shutdown() override;
  void on_exit() override;
  void await_children(const std::function<void()>& done) override { alert_agents_.drain(done); }

  void on_view(const model::View& view) override;
  void on_message(std::uint32_t from, std::string_view payload) override;
  void on_disconnected(const Error& reason) override;

  void create_controller(const model::Node& self);
  void announce_watchdog(const model::View& view);
  std::vector<controller::Effect> hold_or_refuse(const controller::Event& event);
  void release_early_requests();
  std::optional<model::Node> identity_for_shutdown() const;
  void shut_down_without_view();
  const cib::Document& cib() const {
    return controller_ ? controller_->cib() : stored_.loaded.document;
  }
  RoleAnswers::Moment moment() const;
  ipc::Reply role_reply(const std::string& resource, const Peer& peer);
  ipc::Reply record_reply(const std::string& resource, const Peer& peer);
  ipc::ClusterStatus status(bool is_restricted);
  std::vector<std::string> notices(const controller::ClusterInfo& info);
  void answer(std::uint64_t id, ipc::Reply reply);

  Node& node_;
  os::System system_;
  Parts parts_;
  Tuning tuning_;
  /// corosync.conf is missing, and the store is a cluster's: running alone would be a split brain.
  bool awaits_corosync_conf_;
  bool is_shutting_down_ = false;
  Notices notices_;
  StoredCib stored_;  ///< until there is a controller
  std::optional<controller::Controller> controller_;
  /// systemd reports the daemon as started before the first view, which usually follows
  /// immediately. The requests wait for it, at most until `early_deadline_`.
  std::optional<std::vector<controller::Event>> early_requests_;
  os::Timer early_deadline_{system_.loop};
  CibWriter writer_;
  ClusterEngine engine_;
  os::Worker planner_{system_.loop};
  RestPolicy rest_policy_;
  LoadLimit load_limit_{system_.files};
  /// The timeout that the cluster has. None at first: the previous daemon may have had a watchdog.
  std::optional<std::chrono::seconds> announced_watchdog_;
  std::optional<std::string> watchdog_obstacle_;

  RelayedRequests relayed_{system_.loop, parts_.links, *this};
  Subscribers subscribers_;
  RoleAnswers roles_{system_.files, node_.settings().run_dir};
  Audit audit_;
  HistoryLog history_;
  alerts::AlertAgents alert_agents_;
  std::uint64_t alert_calls_ = 0;
  metrics::Counters counters_;
};

}  // namespace mainstay::node
