// SPDX-License-Identifier: Apache-2.0
#include "core/operations/outages.h"

#include <algorithm>

namespace mainstay::operations {

void Timeline::observe(const forecast::Providers& providers, TimePoint at) {
  last_ = at;
  for (const auto& [service, nodes] : providers) {
    auto& changes = changes_[service];
    if (changes.empty() || changes.back().second != nodes) {
      changes.resize(std::min(changes.size(), kMaxChanges - 1));
      changes.emplace_back(at, nodes);
    }
  }
}

std::vector<Outage> Timeline::outages(const std::optional<HiddenFault>& fault) const {
  std::vector<Outage> found;
  for (const auto& [service, changes] : changes_) {
    const bool is_hit = fault && (fault->resource.empty() || fault->resource == service.resource);
    Duration downtime{0};
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const auto& [begin, nodes] = changes[i];
      const TimePoint end = i + 1 < changes.size() ? changes[i + 1].first : last_;
      if (nodes.empty()) {
        downtime += end - begin;
      } else if (is_hit && nodes == Strings{fault->node}) {
        downtime +=
            std::max(std::min(end, fault->until) - std::max(begin, fault->from), Duration{0});
      }
    }
    if (changes.size() > 1 || downtime > Duration{0}) {
      found.push_back({service.name(), changes.front().second, changes.back().second, downtime});
    }
  }
  std::ranges::stable_sort(found, std::greater(), &Outage::downtime);
  return found;
}

void PowerOffEstimate::observe(const std::vector<fencing::Fencing>& under_way, TimePoint at) {
  const auto own = std::ranges::find(under_way, target_, &fencing::Fencing::target);
  if (own != under_way.end() && own->attempts.size() > attempts_) {
    attempts_ = own->attempts.size();
    const fencing::Attempt& attempt = own->attempts.back();
    if (attempt.action == "off" || attempt.action == "reboot") {
      // A watchdog resets the node during the delay; an agent runs after it.
      const bool waits = attempt.kind == fencing::DeviceKind::agent;
      earliest_ = previous_ + (waits ? attempt.delay : Duration{0});
    }
  }
  previous_ = at;
}

}  // namespace mainstay::operations
