// SPDX-License-Identifier: Apache-2.0
// Applies the ordered messages about actions, and passes them on to the DC and to the executing
// node.
#pragma once

#include "core/controller/context/history.h"
#include "core/controller/handlers/attribute_handler.h"
#include "core/controller/handlers/local_actions.h"

namespace mainstay::controller {

class ActionHandler {
 public:
  struct Parts {
    Replica& replica;
    History& history;
    LiveMigrations& migrations;
    RemoteSessions& sessions;
    DesignatedController& dc;
    LocalActions& local;
    AttributeHandler& attributes;
  };
  ActionHandler(Context& node, Parts parts) : node_(node), parts_(parts) {}

  void apply(WallTime sent, const RunActions& message);
  void apply(WallTime sent, const OperationResult& message);
  void apply(const OperationCancelled& message);
  void apply(WallTime sent, const OperationLost& message);

 private:
  std::optional<int> lost_role(const OperationResult& result) const;
  void dispatch(const DispatchedAction& action, bool is_check);
  void record(WallTime sent, const OperationResult& message);
  void note_result(const OperationResult& result);

  Context& node_;
  Parts parts_;
};

}  // namespace mainstay::controller
