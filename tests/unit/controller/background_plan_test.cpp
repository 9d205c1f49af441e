// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/background_plan.h"

#include <gtest/gtest.h>

#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

/// The outcome of an empty plan that has missed this result of a probe.
BackgroundPlan::Outcome after_missed_probe(int rc) {
  OperationResult result;
  result.action.key = "1:1:7:dc";
  result.action.resource = "A";
  result.action.task = "monitor";
  result.rc = rc;
  BackgroundPlan plan([](Reasons&) { return Result<Transition>(Transition()); },
                      {{result.action.key, result.action}});
  plan.missed(result);
  plan.job()();
  return plan.take();
}

TEST(BackgroundPlan, AMissedFailureIsUrgentButAResourceThatWasFoundActiveIsNot) {
  EXPECT_TRUE(after_missed_probe(model::kOcfErrGeneric).is_urgent);
  EXPECT_TRUE(after_missed_probe(model::kOcfOk).is_superseded);
  EXPECT_FALSE(after_missed_probe(model::kOcfOk).is_urgent);
}

}  // namespace
}  // namespace mainstay::controller
