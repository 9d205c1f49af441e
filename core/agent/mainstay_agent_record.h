// SPDX-License-Identifier: Apache-2.0
// The durable record of a resource, and the instances on the other nodes. Agents include
// <mainstay/agent_tools.h>.
//
// The cluster stores one text for each resource, apart from the configuration. All instances of a
// clone share it. After an action has read the record, a change of the record or of another node
// runs the instance's monitor.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"

namespace mainstay::agent {

struct ClusterNode {
  std::string name;
  std::string address;  ///< on corosync's first link; may be a host name, or empty
  std::string shared;   ///< see share(); empty if the node is offline
  NodeState state = NodeState::offline;
};

struct RecordView {
  std::string value = {};    ///< empty if there is none
  std::string version = {};  ///< also changes with the membership
  /// No partition can have a newer value, or later return to an older one. A record that is not
  /// durable permits nothing. It can change at any time: write it before an irreversible step.
  bool is_durable = false;
  bool is_managed = false;  ///< false in maintenance mode
  bool is_idle = false;     ///< the cluster has no action to run, so all probes have ended
  /// Why no record can be written, for example under another cluster manager. Empty if one can.
  std::string obstacle = {};
  /// The failures that this quorum and fencing setup does not survive. Empty if there are none.
  std::string limitation = {};
  /// All cluster nodes, including this one. Empty while the daemon does not respond.
  std::vector<ClusterNode> nodes = {};
};

struct WriteResult {
  WriteOutcome outcome = WriteOutcome::pending;
  std::string text;  ///< the new version if the write is durable, and otherwise the reason

  explicit operator bool() const { return outcome == WriteOutcome::durable; }
};

enum class WriteKind {
  ordinary,
  /// For an administrator's command. It also succeeds while the record is not durable, if all other
  /// nodes are members or known to be off. It then overrules the values that those nodes have.
  takeover,
};

namespace detail {

inline constexpr const char* kNoRecords = "records require mainstay 0.5.0 or later";

inline bool has_records(const ActionContext& context) {
  return context.input().size > offsetof(abi::ActionInput, share) &&
         context.input().read_record != nullptr;
}

}  // namespace detail

/// Queries the local daemon, and starts no process.
inline RecordView read_record(const ActionContext& context) {
  if (!detail::has_records(context)) {
    return {.obstacle = detail::kNoRecords};
  }
  const abi::RecordView& read = *context.input().read_record(context.input().host);
  RecordView view{read.value,        read.version,  read.is_durable != 0, read.is_managed != 0,
                  read.is_idle != 0, read.obstacle, read.limitation};
  for (std::uint64_t i = 0; i < read.node_count; ++i) {
    const auto& node = *reinterpret_cast<const abi::Node*>(
        reinterpret_cast<const std::byte*>(read.nodes) + i * read.node_size);
    view.nodes.push_back({node.name, node.address, node.shared, node.state});
  }
  return view;
}

/// Replaces the value if the record still has the version `expected`, and waits up to `limit` until
/// that is durable. The value is one line of UTF-8 text, of at most 4 KiB.
inline WriteResult write_record(const ActionContext& context, const std::string& expected,
                                const std::string& value, std::chrono::milliseconds limit,
                                WriteKind kind = WriteKind::ordinary) {
  if (!detail::has_records(context)) {
    return {WriteOutcome::pending, detail::kNoRecords};
  }
  const char* text = "";
  const std::int32_t outcome =
      context.input().write_record(context.input().host, expected.c_str(), value.c_str(),
                                   kind == WriteKind::takeover ? 1 : 0, limit.count(), &text);
  return {static_cast<WriteOutcome>(outcome), text};
}

/// Publishes one line of up to 1,000 bytes to the instances on the other nodes, until this node
/// leaves the cluster. No command shows it. Every change is a message to all nodes and runs their
/// monitors, so it must not contain values that change constantly.
inline void share(const ActionContext& context, const std::string& text) {
  if (detail::has_records(context)) {
    context.input().share(context.input().host, text.c_str());
  }
}

}  // namespace mainstay::agent
