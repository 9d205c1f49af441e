// SPDX-License-Identifier: Apache-2.0
// The role of mainstay-remoted: it connects RemoteController to the links and the local clients.
#pragma once

#include <optional>
#include <string>

#include "core/base/while_alive.h"
#include "core/node/links.h"
#include "core/node/node.h"
#include "core/remote/remote_controller.h"
#include "core/remote/request_relay.h"
#include "core/remote/status_copy.h"

namespace mainstay::remote {

class RemoteRole final : public node::Role {
 public:
  static constexpr node::Service kService{"mainstay-remoted.service", "remote-restart-record"};

  /// `node` and `links` outlive the role. `life` must differ for every process on every machine.
  RemoteRole(node::Node& node, node::Links& links, std::string life);

  void on_request(std::uint64_t id, ipc::Request&& request, const node::Peer& peer) override;
  void on_client_gone(std::uint64_t id) override {
    node_.holds().remove(id);
    relay_.withdraw(id);
  }

 private:
  Status start() override;
  std::vector<controller::Effect> decide(const controller::Event& event, Now now) override;
  void perform(controller::Effect& effect) override;
  void after_event() override;
  bool is_in_contact() const override;
  bool may_restart() const override { return true; }
  bool owes_results() const override { return controller_->has_reports() || relay_.has_queued(); }
  /// The controller withdraws the watchdog with its Left effect.
  bool needs_watchdog() const override { return true; }
  void check(Invariants& invariants) override { controller_->check(invariants); }
  void on_shutdown() override;

  void beat_links();
  StatusCopy::Send sender();
  void take_reply(const controller::Relayed& reply);
  StatusCopy& copy_for(const ipc::QueryStatus& query);
  bool is_own(const ipc::ChangeAttribute& request) const;
  /// These leave the request in the relay if only the cluster can answer it.
  void answer_alone(std::uint64_t id, const ipc::ChangeAttribute& request);
  void answer_alone(std::uint64_t id, const ipc::QueryStatus& query);
  template <class Request>
  void answer_soon(std::uint64_t id, const Request& request, bool may_relay = true);

  node::Node& node_;
  os::Loop& loop_;
  node::Links& links_;
  std::string life_;
  RequestRelay relay_;
  StatusCopy attributes_;  ///< They stay current when the whole CIB is too large for that.
  StatusCopy everything_;
  os::Timer next_beat_{loop_};
  std::optional<RemoteController> controller_;  ///< from start() on
  WhileAlive while_alive_;
};

}  // namespace mainstay::remote
