// SPDX-License-Identifier: Apache-2.0
#include "core/base/time.h"

#include <gtest/gtest.h>

#include <cstdlib>

namespace mainstay {
namespace {

[[noreturn]] void exit_with_success_if_the_zone_follows() {
  ::setenv("TZ", "AAA0", 1);
  const auto [before_utc, before] = in_local_zone(WallTime{});
  ::setenv("TZ", "BBB-2", 1);
  const auto [after_utc, after] = in_local_zone(WallTime{});
  std::_Exit(after - before == std::chrono::hours(2) ? 0 : 1);
}

TEST(LocalTime, FollowsAChangeOfTheZone) {
  EXPECT_EXIT(exit_with_success_if_the_zone_follows(), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace mainstay
