// SPDX-License-Identifier: Apache-2.0
#include "core/client/outcome.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/client/change_wait.h"
#include "core/forecast/services.h"
#include "core/forecast/steadiness.h"
#include "core/report/name_list.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

/// The cluster treats a failure within this time as one of the start.
constexpr Duration kHoldTime{2'500};
constexpr Duration kLongestElection{60'000};
constexpr int kMostFailures = 20;

bool is_held(const model::ClusterState& state, const model::Resource& resource) {
  return resource.target_role == model::Role::stopped || !resource.managed ||
         state.options.stop_all_resources;
}

/// The promotable clones of `started` that have no promoted instance.
Strings without_primary(const model::ClusterState& state, const std::set<std::string>& started) {
  forecast::Providers providers = forecast::providers_of(state);
  std::set<std::string> clones;
  forecast::for_each_instance(state, [&](const forecast::Service& service, int index, bool) {
    const model::Resource& instance = state.resource(index);
    if (service.is_promoted_role && providers[service].empty() && started.contains(instance.base) &&
        !is_held(state, instance)) {
      clones.insert(service.resource);
    }
  });
  return {clones.begin(), clones.end()};
}

}  // namespace

Status await_lasting_outcome(const Invocation& invocation, Duration limit, const Awaited& awaited) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point begin = Clock::now();
  const auto until = [](Clock::time_point end) {
    return std::max(std::chrono::ceil<Duration>(end - Clock::now()), Duration{0});
  };
  std::string processes;
  std::string seen;
  Clock::time_point hold_end = begin;
  for (int changes = 0; changes <= kMostFailures;) {
    const auto at = awaited.load_when_idle(std::max(until(begin + limit), Duration{1'000}));
    const auto state = at ? scheduler::read_cluster_state(at->cib.root(), at->now) : at.error();
    if (!state) {
      return state.error();
    }
    const Status verdict = awaited.judge(*at, *state);
    const forecast::Steadiness now = forecast::steadiness_of(*state, awaited.started);
    if (std::exchange(processes, now.processes) != now.processes) {
      hold_end = Clock::now() + kHoldTime;
      ++changes;
    }
    const Duration wait = verdict              ? (processes.empty() ? Duration{0} : until(hold_end))
                          : now.awaits_primary ? until(begin + kLongestElection)
                                               : Duration{0};
    if (std::min(wait, until(begin + limit)) == Duration{0}) {
      return verdict;
    }
    await_status_change(invocation.socket, seen, std::min(wait, until(begin + limit)), -1);
  }
  return fail(Errc::conflict,
              "the resources keep failing after their starts. See 'mainstay status'");
}

Status check_started(const model::ClusterState& state, std::set<std::string> started) {
  const Strings unpromoted = without_primary(state, started);
  for (const model::Resource& resource : state.resources) {
    if (!resource.failed && (is_held(state, resource) || !resource.running_on.empty())) {
      started.erase(resource.base);
    }
  }
  if (started.empty() && unpromoted.empty()) {
    return Done{};
  }
  if (started.empty()) {
    return fail(Errc::conflict,
                formatted("the file was applied, but no instance of {} was promoted. See "
                          "'mainstay status' and 'mainstay explain {}'",
                          report::listed_names(unpromoted), unpromoted.front()));
  }
  return fail(Errc::conflict,
              formatted("the file was applied, but {} did not start. See "
                        "'mainstay status' and 'mainstay explain {}'",
                        report::listed_names({started.begin(), started.end()}), *started.begin()));
}

}  // namespace mainstay::cli
