// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/this_host.h"

#include <gtest/gtest.h>

namespace mainstay::cli {
namespace {

bool is_east(const std::string& name) {
  return name.ends_with(".east.example");
}

TEST(ThisHost, IsNotTheNamesakeInAnotherDomain) {
  EXPECT_TRUE(names_host("node1", "node1", is_east));
  EXPECT_TRUE(names_host("node1", "node1.east.example", is_east));
  EXPECT_TRUE(names_host("node1.east.example", "node1", is_east));
  EXPECT_FALSE(names_host("node1.west.example", "node1", is_east));
  EXPECT_FALSE(names_host("node2.east.example", "node1", is_east));
}

TEST(ThisHost, HasItsLoopbackAddresses) {
  EXPECT_TRUE(resolves_here("127.0.1.1"));
  EXPECT_FALSE(resolves_here("203.0.113.77"));
}

}  // namespace
}  // namespace mainstay::cli
