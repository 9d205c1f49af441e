// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/plans.h"

#include <algorithm>
#include <fstream>
#include <utility>

#include "core/base/format.h"

namespace mainstay::simulation {
namespace {

constexpr const char* kPlanMeta = "simulated-plan";

bool reports_loop(const std::string& warning) {
  return warning.find("cannot be satisfied") != std::string::npos;
}

}  // namespace

controller::Scheduler Plans::scheduler() {
  return [this, schedule = controller::real_scheduler()](const cib::Document& document,
                                                         LocalTime now) {
    std::string input;
    if (!directory_.empty()) {
      input = formatted("{}/{}-{}.xml", directory_, loop_.now().time_since_epoch().count(),
                        plans_.size());
      std::ofstream(input) << document.text();
    }
    Result<model::TransitionGraph> graph = schedule(document, now);
    if (!graph) {
      return graph;
    }
    if (Configuration read(document); configurations_.empty() || configurations_.back() != read) {
      configurations_.push_back(std::move(read));
    }
    for (model::GraphAction& action : graph->actions) {
      if (action.kind == model::ActionKind::resource) {
        action.meta[kPlanMeta] = std::to_string(plans_.size());
      }
    }
    plans_.push_back(
        {&configurations_.back(), loop_.now(), std::ranges::any_of(graph->warnings, reports_loop),
         std::ranges::any_of(graph->decisions, &model::Decision::blocked), std::move(input)});
    return graph;
  };
}

const Plan* Plans::of(const model::ActionRequest& request) const {
  const auto number = request.meta.find(kPlanMeta);
  return number == request.meta.end() ? nullptr : &plans_.at(std::stoul(number->second));
}

}  // namespace mainstay::simulation
