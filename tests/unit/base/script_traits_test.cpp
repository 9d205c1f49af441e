// SPDX-License-Identifier: Apache-2.0
#include "core/base/script_traits.h"

#include <gtest/gtest.h>

namespace mainstay::script_traits {
namespace {

TEST(ScriptTraits, SurviveAChangeOfTheLayout) {
  for (const char* script : {"if ocf_is_ms; then\nOCF_CHECK_LEVEL=10\nfi\n",
                             "if x; then :; fi\nif  ocf_is_ms\r\nthen OCF_CHECK_LEVEL=10; fi",
                             "if \\\nocf_is_ms ;then\tOCF_CHECK_LEVEL=10"}) {
    EXPECT_TRUE(kAlwaysChecksClone.is_in(script)) << script;
  }
  for (const char* script : {"", "if ocf_is_ms; then", "if ocf_is_ms; then\nOCF_CHECK_LEVEL=0"}) {
    EXPECT_FALSE(kAlwaysChecksClone.is_in(script)) << script;
  }
}

TEST(ScriptTraits, BelongToTheirAgents) {
  const char* script = "check_link_status\nproto keepalived\nint(mask)>=best\n";
  EXPECT_EQ(names_in(script, "IPaddr2"), (Strings{"checks-link", "route-by-prefix"}));
  EXPECT_EQ(names_in(script, "IPsrcaddr"), (Strings{"route-by-prefix", "keepalived-protocol"}));
  EXPECT_EQ(names_in(script, "IPaddr"), Strings{});
}

}  // namespace
}  // namespace mainstay::script_traits
