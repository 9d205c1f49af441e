// SPDX-License-Identifier: Apache-2.0
// Tells this node, and the remote nodes whose sessions it holds, which units they must guard.
#pragma once

#include <optional>

#include "core/controller/context/context.h"
#include "core/controller/remote/remote_sessions.h"
#include "core/model/managed_unit.h"

namespace mainstay::controller {

class UnitGuards {
 public:
  UnitGuards(Context& node, RemoteSessions& sessions) : node_(node), sessions_(sessions) {}

  /// After each event. It follows the configuration at once, and the status when the cluster is
  /// idle.
  void advance();

 private:
  Context& node_;
  RemoteSessions& sessions_;
  std::optional<cib::Version> seen_;
  model::ManagedUnits all_;
  std::optional<model::ManagedUnits> own_;
};

}  // namespace mainstay::controller
