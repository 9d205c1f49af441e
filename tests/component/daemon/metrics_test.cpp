// SPDX-License-Identifier: Apache-2.0
// mainstay-metrics as systemd starts it, before a real daemon.
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>

#include "core/base/child_process.h"
#include "tests/component/daemon/operator.h"

namespace mainstay::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::StartsWith;

class Metrics : public Operator {
 protected:
  /// One connection: what is sent, what comes back until it ends.
  std::string answer_to(const std::string& request) const {
    int ends[2] = {-1, -1};  // NOLINT(modernize-avoid-c-arrays)
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), 0);
    const UniqueFd ours(ends[0]);
    UniqueFd its(ends[1]);
    const auto child =
        start_child({.arguments = {MAINSTAY_PROGRAM_DIRECTORY "/mainstay-metrics"},
                     .environment = {{"MAINSTAY_SOCKET=" + path("run/mainstayd.sock"),
                                      "PATH=/usr/sbin:/usr/bin"}},
                     .fds = {{its.get(), STDIN_FILENO}, {its.get(), STDOUT_FILENO}}});
    EXPECT_TRUE(child);
    its.reset();
    EXPECT_EQ(::send(ours.get(), request.data(), request.size(), MSG_NOSIGNAL),
              static_cast<ssize_t>(request.size()));
    ::shutdown(ours.get(), SHUT_WR);
    std::string answer;
    std::array<char, 4096> block{};
    while (const ssize_t size = ::read(ours.get(), block.data(), block.size())) {
      if (size < 0) {
        break;
      }
      answer.append(block.data(), static_cast<std::size_t>(size));
    }
    EXPECT_EQ(wait_for_child(*child), 0);
    return answer;
  }
};

TEST_F(Metrics, TellOfTheClusterToPrometheus) {
  type(dummy("D1", "100ms"));
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  std::string answer;
  while (answer.find("mainstay_operation_timeout_seconds{") == std::string::npos &&
         std::chrono::steady_clock::now() < end) {
    answer = answer_to("GET /metrics HTTP/1.1\r\nHost: node1:9664\r\nAccept: text/plain\r\n\r\n");
  }
  EXPECT_THAT(answer, StartsWith("HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4"));
  EXPECT_THAT(answer,
              AllOf(HasSubstr("ha_cluster_pacemaker_nodes{node=\"node1\",status=\"online\",type="
                              "\"member\"} 1\n"),
                    HasSubstr("resource=\"D1\",role=\"started\",status=\"active\"} 1\n"),
                    HasSubstr("ha_cluster_pacemaker_stonith_enabled 0\n"),
                    HasSubstr("ha_cluster_scrape_success{collector=\"pacemaker\"} 1\n"),
                    HasSubstr("ha_cluster_scrape_success{collector=\"sbd\"} 0\n"),
                    HasSubstr("mainstay_operation_timeout_seconds{interval=\"0.1\",operation="
                              "\"monitor\",resource=\"D1\"}"),
                    HasSubstr("mainstay_membership_changes_total 0\n")));
}

TEST_F(Metrics, AnswerTheChecksOfLoadBalancers) {
  const auto code = [this](const std::string& method, const std::string& path) {
    const std::string answer = answer_to(method + " /resources/" + path + " HTTP/1.0\r\n\r\n");
    EXPECT_TRUE(method == "POST" || answer.ends_with("\r\n\r\n")) << answer;
    return answer.substr(9, 3);
  };
  type(dummy("D1"));
  for (const char* method : {"GET", "HEAD", "OPTIONS"}) {
    EXPECT_EQ(code(method, "D1/started?from=balancer"), "200");
    EXPECT_EQ(code(method, "D1/promoted"), "503");
    EXPECT_EQ(code(method, "D1/unpromoted"), "503");
  }
  for (const char* path : {"D2/started", "D1/stopped", "D1/unknown", "D1", "/started",
                           "D1/started/", "D%31/started", "D1\xff/started"}) {
    EXPECT_EQ(code("GET", path), "404") << path;
  }
  EXPECT_EQ(code("GET", std::string(2000, 'x') + "/started"), "404");
  EXPECT_EQ(code("POST", "D1/started"), "405");
  type("resource disable D1 --wait=60");
  EXPECT_EQ(code("GET", "D1/started"), "503");
}

TEST_F(Metrics, RefuseWhatIsNoQuestionForThem) {
  EXPECT_THAT(answer_to("GET / HTTP/1.1\r\nHost: x\r\n\r\n"), StartsWith("HTTP/1.1 404 "));
  EXPECT_THAT(answer_to("POST /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n"),
              StartsWith("HTTP/1.1 405 "));
  EXPECT_THAT(answer_to("what?\r\n\r\n"), StartsWith("HTTP/1.1 400 "));
  EXPECT_THAT(answer_to("GET /metrics HTTP/1.1\r\n"), StartsWith("HTTP/1.1 400 "));
  EXPECT_THAT(answer_to("GET /metrics HTTP/1.1\r\nX: " + std::string(9000, 'x') + "\r\n\r\n"),
              StartsWith("HTTP/1.1 431 "));
}

}  // namespace
}  // namespace mainstay::test
