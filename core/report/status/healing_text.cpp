// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/healing_text.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {
namespace {

using NextStep = model::HealingStep::Kind;

std::string healing_time(healing::Second time) {
  return cib_edit::local_time(from_unix_seconds(time));
}

std::string next_step_text(const healing::Site& site, const std::string& node) {
  if (site.is_deferred()) {
    return formatted(
        "Self-healing does not try {} on {}, because that would interrupt {}. To try it anyway, "
        "run: mainstay resource cleanup {}",
        site.resource, node, site.record.protects,
        site.resource.substr(0, site.resource.find(':')));
  }
  if (site.next == NextStep::retry) {
    return formatted("Next attempt to start {} on {}: {}", site.resource, node,
                     healing_time(site.due));
  }
  return site.next == NextStep::clear ? formatted("The failures of {} on {} will be cleared: {}",
                                                  site.resource, node, healing_time(site.due))
                                      : "";
}

const char* next_step_name(const healing::Site& site) {
  if (site.is_deferred()) {
    return "deferred";
  }
  if (site.next == NextStep::retry) {
    return "retry";
  }
  return site.next == NextStep::clear ? "clear" : "none";
}

}  // namespace

Strings healing_lines(const model::ClusterState& state, const healing::Site& site) {
  const std::string& node = state.node(site.node).name;
  Strings lines;
  if (site.is_flapping() && !is_dormant(&site)) {
    lines.push_back(formatted("{} is flapping on {}: it has failed {} times. Last failure: {}",
                              site.resource, node, site.failures, healing_time(site.last_failure)));
  }
  if (std::string next = next_step_text(site, node); !next.empty()) {
    lines.push_back(std::move(next));
  }
  return lines;
}

Strings healing_notices(const model::ClusterState& state, const HealingSites& sites) {
  constexpr std::size_t kMaxLines = 20;
  Strings lines;
  for (const healing::Site& site : sites) {
    std::ranges::move(healing_lines(state, site), std::back_inserter(lines));
  }
  if (const std::size_t all = lines.size(); all > kMaxLines + 1) {
    lines.resize(kMaxLines);
    lines.push_back(formatted(
        "Self-healing has {} more notices. To see those of a resource, run: mainstay explain ID",
        all - kMaxLines));
  }
  return lines;
}

const healing::Site* site_of(const HealingSites& sites, const model::Resource& resource, int node) {
  using Key = std::pair<std::string_view, int>;
  const auto key_of = [](const healing::Site& site) { return Key(site.resource, site.node); };
  const Key key(resource.name_in_history(), node);
  const auto found = std::ranges::lower_bound(sites, key, {}, key_of);
  return found != sites.end() && key_of(*found) == key ? &*found : nullptr;
}

bool is_dormant(const healing::Site* site) {
  return site != nullptr && site->is_deferred() && site->next == NextStep::clear;
}

OrderedJson healing_json(const model::ClusterState& state, const HealingSites& sites) {
  OrderedJson json = OrderedJson::array();
  for (const healing::Site& site : sites) {
    if (site.instance < 0) {
      continue;
    }
    const bool has_time =
        !site.is_deferred() && (site.next == NextStep::retry || site.next == NextStep::clear);
    json.push_back({{"resource", site.resource},
                    {"node", state.node(site.node).name},
                    {"failures", site.failures},
                    {"last_failure", site.last_failure},
                    {"flapping", site.is_flapping()},
                    {"next", next_step_name(site)},
                    {"next_at", has_time ? site.due : 0},
                    {"protects", site.is_deferred() ? site.record.protects : ""}});
  }
  return json;
}

}  // namespace mainstay::report
