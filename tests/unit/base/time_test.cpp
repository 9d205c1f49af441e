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

TEST(DateText, HasTheFormsOfPacemaker) {
  using namespace std::chrono_literals;
  const WallTime moment(1'767'225'600s);
  EXPECT_EQ(date_text(moment, Zone::utc), "Thu Jan  1 00:00:00 2026");
  EXPECT_EQ(iso_text({moment}), "2026-01-01 00:00:00Z");
  EXPECT_EQ(iso_text({moment, -210min}), "2025-12-31 20:30:00 -03:30");
}

}  // namespace
}  // namespace mainstay
