// SPDX-License-Identifier: Apache-2.0
// Transient node attributes: the requests of clients, and the ordered messages.
#pragma once

#include <cstdint>
#include <string>

#include "core/controller/clients/clients.h"
#include "core/controller/dc/designated_controller.h"
#include "core/controller/local/attribute_sender.h"
#include "core/controller/remote/remote_sessions.h"

namespace mainstay::controller {

class AttributeHandler {
 public:
  struct Parts {
    Replica& replica;
    AttributeSender& attributes;
    Clients& clients;
    RemoteSessions& sessions;
    DesignatedController& dc;
  };
  AttributeHandler(Context& node, Parts parts) : node_(node), parts_(parts) {}

  void on(const ChangeAttribute& event);
  void apply(std::uint32_t from, const NodeAttribute& message);
  void apply(std::uint32_t from, const WriteDampened& message);
  /// The attribute has changed. The DC reports that to the alert agents, for all members.
  void announce(const std::string& node, const std::string& name);

 private:
  Context& node_;
  Parts parts_;
};

}  // namespace mainstay::controller
