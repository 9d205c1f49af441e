// SPDX-License-Identifier: Apache-2.0
// One process's connection to the simulated corosync.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

#include "core/membership/link.h"

namespace mainstay::simulation {

class Corosync;

/// It may outlive its corosync, and then only fails.
class CpgClient final : public membership::Link {
 public:
  /// corosync must be running. `on_ready` is called whenever there may be something to take.
  CpgClient(Corosync& corosync, membership::Process process, std::function<void()> on_ready);
  CpgClient(const CpgClient&) = delete;
  CpgClient& operator=(const CpgClient&) = delete;
  ~CpgClient() override;

  bool has_cpg() const { return !cpg_.empty(); }
  bool has_quorum() const { return !quorum_.empty() || corosync_ == nullptr; }

  membership::Process self() const override { return process_; }
  Result<Sent> join() override;
  Result<Sent> leave() override;
  Result<Sent> send(std::string_view payload) override;
  Result<std::optional<membership::CpgEvent>> take_cpg() override;
  Result<std::vector<membership::QuorumChanged>> take_quorum() override;
  Result<bool> take_configuration_changed() override;
  Result<Configuration> configuration() override;

  // For corosync
  void on_message(const membership::Message& message);
  void on_ring(const membership::RingChanged& ring);
  /// A process that joins learns of its own arrival first, and then of the current ring.
  void on_group(const membership::GroupChanged& change, const membership::RingChanged& ring);
  void on_quorum(const membership::QuorumChanged& change);
  void on_reload();
  void on_corosync_ended();

 private:
  enum class State : std::uint8_t { out, joining, in };

  Result<Sent> may_request() const;
  void push(membership::CpgEvent event);

  Corosync* corosync_;
  membership::Process process_;
  std::function<void()> on_ready_;
  State state_ = State::out;
  std::deque<membership::CpgEvent> cpg_;
  std::vector<membership::QuorumChanged> quorum_;
  bool has_reloaded_ = false;
};

}  // namespace mainstay::simulation
