// SPDX-License-Identifier: Apache-2.0
// ping's messages and intervals.
#include <gtest/gtest.h>

#include "plugins/ping/echo.h"
#include "plugins/ping/settings.h"
#include "plugins/shared/pseudo/numbers.h"
#include "tests/unit/plugins/action_call.h"

namespace {

using mainstay::ping::encode_request;
using mainstay::ping::is_reply;
using mainstay::pseudo::read_interval;
using std::chrono::milliseconds;

TEST(Echo, RequestsCarryARightChecksum) {
  const auto request = encode_request(false, 0x1234, 7);
  EXPECT_EQ(request[0], 8);
  std::uint32_t sum = 0;
  for (std::size_t i = 0; i < request.size(); i += 2) {
    sum += static_cast<std::uint32_t>(request[i] << 8U) | request[i + 1];
  }
  sum = (sum & 0xFFFFU) + (sum >> 16U);
  EXPECT_EQ(sum, 0xFFFFU);
  EXPECT_EQ(encode_request(true, 1, 1)[0], 128);
}

TEST(Echo, KnowsItsOwnAnswers) {
  auto answer = encode_request(false, 0x1234, 7);
  EXPECT_FALSE(is_reply(answer, false, 0x1234, false));
  answer[0] = 0;
  EXPECT_TRUE(is_reply(answer, false, 0x1234, false));
  EXPECT_FALSE(is_reply(answer, false, 0x1235, false));
  EXPECT_TRUE(is_reply(answer, false, 0x1235, true));
  EXPECT_FALSE(is_reply(answer, true, 0x1234, false));
  EXPECT_FALSE(is_reply(std::span(answer).first(7), false, 0x1234, false));
}

TEST(ReadInterval, KnowsTheUnitsOfCibs) {
  EXPECT_EQ(read_interval("5"), milliseconds(5000));
  EXPECT_EQ(read_interval("5s"), milliseconds(5000));
  EXPECT_EQ(read_interval("250ms"), milliseconds(250));
  EXPECT_EQ(read_interval("2min"), milliseconds(120'000));
  EXPECT_EQ(read_interval("soon"), std::nullopt);
  EXPECT_EQ(read_interval("5 parsecs"), std::nullopt);
  EXPECT_EQ(read_interval(""), std::nullopt);
}

/// Reads in the place of an action.
class Reader final : public mainstay::agent::ResourceAgent {
 public:
  using Context = mainstay::agent::ActionContext;
  using Answer = mainstay::agent::ActionResult;
  Answer start(const Context& context) override { return read(context); }
  Answer stop(const Context& context) override { return read(context); }
  Answer monitor(const Context& context) override { return read(context); }

 private:
  static Answer read(const Context& context) {
    auto read = mainstay::ping::read_settings(context);
    const auto* declined = std::get_if<Answer>(&read);
    return declined != nullptr ? *declined : Answer::ok();
  }
};

TEST(Settings, DependOnNumbersOnlyWhereTheyCount) {
  using mainstay::agent::OcfExitCode;
  Reader reader;
  const auto& defaults = mainstay::testing::record_with_defaults(
      {{"attempts", "3"}, {"multiplier", "1"}, {"dampen", "5s"}});
  for (const char* name : {"attempts", "multiplier", "dampen", "failure_score"}) {
    mainstay::testing::ActionCall call{.action = "start", .parameters = {{name, "many"}}};
    EXPECT_EQ(call.run(reader, defaults).code, OcfExitCode::declined) << name;
    for (const char* action : {"monitor", "stop"}) {
      call.action = action;
      EXPECT_EQ(call.run(reader, defaults).code, OcfExitCode::success) << name;
    }
  }
}

}  // namespace
