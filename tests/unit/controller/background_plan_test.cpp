// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/background_plan.h"

#include <gtest/gtest.h>

#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

/// An empty plan that has missed this result of a probe.
BackgroundPlan after_missed_probe(int rc) {
  OperationResult result;
  result.action.key = "1:1:7:dc";
  result.action.resource = "A";
  result.action.task = Task::monitor;
  result.rc = rc;
  BackgroundPlan plan([](Reasons&) { return Result<planner::Plan>(planner::Plan()); },
                      {result.action.key});
  plan.missed_surprise(result);
  return plan;
}

TEST(BackgroundPlan, AMissedFailureIsUrgentButAResourceThatWasFoundActiveIsNot) {
  EXPECT_TRUE(after_missed_probe(model::kOcfErrGeneric).is_urgent());
  EXPECT_TRUE(after_missed_probe(model::kOcfOk).is_superseded());
  EXPECT_FALSE(after_missed_probe(model::kOcfOk).is_urgent());
}

}  // namespace
}  // namespace mainstay::controller
