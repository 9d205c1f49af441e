// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/http.h"

#include <gtest/gtest.h>

namespace mainstay::api {
namespace {

TEST(Responses, AreReadUntilTheirEnd) {
  const auto response = parse_response("HTTP/1.1 403 Forbidden\r\nA: b\r\n\r\n{}\r\n\r\n");
  ASSERT_TRUE(response) << response.error().context;
  EXPECT_EQ(response->status, 403U);
  EXPECT_EQ(response->body, "{}\r\n\r\n");
}

TEST(Responses, WhatIsNoneIsRefused) {
  for (const char* const text :
       {"", "\r\n\r\n", "HTTP/1.1\r\n\r\n", "HTTP/1.1 20\r\n\r\n", "HTTP/1.1 abc\r\n\r\n",
        "SSH-2.0-x 200 OK\r\n\r\n", "HTTP/1.1 200"}) {
    EXPECT_FALSE(parse_response(text)) << text;
  }
}

}  // namespace
}  // namespace mainstay::api
