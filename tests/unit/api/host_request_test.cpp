// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_request.h"

#include <gtest/gtest.h>

namespace mainstay::api {
namespace {

TEST(HostRequests, ArriveWhateverBytesTheyHold) {
  const std::vector<HostRequest> sent = {
      {"node1", {"aa", "bb"}, "/here", std::string("3:\0\xff\n", 5), "[::1]:2225"}, {"node2"}};
  const std::string bytes = encode(sent);
  EXPECT_EQ(decode_requests(bytes).value_or({}), sent);
  EXPECT_FALSE(decode_requests(bytes.substr(0, bytes.size() - 3)));
}

TEST(HostResponses, ArriveWithTheirErrors) {
  const auto got = decode_responses(encode(std::vector<HostResponse>{
      {.key = "aa", .status = 200, .body = "{}"}, {.error = fail(Errc::conflict, "another key")}}));
  ASSERT_TRUE(got && got->size() == 2 && !got->front().error && got->back().error);
  EXPECT_EQ(got->front().status, 200U);
  EXPECT_EQ(got->back().error->code, make_error_code(Errc::conflict));
  EXPECT_EQ(got->back().error->context, "another key");
}

TEST(Endpoints, HaveAPortAtChoice) {
  EXPECT_EQ(*parse_endpoint("node1"), (Endpoint{"node1", "2224"}));
  EXPECT_EQ(*parse_endpoint("10.0.0.1:99"), (Endpoint{"10.0.0.1", "99"}));
  EXPECT_EQ(*parse_endpoint("fd00::2"), (Endpoint{"fd00::2", "2224"}));
  EXPECT_EQ(*parse_endpoint("[fd00::2]:99"), (Endpoint{"fd00::2", "99"}));
  for (const char* wrong : {"", "a:", "a:0", "a:65536", "a:b", "a b", ":1"}) {
    EXPECT_FALSE(parse_endpoint(wrong)) << wrong;
  }
}

TEST(Endpoints, StayWithTheirHost) {
  KnownHosts known = {{"node1", std::string(64, 'a'), "10.0.0.1:99"}};
  remember(known, {"node1", std::string(64, 'b')});
  EXPECT_EQ(request_to(*parse_known_hosts(known_hosts_text(known)), "node1").address,
            "10.0.0.1:99");
}

}  // namespace
}  // namespace mainstay::api
