// SPDX-License-Identifier: Apache-2.0
// Changes of the CIB: the requests of clients, and the ordered messages.
#pragma once

#include <cstdint>

#include "core/controller/context/history.h"
#include "core/controller/handlers/local_actions.h"
#include "core/controller/join/join.h"
#include "core/controller/remote/remote_sessions.h"

namespace mainstay::controller {

class ChangeHandler {
 public:
  struct Parts {
    Replica& replica;
    History& history;
    Clients& clients;
    RemoteSessions& sessions;
    DesignatedController& dc;
    LocalActions& local;
    Join& join;
  };
  ChangeHandler(Context& node, Parts parts) : node_(node), parts_(parts) {}

  void on(const ChangeCib& event);
  void on(const ReplaceCib& event);
  void apply(std::uint32_t from, WallTime sent, const EditCib& message);
  void apply(std::uint32_t from, WallTime sent, const SwapCib& message);
  void apply(std::uint32_t from, WallTime sent, const AdoptConfiguration& message);

 private:
  template <class Request>
  Status apply_and_record(std::uint32_t from, WallTime sent, const Request& message);
  void answer_change(std::uint32_t from, std::uint64_t request, const Status& done,
                     bool is_configuration);

  Context& node_;
  Parts parts_;
};

}  // namespace mainstay::controller
