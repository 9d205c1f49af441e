// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/start_retries.h"

#include <algorithm>
#include <iterator>

#include "core/base/unix_time.h"
#include "core/controller/dc/setback_edits.h"

namespace mainstay::controller {

std::optional<TimePoint> StartRetries::review(Context& node, const model::Setback& setback) {
  constexpr Duration kShortestPause{1'000};
  constexpr Duration kFirstPause{2'000};
  constexpr Duration kMemory{60'000};
  const auto is_early = [&](const model::Setback::Site& site) {
    return site.start_failure > 0 && site.start_failure < setback.early_until && !site.has_outage &&
           !cib::may_run_resource(node.cib(), site.node, setback.resource);
  };
  if (std::ranges::none_of(setback.sites, is_early) || !lacks_node(node.cib(), setback)) {
    return std::nullopt;
  }
  const TimePoint now = node.now().steady;
  Backoff& backoff = backoffs_[setback.resource];
  if (!backoff.due) {
    const Duration left =
        std::chrono::seconds(setback.early_until - to_unix_seconds(node.now().wall));
    backoff.pause = backoff.pause == Duration{0}
                        ? std::clamp(left, Duration{1}, kFirstPause)
                        : std::max(std::min(left, 2 * backoff.pause), kShortestPause);
    backoff.due = now + backoff.pause;
    backoff.expires = *backoff.due + kMemory;
  }
  if (now < *backoff.due) {
    return backoff.due;
  }
  backoff.due.reset();
  cib::Change change;
  for (const model::Setback::Site& site : setback.sites) {
    if (is_early(site)) {
      std::ranges::move(cib::failure_removal(node.cib(), site.node, setback.resource, "start"),
                        std::back_inserter(change));
    }
  }
  probe_everywhere(change, node.cib(), setback);
  node.note(LogLevel::notice, "start_retried",
            "trying a start again that failed soon after the resource had failed",
            {{"resource", setback.resource}});
  node.send_edit(std::move(change));
  return std::nullopt;
}

void StartRetries::prune(TimePoint now) {
  std::erase_if(backoffs_, [now](const auto& each) { return each.second.expires < now; });
}

}  // namespace mainstay::controller
