// SPDX-License-Identifier: Apache-2.0
// Every option in the table of options is either generated or left out for a stated reason.
#include "tests/simulation/generator/option_values.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "core/base/format.h"
#include "tests/simulation/generator/generator.h"

namespace mainstay::simulation {
namespace {

TEST(OptionValues, AnOptionIsLeftOutOnlyForAStatedReason) {
  for (const cib::Option& option : cib::options()) {
    const bool has_limit = std::ranges::any_of(option_limits(), [&](const OptionLimit& limit) {
      return limit.owner == option.owner && limit.name == option.name;
    });
    EXPECT_TRUE(has_limit || !values_of(option).empty())
        << option.name << " needs values or a reason in option_values.cpp";
  }
}

TEST(Settings, EachGeneratedOneIsKnownAndAMisspelledOneIsRefused) {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const Result<Scenario> parsed = parse_scenario(to_text(generate(seed)));
    ASSERT_TRUE(parsed) << parsed.error().context;
  }
  EXPECT_FALSE(parse_scenario("seed=1 node=3"));
}

TEST(OptionValues, EveryLimitHasAnOptionAReasonAndValidValues) {
  for (const OptionLimit& limit : option_limits()) {
    const cib::Option* option = cib::find_option(limit.owner, limit.name);
    ASSERT_NE(option, nullptr) << limit.name;
    EXPECT_FALSE(limit.reason.empty()) << limit.name;
    for (const std::string& value : split(limit.values)) {
      EXPECT_TRUE(cib::fits(option->kind, value)) << limit.name << "=" << value;
    }
  }
}

TEST(OptionValues, SeedsDrawEveryValue) {
  std::set<std::string> drawn;
  for (std::uint64_t seed = 1; seed <= 5'000; ++seed) {
    for (const Args& command : generate(seed).setup) {
      drawn.insert(command.begin(), command.end());
    }
  }
  for (const cib::Option& option : cib::options()) {
    for (const std::string& value : values_of(option)) {
      const std::string assignment = formatted("{}={}", option.name, value);
      EXPECT_TRUE(drawn.contains(assignment)) << assignment;
    }
  }
}

}  // namespace
}  // namespace mainstay::simulation
