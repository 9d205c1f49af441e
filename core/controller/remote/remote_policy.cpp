// SPDX-License-Identifier: Apache-2.0
#include "core/controller/remote/remote_policy.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/printable.h"
#include "core/cib/duration.h"
#include "core/cib/node_state.h"
#include "core/cib/settings.h"
#include "core/controller/context/timeouts.h"
#include "core/controller/quorum/votes.h"
#include "core/controller/wire/link_protocol.h"

namespace mainstay::controller {
namespace {

constexpr Duration kDefaultKnock{2'000};
constexpr Duration kDefaultSearch{30'000};  ///< Pacemaker's timeout of a connection's monitor
constexpr Duration kShortestSearch{5'000};
constexpr std::size_t kMaxReportedText = 1'024;
constexpr std::size_t kMaxRemoteNotices = 10;

std::string parameter_of(const RemoteNode& node, const char* name, const std::string& fallback) {
  const auto found = node.start.parameters.find(name);
  return found == node.start.parameters.end() || found->second.empty() ? fallback : found->second;
}

std::string address_of(const RemoteNode& node) {
  return parameter_of(node, "addr", parameter_of(node, "server", node.start.resource));
}

bool has_fault(const RemoteNode& node, const std::string& member, LinkFault fault) {
  const auto found = node.faults.find(member);
  return found != node.faults.end() && found->second == fault;
}

/// The agent and the parameters may be those with which the resource was started.
bool check_result(const Replica& replica, const std::string& name, OperationResult& result) {
  DispatchedAction& action = result.action;
  if (const auto known = replica.in_flight().find(action.key); known != replica.in_flight().end()) {
    DispatchedAction ordered = known->second;
    ordered.agent = std::move(action.agent);
    ordered.parameters = std::move(action.parameters);
    action = std::move(ordered);
  } else {
    action.meta = {};
  }
  result.exit_reason = printable(result.exit_reason.substr(0, kMaxReportedText));
  const model::ParameterKinds kinds = result.kinds.value_or(model::ParameterKinds{});
  const std::string lists = kinds.secret + kinds.restart.value_or("");
  const auto is_name_or_empty = [](const std::string& text) {
    return text.empty() || is_plain_name(text);
  };
  return action.node == name && !is_of_connection(action) && printable(lists) == lists &&
         is_plain_name(action.resource) && is_plain_name(action.task.name()) &&
         is_plain_name(action.key) && is_name_or_empty(action.agent.standard) &&
         is_name_or_empty(action.agent.provider) && is_name_or_empty(action.agent.type);
}

std::string notice_about(const std::string& name, const RemoteNode& node) {
  if (node.reason.empty() || node.is<remote_state::Stopped>()) {
    return {};
  }
  if (const auto* connected = std::get_if<remote_state::Connected>(&node.state)) {
    return node.faults.contains(node.owner)
               ? formatted(
                     "{} cannot reach remote node {}, so the cluster reaches it through {}: {}",
                     node.owner, name, connected->holder, node.reason)
               : "";
  }
  return node.is<remote_state::Searching>()
             ? formatted(
                   "the cluster has no connection to remote node {}, so the states of its "
                   "resources may be out of date: {}",
                   name, node.reason)
             : formatted("remote node {} is offline until it accepts a connection: {}", name,
                         node.reason);
}

}  // namespace

bool is_plain_name(const std::string& text) {
  return !text.empty() && text.size() <= kMaxReportedText && printable(text) == text &&
         text.find_first_of("'\"<>") == std::string::npos;
}

bool controls_remotes(const Replica& replica, const model::View& view) {
  return view.quorate ||
         others_are_down(view,
                         {replica.nodes().seniority().begin(), replica.nodes().seniority().end()},
                         replica.nodes().down()) ||
         cib::Settings(replica.document()).cluster().ignores_quorum();
}

bool may_use(const Replica& replica, const RemoteNode& node, bool controls) {
  const bool is_on_cluster_node =
      !node.container.empty() && !node.host.empty() && replica.remotes().find(node.host) == nullptr;
  return is_on_cluster_node ? replica.nodes().is_present(node.host) : controls;
}

OpenLink link_to(const Replica& replica, const std::string& name, std::uint64_t link) {
  const RemoteNode& node = replica.remotes().all().at(name);
  OpenLink open{link, name, address_of(node), parameter_of(node, "port", link::kDefaultPort),
                node.is_replica ? node.host : ""};
  if (!node.container.empty() && (open.address == node.host || open.address == "#uname")) {
    const RemoteNode* host = replica.remotes().find(node.host);
    open.address = host != nullptr ? address_of(*host) : node.host;
  }
  return open;
}

Duration knock_interval(const RemoteNode& node) {
  const Duration interval =
      cib::parse_duration(parameter_of(node, "reconnect_interval", "0")).value_or(Duration{0});
  return std::clamp<Duration>(interval, kDefaultKnock, std::chrono::days{1});
}

/// The owner is first. The order of the others differs between nodes, which spreads the sessions.
int rank_of(const Replica& replica, const std::string& name, const std::string& member) {
  const RemoteNode& node = replica.remotes().all().at(name);
  std::vector<std::string> order;
  for (const auto& [id, each] : replica.nodes().members()) {
    order.push_back(each.name);
  }
  const auto first =
      static_cast<std::ptrdiff_t>(fingerprint(name) % std::max<std::size_t>(order.size(), 1));
  std::rotate(order.begin(), order.begin() + first, order.end());
  std::stable_partition(order.begin(), order.end(),
                        [&](const std::string& each) { return each == node.owner; });
  return static_cast<int>(std::count_if(
      order.begin(), std::find(order.begin(), order.end(), member), [&](const std::string& each) {
        return !has_fault(node, each, LinkFault::silent) &&
               !has_fault(node, each, LinkFault::rejected);
      }));
}

std::optional<Duration> search_timeout(const Replica& replica, const std::string& name,
                                       bool controls) {
  const RemoteNode& node = replica.remotes().all().at(name);
  const auto reports = [&node](LinkFault fault) {
    return
        [&node, fault](const auto& member) { return has_fault(node, member.second.name, fault); };
  };
  if (replica.in_flight().contains(node.start.key)) {
    return std::ranges::all_of(replica.nodes().members(), reports(LinkFault::rejected))
               ? Duration{0}
               : node.start.timeout;
  }
  if (!replica.in_flight().contains(node.stop)) {
    if (!may_use(replica, node, controls)) {
      return std::nullopt;
    }
    // A node that was never connected has no history to keep. Its start may have ended with its
    // owner's daemon, so the search must end instead.
    if (replica.remotes().tolerates_loss(name) && !node.life.empty()) {
      const bool is_due =
          replica.remotes().can_become_absent(name) && !cib::is_absent(replica.document(), name);
      return is_due ? std::optional(kAbsenceTimeout) : std::nullopt;
    }
  }
  const auto* searching = std::get_if<remote_state::Searching>(&node.state);
  const Duration timeout =
      std::max(node.monitor.key.empty() ? kDefaultSearch : node.monitor.timeout, kShortestSearch) -
      (searching != nullptr && searching->was_silent ? link::kSilence : Duration{0});
  return std::ranges::any_of(replica.nodes().members(), reports(LinkFault::refused))
             ? std::max(timeout, lost_daemon_timeout(replica.document()))
             : timeout;
}

std::optional<Message> checked_report(const Replica& replica, const std::string& name,
                                      const std::string& envelope) {
  Result<Envelope> decoded = decode(envelope);
  Message* message = decoded ? &decoded->message : nullptr;
  bool is_valid = false;
  if (auto* result = std::get_if<OperationResult>(message)) {
    is_valid = check_result(replica, name, *result);
  } else if (const auto* cancelled = std::get_if<OperationCancelled>(message)) {
    const auto known = replica.in_flight().find(cancelled->key);
    is_valid = cancelled->node == name &&
               (known == replica.in_flight().end() ||
                (known->second.node == name && known->second.task == Task::cancel));
  } else if (const auto* set = std::get_if<NodeAttribute>(message)) {
    is_valid = set->node == name && set->request == 0 &&
               model::defect({.name = set->name, .value = set->value}).empty();
  }
  return is_valid ? std::optional(std::move(*message)) : std::nullopt;
}

std::vector<std::string> remote_notices(const Replica& replica) {
  std::vector<std::string> notices;
  std::size_t count = 0;
  for (const auto& [name, node] : replica.remotes().all()) {
    if (std::string notice = notice_about(name, node);
        !notice.empty() && ++count <= kMaxRemoteNotices) {
      notices.push_back(std::move(notice));
    }
  }
  if (count > notices.size()) {
    notices.push_back(
        formatted("{} more remote nodes have connection problems", count - notices.size()));
  }
  return notices;
}

}  // namespace mainstay::controller
