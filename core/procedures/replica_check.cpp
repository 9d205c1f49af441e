// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/replica_check.h"

#include <algorithm>
#include <iterator>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/history.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

constexpr Duration kReplicaCheckLimit = std::chrono::seconds(60);
constexpr Duration kRecordLimit = std::chrono::seconds(5);

/// A node, and the name of an instance in its history.
using ReplicaName = std::pair<std::string, std::string>;

std::set<ReplicaName> reporting_replicas(const Snapshot& at, const model::ClusterState& state) {
  std::set<std::string> primitives;
  for (const auto& each : forecast::details_of(state, at.cluster->private_attributes)) {
    primitives.insert(state.resource(each.resource).base);
  }
  std::set<ReplicaName> replicas;
  for (const model::Resource& instance : state.resources) {
    // The cluster would not start the monitor of an unmanaged instance again.
    if (primitives.contains(instance.base) && instance.managed &&
        forecast::is_replica(state, instance)) {
      replicas.emplace(state.nodes[static_cast<std::size_t>(instance.running_on.front())].name,
                       instance.name_in_history());
    }
  }
  return replicas;
}

/// The node of the primary records a fitness after its next monitor.
Status await_records(ClusterWatch& watch) {
  const TimePoint end = monotonic_now() + kRecordLimit;
  return watch.until("the record of the replicas", [&](const Observation& now) {
    return end <= now.at ||
           !std::ranges::contains(
               forecast::broken_replicas(now.state, now.snapshot.cluster->private_attributes),
               forecast::BrokenReplica::Cause::recorded, &forecast::BrokenReplica::cause);
  });
}

Error unchecked(const std::string& cause) {
  return fail(
      Errc::conflict,
      formatted(
          "cannot check whether the replicas are fit for promotion: {}. Try again, or use --force",
          cause));
}

}  // namespace

bool has_details(const Snapshot& at) {
  return at.cluster && std::ranges::any_of(at.cluster->private_attributes, [&at](const auto& node) {
           return !model::details_on(at.cluster->private_attributes, node.first).empty();
         });
}

Status check_replicas(const Invocation& invocation, ClusterWatch& watch) {
  const auto read = invocation.cib().load();
  if (!read || !has_details(*read)) {
    return Done{};  // The operation itself reports a missing daemon.
  }
  std::set<ReplicaName> replicas;
  const auto applied = invocation.cib().change(*read, [&](const Snapshot& at) -> Result<CibChange> {
    const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
    if (!state) {
      return state.error();
    }
    replicas = reporting_replicas(at, *state);
    CibChange change;
    for (const auto& [node, resource] : replicas) {
      std::ranges::move(cib_edit::forget_monitors(at.cib, node, resource),
                        std::back_inserter(change.edits));
    }
    return change;
  });
  if (!applied && applied.error().code == Errc::permission_denied) {
    print_warning(
        "the ACLs do not allow you to run the monitors of the replicas, so their last reports "
        "count");
    return Done{};
  }
  if (!applied) {
    return unchecked(applied.error().context);
  }
  const TimePoint end = monotonic_now() + kReplicaCheckLimit;
  const Status checked =
      watch.until("the check of the replicas", [&](const Observation& now) -> Result<bool> {
        const auto has_result = [&now](const ReplicaName& replica) {
          return !cib_edit::forget_monitors(now.snapshot.cib, replica.first, replica.second)
                      .empty();
        };
        // An idle cluster has also recovered a replica whose monitor has failed.
        const bool is_done = now.is_idle() || std::ranges::all_of(replicas, has_result);
        return is_done || now.at < end ? Result<bool>(is_done)
                                       : unchecked("their monitors have not ended in time");
      });
  return checked ? await_records(watch) : checked;
}

}  // namespace mainstay::cli
