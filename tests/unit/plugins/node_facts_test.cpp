// SPDX-License-Identifier: Apache-2.0
// The calculations of HealthCPU, HealthIOWait and SysInfo.
#include <gtest/gtest.h>

#include "plugins/health/cpu_times.h"
#include "plugins/sysinfo/disk_space.h"

namespace mainstay {
namespace {

using health::CpuTimes;

TEST(CpuTimes, SharesExcludeGuestTime) {
  const auto before = health::parse_cpu_times("cpu  100 0 100 1000 50 0 0 0 70 0");
  const auto after = health::parse_cpu_times("cpu  150 5 110 1099 80 2 2 2 120 0");
  ASSERT_TRUE(before && after);
  EXPECT_EQ(health::percentage(&CpuTimes::idle, *before, *after), 49);
  EXPECT_EQ(health::percentage(&CpuTimes::iowait, *before, *after), 15);
}

TEST(CpuTimes, ToleratesUnusableSamples) {
  EXPECT_FALSE(health::parse_cpu_times(""));
  EXPECT_FALSE(health::parse_cpu_times("cpu 1 2 3"));
  const CpuTimes sample{.total = 100, .idle = 50, .iowait = 20};
  EXPECT_FALSE(health::percentage(&CpuTimes::idle, sample, sample));
  EXPECT_EQ(health::percentage(&CpuTimes::iowait, sample, {.total = 200, .iowait = 10}), 0);
}

TEST(DiskSpace, ParsesSizes) {
  constexpr std::int64_t kGigabyte = 1 << 30;
  EXPECT_EQ(sysinfo::parse_megabytes("2", kGigabyte), 2048);
  EXPECT_EQ(sysinfo::parse_megabytes("1.5GiB", 1), 1536);
  EXPECT_EQ(sysinfo::parse_megabytes("3000kB", 1), 2);
  for (const char* invalid : {"", "G", "-1", "5X", "nan", "9999999P"}) {
    EXPECT_FALSE(sysinfo::parse_megabytes(invalid, kGigabyte)) << invalid;
  }
}

TEST(DiskSpace, ConvertsWithoutOverflow) {
  EXPECT_EQ(sysinfo::in_unit(2047, 1 << 30), 1);
  EXPECT_GT(sysinfo::in_unit(INT64_MAX, 1), 0);
}

}  // namespace
}  // namespace mainstay
