// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/device.h"

#include <gtest/gtest.h>

namespace mainstay::fencing {
namespace {

Device with(const model::Values& parameters) {
  return {.id = "ipmi", .agent = {"stonith", "", "fence_ipmilan"}, .parameters = parameters};
}

TEST(FencingDevice, ListsAndMapsNameTheTargets) {
  for (const char* list : {"node1,node2", "node1 node2", "node1;node2", "NODE2"}) {
    EXPECT_TRUE(can_fence(with({{"pcmk_host_list", list}}), "node2")) << list;
    EXPECT_FALSE(can_fence(with({{"pcmk_host_list", list}}), "node")) << list;
  }
  const Device mapped = with({{"pcmk_host_map", "node1:1;node2=2,3 node4:4"}});
  EXPECT_TRUE(can_fence(mapped, "node2"));
  EXPECT_FALSE(can_fence(mapped, "node3"));
  EXPECT_EQ(port_of(mapped, "node2"), "2,3");
  EXPECT_EQ(port_of(mapped, "node4"), "4");
  EXPECT_EQ(port_of(with({{"pcmk_host_list", "node2"}}), "node2"), "node2");
}

TEST(FencingDevice, MapsAreReadAsPacemakerReadsThem) {
  for (const auto& [map, port] : {std::pair{R"(node1:DB\ one;node2:DB\ two)", "DB two"},
                                  {R"(node2:a\;b\:c)", "a;b:c"},
                                  {"node2:1;NODE2:2", "2"},
                                  {"node2:/dev/disk/by-path/pci-0:1", "/dev/disk/by-path/pci-0:1"},
                                  {" node1=1\tnode2=2 ; ", "2"}}) {
    EXPECT_EQ(port_of(with({{"pcmk_host_map", map}}), "node2"), port) << map;
  }
  EXPECT_EQ(query_of(with({{"pcmk_host_check", "Dynamic-List"}})), "list");
}

TEST(FencingDevice, WithoutTargetsItMustBeAsked) {
  EXPECT_FALSE(can_fence(with({}), "node1"));
  EXPECT_EQ(query_of(with({})), "list");
  EXPECT_EQ(query_of(with({{"pcmk_host_list", "node1"}})), "");
  const Device reported = with({{"pcmk_host_check", "status"}, {"pcmk_host_list", "node1"}});
  EXPECT_FALSE(can_fence(reported, "node1"));
  EXPECT_EQ(query_of(reported), "status");
  EXPECT_TRUE(can_fence(with({{"pcmk_host_check", "none"}}), "node1"));
}

TEST(FencingDevice, DelaysHaveABaseAndARandomPart) {
  const Device fixed = with({{"pcmk_delay_base", "node1:0s;node2:5s"}});
  EXPECT_EQ(delay_of(fixed, "node1", "reboot", 7), Duration{0});
  EXPECT_EQ(delay_of(fixed, "node2", "off", 7), Duration{5'000});
  EXPECT_EQ(delay_of(fixed, "node2", "on", 7), Duration{0});
  const Device both = with({{"pcmk_delay_base", "2s"}, {"pcmk_delay_max", "10"}});
  for (std::uint64_t random : {0ULL, 8'000ULL, 123'456'789ULL}) {
    const Duration delay = delay_of(both, "node1", "off", random);
    EXPECT_GE(delay, Duration{2'000});
    EXPECT_LE(delay, Duration{10'000});
  }
  EXPECT_EQ(delay_of(with({{"pcmk_delay_base", "9s"}, {"pcmk_delay_max", "4s"}}), "a", "off", 99),
            Duration{4'000});
}

TEST(FencingDevice, EachActionMayHaveATimeout) {
  const Device device = with({{"pcmk_off_timeout", "90s"}, {"pcmk_reboot_timeout", "soon"}});
  EXPECT_EQ(timeout_of(device, "off", Duration{60'000}), Duration{90'000});
  EXPECT_EQ(timeout_of(device, "on", Duration{60'000}), Duration{60'000});
  EXPECT_EQ(timeout_of(device, "reboot", Duration{60'000}), Duration{90'000});
  EXPECT_EQ(timeout_of(device, "reboot", Duration{120'000}), Duration{120'000});
}

}  // namespace
}  // namespace mainstay::fencing
