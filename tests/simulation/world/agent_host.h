// SPDX-License-Identifier: Apache-2.0
// mainstay-agent-host, as the executor sees it through host_protocol.h.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/executor/host_protocol.h"
#include "tests/simulation/world/agent_run.h"
#include "tests/simulation/world/helper.h"

namespace mainstay::simulation {

/// What `mainstay-agent-host --catalog` prints with the scenario's setting `agents`.
std::string agent_catalog(const World& world);

class AgentHost final : public Helper, private AgentContext {
 public:
  /// `plugin` is empty for a host of scripts.
  AgentHost(Place place, Listener listener, std::string plugin);
  AgentHost(const AgentHost&) = delete;
  AgentHost& operator=(const AgentHost&) = delete;
  ~AgentHost() override;

  bool is_plugin() const { return !plugin_.empty(); }
  /// Sends a hint if it watches the resource.
  void on_service_changed(const std::string& resource);
  /// Ends the script that leads the process group, if this host runs it.
  void kill_group(int process_group);

 private:
  struct Running {
    std::string resource;
    int process_group = 0;
  };

  void receive(const std::string& bytes) override;
  void on_death() override;
  void set_attribute(const model::AttributeUpdate& update) override;
  void during_action(Duration delay, std::function<void()> callback) override {
    after(delay, std::move(callback));
  }

  void run(const executor::RunFrame& frame);
  void observe(const executor::RunFrame& frame);
  void send_frame(const executor::Frame& frame);

  std::string plugin_;
  std::map<std::uint64_t, Running> running_;
  std::set<std::string> watched_;
};

}  // namespace mainstay::simulation
