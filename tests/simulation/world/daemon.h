// SPDX-License-Identifier: Apache-2.0
// One mainstayd or mainstay-remoted process: the product's node on the simulated operating system.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "core/membership/membership.h"
#include "core/node/cluster_role.h"
#include "tests/simulation/world/links.h"
#include "tests/simulation/world/process_loop.h"
#include "tests/simulation/world/programs.h"

namespace mainstay::simulation {

class Daemon final : private os::ServiceManager, private node::Clients {
 public:
  using ReplyHandler = std::function<void(const ipc::Reply&)>;

  Daemon(World& world, Node& node);
  Daemon(const Daemon&) = delete;
  Daemon& operator=(const Daemon&) = delete;
  ~Daemon() override;

  /// Call it once the node has this daemon.
  void start();

  /// Null before the first view, and when the daemon exits.
  const controller::Controller* controller() const;
  bool has_exited() const { return !role_; }
  int level() const { return level_; }
  bool has_open_requests() const { return !requests_.empty(); }
  ProcessLoop& loop() { return loop_; }

  /// For a client, which ends when its daemon does and waits while that hangs.
  void after(Duration delay, std::function<void()> callback);
  void request(ipc::Request request, ReplyHandler handler, const cib::User& user = {});
  /// For the events of links and agents.
  void handle(const controller::Event& event);
  /// Sends SIGTERM.
  void terminate();

 private:
  void notify(const std::string& assignments) override;
  bool is_systemd() const override { return true; }
  std::optional<std::chrono::microseconds> timeout() const override;
  void answer(std::uint64_t id, ipc::Reply reply) override;
  void close() override {}

  Status start_cluster_role();
  void observe(const controller::Effect& effect);
  void supervise();
  void exit(int status);
  void await_farewell(int status, TimePoint deadline);

  World& world_;
  Node& machine_;
  const int level_;  ///< An upgrade takes effect in the next process.
  /// A restart without a hand-over is a shutdown, which shutdown-escalation ends on purpose.
  bool has_escalated_ = false;
  TimePoint last_sign_of_life_;
  std::map<std::uint64_t, ReplyHandler> requests_;
  std::uint64_t last_request_ = 0;
  WhileAlive while_alive_;

  ProcessLoop loop_;
  Programs programs_;
  NodeLinks links_;
  std::unique_ptr<membership::Membership> membership_;
  std::optional<node::Node> node_;
  std::unique_ptr<node::Role> role_;
};

}  // namespace mainstay::simulation
