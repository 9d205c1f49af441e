// SPDX-License-Identifier: Apache-2.0
// The events of a cluster, for alerts and metrics.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "core/base/time.h"
#include "core/model/operation.h"
#include "core/model/view.h"

namespace mainstay::model {

/// A host came into the ring or left it.
struct NodeEvent {
  Node node;
  bool present = false;
  bool operator==(const NodeEvent&) const = default;
};

/// A node was fenced, or could not be.
struct FencingEvent {
  std::string target;
  std::string action;
  std::string delegate;  ///< the node that ran it; empty if none could
  std::string client;
  std::string origin;  ///< the client's node
  bool succeeded = false;
  std::string reason;  ///< of a failure
  bool operator==(const FencingEvent&) const = default;
};

/// An operation of a resource ended; a recurring one: with another result than before.
struct ResourceEvent {
  std::string node;
  std::string resource;
  std::string task;
  Duration interval{0};
  int expected_rc = 0;
  int rc = 0;
  OperationStatus status = OperationStatus::done;
  Duration took{0};
  bool operator==(const ResourceEvent&) const = default;
};

/// A degraded resource is running.
inline bool is_failure(const ResourceEvent& event) {
  const bool expected =
      event.rc == event.expected_rc || (event.expected_rc == kOcfOk && event.rc == kOcfDegraded) ||
      (event.expected_rc == kOcfRunningPromoted && event.rc == kOcfDegradedPromoted);
  return event.status != OperationStatus::done || !expected;
}

/// A transient attribute of a node has another value; none: it was deleted.
struct AttributeEvent {
  Node node;
  std::string name;
  std::optional<std::string> value;
  bool operator==(const AttributeEvent&) const = default;
};

using ClusterEvent = std::variant<NodeEvent, FencingEvent, ResourceEvent, AttributeEvent>;

}  // namespace mainstay::model
