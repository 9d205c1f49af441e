// SPDX-License-Identifier: Apache-2.0
#include "core/executor/confirmations.h"

#include <gtest/gtest.h>

namespace mainstay::executor {
namespace {

class Confirming : public testing::Test {
 protected:
  Confirming() {
    monitor_.resource = "r";
    monitor_.action = "monitor";
    monitor_.interval = Duration(10'000);
  }
  bool confirms(Duration time = {}) {
    return confirmations_.confirm(monitor_, "state", TimePoint() + time).has_value();
  }
  void script_ends(model::OperationStatus status = model::OperationStatus::done) {
    confirmations_.script_ended(monitor_, status, {});
  }

  model::ActionRequest monitor_;
  Confirmations confirmations_;
};

TEST_F(Confirming, EndsAfterAnHour) {
  EXPECT_FALSE(confirms());
  script_ends();
  EXPECT_TRUE(confirms(Confirmations::kLifetime - Duration(1)));
  EXPECT_FALSE(confirms(Confirmations::kLifetime));
}

TEST_F(Confirming, AnEventWhileTheScriptRunsDiscardsItsResult) {
  EXPECT_FALSE(confirms());
  confirmations_.forget("r");
  script_ends();
  EXPECT_FALSE(confirms());
}

TEST_F(Confirming, RequiresTheSameParametersAndACompleteRun) {
  EXPECT_FALSE(confirms());
  script_ends(model::OperationStatus::timed_out);
  EXPECT_FALSE(confirms());
  script_ends();
  monitor_.parameters["port"] = "1";
  EXPECT_FALSE(confirms());
}

}  // namespace
}  // namespace mainstay::executor
