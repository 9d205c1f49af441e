// SPDX-License-Identifier: Apache-2.0
// The constraints of a CIB as values: resources and nodes by their index in a ClusterState.
// Pacemaker Explained, "Resource Constraints".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/model/policies.h"

namespace mainstay::model {

/// The id of the constraints that node health implies. No configured constraint can have it.
inline constexpr const char* kNodeHealthConstraint = "node health";

struct LocationConstraint {
  std::string id;
  int resource = -1;
  Role role = Role::unknown;
  std::string discovery = "always";
  std::vector<std::pair<int, int>> nodes;  ///< node, score
};

struct ColocationConstraint {
  std::string id;
  int dependent = -1;
  int primary = -1;
  Role dependent_role = Role::unknown;
  Role primary_role = Role::unknown;
  int score = 0;
  std::string node_attribute = "#uname";
  bool influence = true;
};

enum class OrderKind { optional, mandatory, serialize };

/// "first" then "then"; sets are resolved into pairs and placeholders by the reader.
struct OrderConstraint {
  std::string id;
  int first = -1;
  int then = -1;
  std::string first_task = "start";
  std::string then_task = "start";
  OrderKind kind = OrderKind::mandatory;
  bool symmetrical = true;
  bool require_all = true;
};

/// One resource_set of an ordering.
struct OrderSet {
  std::string id;
  std::vector<int> resources;
  bool sequential = true;   ///< its resources one after the other
  bool ends_count = false;  ///< neighbouring sets are ordered with its ends only, not with each
  bool require_all = true;
  std::string task = "start";
  OrderKind kind = OrderKind::mandatory;
  bool symmetrical = true;
};
struct OrderSetConstraint {
  std::string id;
  OrderKind kind = OrderKind::mandatory;
  bool symmetrical = true;
  std::vector<OrderSet> sets;
};

/// The type of the resource that renews and revokes the tickets of a site.
inline constexpr std::string_view kBoothAgent = "booth-site";

struct Ticket {
  std::string id;
  bool granted = false;
  bool standby = false;
  std::int64_t last_granted = -1;
};
struct TicketConstraint {
  std::string id;
  int resource = -1;
  std::string ticket;
  Role role = Role::unknown;
  OnFail loss_policy = OnFail::stop;  ///< stop, demote, fence, ignore (= freeze)
};

/// Whatever orders actions: "first, then", sets of it, and what is kept apart, since it leaves a
/// node before the other comes.
using OrderingConstraint = std::variant<OrderConstraint, OrderSetConstraint, ColocationConstraint>;

inline const std::string& id_of(const OrderingConstraint& constraint) {
  return std::visit([](const auto& each) -> const std::string& { return each.id; }, constraint);
}

}  // namespace mainstay::model
