// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/fence_history.h"

#include <algorithm>

#include "core/cib_edit/words.h"

namespace mainstay::report {
namespace {

using Attributes = XmlLines::Attributes;

}  // namespace

std::vector<std::string> fencings_to_begin(const ipc::ClusterStatus& cluster,
                                           const model::ClusterState& state) {
  std::vector<std::string> names;
  for (const model::NodeState& node : state.nodes) {
    const bool has_begun =
        std::any_of(cluster.fencings.begin(), cluster.fencings.end(),
                    [&](const fencing::Fencing& each) { return each.target == node.name; });
    if (node.fence_reason && !has_begun) {
      names.push_back(node.name);
    }
  }
  return names;
}

bool is_fenced_since(const ipc::ClusterStatus& cluster, const model::NodeState& node,
                     std::chrono::seconds since) {
  return !node.online && !node.unclean &&
         std::ranges::any_of(cluster.past_fencings, [&](const fencing::PastFencing& past) {
           return past.target == node.name && past.succeeded && past.action != "on" &&
                  past.ended.time_since_epoch() >= since;
         });
}

void add_fence_events(XmlLines& xml, const ipc::ClusterStatus& cluster,
                      const model::ClusterState& state, const std::string& node) {
  const auto is_wanted = [&](const std::string& target) { return node.empty() || node == target; };
  for (const fencing::Fencing& each : cluster.fencings) {
    if (is_wanted(each.target)) {
      xml.add("fence_event", {{"action", each.action},
                              {"target", each.target},
                              {"client", each.client},
                              {"origin", each.origin},
                              {"status", "pending"},
                              {"extended-status", "pending"}});
    }
  }
  for (const std::string& each : fencings_to_begin(cluster, state)) {
    if (is_wanted(each)) {
      xml.add("fence_event", {{"action", state.options.fencing_action},
                              {"target", each},
                              {"status", "pending"},
                              {"extended-status", "pending"}});
    }
  }
  const std::vector<fencing::PastFencing>& over = cluster.past_fencings;
  std::for_each(over.rbegin(), over.rend(), [&](const fencing::PastFencing& past) {
    if (!is_wanted(past.target)) {
      return;
    }
    Attributes event = {{"action", past.action},
                        {"target", past.target},
                        {"client", past.client},
                        {"origin", past.origin},
                        {"status", past.succeeded ? "success" : "failed"}};
    if (!past.reason.empty()) {
      event.emplace_back("exit-reason", past.reason);
    }
    if (!past.delegate.empty()) {
      event.emplace_back("delegate", past.delegate);
    }
    event.emplace_back("completed", cib_edit::local_time(past.ended));
    xml.add("fence_event", event);
  });
}

std::size_t count_fence_events(const ipc::ClusterStatus& cluster, const model::ClusterState& state,
                               const std::string& node) {
  const auto is_wanted = [&](const std::string& target) { return node.empty() || node == target; };
  const auto count = [&](const auto& events) {
    return std::count_if(events.begin(), events.end(),
                         [&](const auto& each) { return is_wanted(each.target); });
  };
  const Strings waiting = fencings_to_begin(cluster, state);
  return static_cast<std::size_t>(count(cluster.fencings) + count(cluster.past_fencings) +
                                  std::count_if(waiting.begin(), waiting.end(), is_wanted));
}

void add_fence_history(XmlLines& xml, const ipc::ClusterStatus& cluster,
                       const model::ClusterState& state) {
  if (!cluster.fencings.empty() || !cluster.past_fencings.empty() ||
      !fencings_to_begin(cluster, state).empty()) {
    xml.open("fence_history");
    add_fence_events(xml, cluster, state, "");
    xml.close();
  }
}

}  // namespace mainstay::report
