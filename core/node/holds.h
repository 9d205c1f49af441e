// SPDX-License-Identifier: Apache-2.0
// The ipc::Hold requests of this node's clients.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "core/base/while_alive.h"
#include "core/executor/agent_executor.h"
#include "core/node/clients.h"

namespace mainstay::node {

class Holds {
 public:
  static constexpr std::size_t kMaxOfEachKind = 32;

  using Publish = std::function<void(const model::AttributeUpdate&)>;
  /// `publish` receives the values of ipc::kProceduresAttribute and model::kTurnAttribute.
  Holds(os::Loop& loop, executor::AgentExecutor& executor, Clients& clients, Publish publish)
      : loop_(loop), executor_(executor), clients_(clients), publish_(std::move(publish)) {}

  /// Answers the request when it is granted. The caller answers with the error of a refusal.
  Status add(std::uint64_t id, const ipc::Hold& hold, const Peer& peer);
  /// Ignores an unknown ID.
  void remove(std::uint64_t id);
  /// Replaces the values that an earlier daemon has left.
  void publish() const;

 private:
  void publish_procedures() const;
  void publish_turns() const;

  os::Loop& loop_;
  executor::AgentExecutor& executor_;
  Clients& clients_;
  Publish publish_;
  std::map<std::uint64_t, os::Timer> turns_;  ///< with the timer of their limit
  std::map<std::uint64_t, std::string> procedures_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::node
