// SPDX-License-Identifier: Apache-2.0
// Transient node attributes: the requests of clients, and the ordered messages.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/clients/clients.h"
#include "core/controller/data/data_recorder.h"
#include "core/controller/dc/designated_controller.h"
#include "core/controller/fencing/device_checks.h"
#include "core/controller/local/attribute_sender.h"
#include "core/controller/remote/remote_sessions.h"

namespace mainstay::controller {

class AttributeHandler {
 public:
  struct Parts {
    Replica& replica;
    AttributeSender& attributes;
    Clients& clients;
    DataRecorder& data;
    DeviceChecks& devices;
    RemoteSessions& sessions;
    DesignatedController& dc;
  };
  AttributeHandler(Context& node, Parts parts) : node_(node), parts_(parts) {}

  /// Agents call this during their actions, so it is answered within half a second. If the cluster
  /// has not applied the value by then, the write stays queued.
  void on(const ChangeAttribute& event);
  /// Answers the requests that are due, and sends the queued writes when that is possible.
  void advance();
  void apply(std::uint32_t from, WallTime sent, const NodeAttribute& message);
  void apply(std::uint32_t from, const WriteDampened& message);
  /// The attribute has changed. The DC reports that to the alert agents, for all members.
  void announce(const std::string& node, const std::string& name);

 private:
  static constexpr std::size_t kMaxQueued = 10'000;

  const std::string& target_of(const ChangeAttribute& event) const;
  Status check(const ChangeAttribute& event) const;
  bool write(const ChangeAttribute& event);
  void answer_early(const ChangeAttribute& event);

  Context& node_;
  Parts parts_;
  std::deque<std::pair<TimePoint, ChangeAttribute>> unanswered_;  ///< with the time of the answer
  std::vector<ChangeAttribute> queued_;  ///< answered before this node had joined
};

}  // namespace mainstay::controller
