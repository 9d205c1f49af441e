// SPDX-License-Identifier: Apache-2.0
// The meta attribute health-check-url, with a real agent host and a server on the loopback
// interface.
#include "core/model/health_check.h"

#include <thread>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>

#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

class HealthChecks : public ExecutorTest {
 protected:
  using Tcp = boost::asio::ip::tcp;

  /// The port is bound, and refuses connections until the test listens.
  HealthChecks() { server_.bind({boost::asio::ip::address_v4::loopback(), 0}); }

  model::ActionRequest checked(const std::string& action, const std::string& scheme,
                               const std::string& path = "") {
    model::ActionRequest wanted = request("ocf:heartbeat:Dummy", "D", action);
    wanted.meta["health-check-url"] =
        scheme + "://localhost:" + std::to_string(server_.local_endpoint().port()) + path;
    wanted.interval = Duration{action == "monitor" ? 10'000 : 0};
    return wanted;
  }
  void start_unchecked() {
    ASSERT_EQ(perform(request("ocf:heartbeat:Dummy", "D", "start")).exit_code, 0);
  }
  /// Answers one request with each response, while the action runs.
  model::ActionOutcome perform_answering(const model::ActionRequest& wanted,
                                         const std::vector<std::string>& responses) {
    server_.listen();
    const std::jthread serving([&] {
      for (const std::string& response : responses) {
        Tcp::socket client = server_.accept();
        received_.clear();
        boost::asio::read_until(client, boost::asio::dynamic_buffer(received_), "\r\n\r\n");
        boost::asio::write(client, boost::asio::buffer(response));
      }
    });
    return perform(wanted);
  }

  boost::asio::io_context server_context_;
  Tcp::acceptor server_{server_context_, Tcp::v4()};
  std::string received_;
};

TEST_F(HealthChecks, AClosedPortFailsTheMonitorButNotTheProbeOrTheStop) {
  start_unchecked();
  const auto closed = perform(checked("monitor", "tcp"));
  EXPECT_EQ(closed.exit_code, 1);
  EXPECT_THAT(closed.exit_reason, testing::HasSubstr("Connection refused"));
  model::ActionRequest probe = checked("monitor", "tcp");
  probe.interval = Duration{0};
  EXPECT_EQ(perform(probe).exit_code, 0);
  server_.listen();
  EXPECT_EQ(perform(checked("monitor", "tcp")).exit_code, 0);
  EXPECT_EQ(perform(checked("stop", "http")).exit_code, 0);
  EXPECT_EQ(perform(checked("monitor", "http")).exit_code, 7);
}

TEST_F(HealthChecks, StartWaitsUntilTheCheckPasses) {
  const auto started =
      perform_answering(checked("start", "http", "/ready?a=b"),
                        {"HTTP/1.1 503 Busy\r\n\r\n", "", "HTTP/1.0 204 OK\r\n\r\n"});
  EXPECT_EQ(started.exit_code, 0);
  EXPECT_THAT(received_, testing::StartsWith("GET /ready?a=b HTTP/1.1\r\nHost: localhost:"));
}

TEST_F(HealthChecks, AnErrorStatusOrAnotherProtocolFailsTheMonitor) {
  start_unchecked();
  EXPECT_THAT(
      perform_answering(checked("monitor", "http"), {"HTTP/1.1 500 Error\r\n\r\n"}).exit_reason,
      testing::EndsWith("HTTP status 500"));
  EXPECT_THAT(perform_answering(checked("monitor", "http"), {"SSH-2.0-OpenSSH\r\n"}).exit_reason,
              testing::EndsWith("not HTTP"));
}

TEST_F(HealthChecks, AFrozenServerFailsTheMonitor) {
  start_unchecked();
  server_.listen();
  model::ActionRequest wanted = checked("monitor", "http");
  wanted.timeout = Duration{500};
  EXPECT_EQ(perform(wanted).exit_code, 1);
}

TEST_F(HealthChecks, AnInvalidUrlPreventsTheStart) {
  EXPECT_EQ(perform(checked("start", "https")).exit_code, 6);
  EXPECT_EQ(perform(checked("monitor", "https")).exit_code, 7);
}

TEST(HealthCheckUrl, AcceptsOnlyNumericAddressesAndPlainPaths) {
  EXPECT_EQ(model::parse_health_check("http://[::1]"),
            (model::HealthCheck{"::1", 80, "[::1]", "/"}));
  EXPECT_EQ(model::parse_health_check("tcp://10.0.0.1:5432"),
            (model::HealthCheck{"10.0.0.1", 5432, "10.0.0.1:5432", ""}));
  for (const char* url :
       {"", "tcp://localhost", "tcp://localhost:0", "tcp://localhost:65536", "tcp://localhost:1/a",
        "http://example.org/", "http://::1/", "http://localhost/a b", "http://localhost/\r\nX:y"}) {
    EXPECT_FALSE(model::parse_health_check(url)) << url;
  }
}

}  // namespace
}  // namespace mainstay
