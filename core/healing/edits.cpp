// SPDX-License-Identifier: Apache-2.0
#include "core/healing/edits.h"

#include <algorithm>
#include <iterator>

#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/query.h"

namespace mainstay::healing {

Attribute attribute_of(const model::HealingStep& step) {
  if (step.kind == model::HealingStep::Kind::ban) {
    return {
        cib::fail_count_name(cib::failure_key(step.resource, model::kFlappingTask, Duration{0})),
        cib::kFatalFailCount};
  }
  return {
      std::string(model::kHealingPrefix) + step.resource,
      step.kind == model::HealingStep::Kind::forget ? std::nullopt : std::optional(step.record)};
}

void add_removals(cib::Change& change, const cib::Document& cib, const model::HealingStep& step) {
  if (step.kind != model::HealingStep::Kind::retry &&
      step.kind != model::HealingStep::Kind::clear) {
    return;
  }
  std::ranges::move(cib::failure_removal(cib, step.node, step.resource),
                    std::back_inserter(change));
  for (const std::string& magic : step.results) {
    change.push_back(cib::result_removal(step.node, step.resource, magic));
  }
  for (const std::string& node : step.probes) {
    change.push_back(cib::history_removal(node, step.resource));
  }
}

Status assume(cib::Document& copy, const model::HealingSteps& steps, WallTime now) {
  cib::Change change;
  for (const model::HealingStep& step : steps) {
    const Attribute attribute = attribute_of(step);
    cib::set_transient_attribute(copy, step.node, attribute.name, attribute.value);
    add_removals(change, copy, step);
  }
  return change.empty() ? Status(Done{}) : copy.apply(change, {}, now);
}

}  // namespace mainstay::healing
