// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/messages.h"

#include <gtest/gtest.h>

#include "core/api/server/logins.h"

namespace mainstay::api {
namespace {

TEST(Messages, ToTheSessionReadBackEqual) {
  const auto login = decode_to_session(encode(ToSession(Login{"alice", "pa\"ss", "::1"})));
  ASSERT_TRUE(login);
  EXPECT_EQ(std::get<Login>(*login).password, "pa\"ss");
  const auto request = decode_to_session(encode(ToSession(ApiRequest{.id = 7,
                                                                     .method = "POST",
                                                                     .path = "/plan",
                                                                     .query = "a=b",
                                                                     .body = "{}",
                                                                     .if_match = "\"0.7\"",
                                                                     .repetition = "k"})));
  ASSERT_TRUE(request);
  EXPECT_EQ(std::get<ApiRequest>(*request).if_match, "\"0.7\"");
  EXPECT_EQ(std::get<ApiRequest>(*request).id, 7U);
  const auto watch = decode_to_session(encode(ToSession(Watch{true})));
  ASSERT_TRUE(watch);
  EXPECT_TRUE(std::get<Watch>(*watch).on);
}

TEST(Messages, ToTheGateReadBackEqual) {
  const auto response =
      decode_to_gate(encode(ToGate(ApiResponse{.id = 3, .status = 409, .body = "x", .tag = "t"})));
  ASSERT_TRUE(response);
  EXPECT_EQ(std::get<ApiResponse>(*response).status, 409U);
  EXPECT_EQ(std::get<ApiResponse>(*response).tag, "t");
  const auto changed = decode_to_gate(encode(ToGate(Changed{"0.42.7"})));
  ASSERT_TRUE(changed);
  EXPECT_EQ(std::get<Changed>(*changed).version, "0.42.7");
}

TEST(Messages, WhatIsNoneIsAnError) {
  for (const char* wrong : {"", "[]", "{}", R"({"login":{}})", R"({"request":{"id":-1}})",
                            R"({"watch":1})", R"({"login":[1]})"}) {
    EXPECT_FALSE(decode_to_session(wrong)) << wrong;
    EXPECT_FALSE(decode_to_gate(wrong)) << wrong;
  }
}

TEST(Refusals, SayWhatAndWhatToDo) {
  EXPECT_EQ(refusal(fail(Errc::unavailable, "not running")).status, 503U);
  EXPECT_EQ(refusal(fail_errno("open", 2)).status, 500U);
  EXPECT_EQ(refusal(401, "who?", "log in").body,
            R"({"error":{"code":"not_logged_in","fix":"log in","message":"who?"}})");
}

TEST(Logins, EndWhenTheyAreNotUsedAndAfterTwelveHours) {
  constexpr TimePoint kPrefix{Duration(1'000'000)};
  Logins logins;
  logins.add("key", "alice", nullptr, kPrefix);
  EXPECT_EQ(logins.find("other", kPrefix), nullptr);
  TimePoint now = kPrefix;
  for (int i = 0; i < 12; ++i) {
    now += std::chrono::hours(1);
    ASSERT_NE(logins.find("key", now), nullptr) << i;
  }
  EXPECT_EQ(logins.find("key", now + std::chrono::seconds(1)), nullptr);
  logins.add("key", "alice", nullptr, kPrefix);
  EXPECT_EQ(logins.find("key", kPrefix + std::chrono::minutes(61)), nullptr);
}

TEST(Logins, TheLongestUnusedMakesRoom) {
  Logins logins;
  for (std::size_t i = 0; i <= Logins::kMaxCount; ++i) {
    logins.add(std::to_string(i), "alice", nullptr, TimePoint(Duration(i)));
  }
  EXPECT_EQ(logins.find("0", TimePoint(Duration(100))), nullptr);
  EXPECT_NE(logins.find("1", TimePoint(Duration(100))), nullptr);
}

}  // namespace
}  // namespace mainstay::api
