// SPDX-License-Identifier: Apache-2.0
// One host asks another, over a real connection of this machine.
#include "core/api/transport/host_client.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <sys/socket.h>

#include <filesystem>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "core/api/transport/https_server.h"

namespace mainstay::api {
namespace {

struct Listener {
  UniqueFd socket;
  std::string port;
};

Listener listen_here() {
  Listener listener{UniqueFd(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)), ""};
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  auto* const generic = reinterpret_cast<sockaddr*>(&address);  // NOLINT: the API's
  EXPECT_EQ(::bind(listener.socket.get(), generic, size), 0);
  EXPECT_EQ(::listen(listener.socket.get(), 8), 0);
  EXPECT_EQ(::getsockname(listener.socket.get(), generic, &size), 0);
  listener.port = std::to_string(ntohs(address.sin_port));
  return listener;
}

class HostClient : public ::testing::Test {
 public:
  HostClient() {
    std::string pattern = (std::filesystem::temp_directory_path() / "client-XXXXXX").string();
    directory_ = ::mkdtemp(pattern.data());
    own_ = *open_host_key(directory_);
    other_ = *open_host_key(directory_, "other.pem");
    Listener listener = listen_here();
    port_ = listener.port;
    // What browsers are shown makes no difference to hosts.
    EXPECT_TRUE(server_.listen(other_, std::move(listener.socket), directory_ + "/host.pem"));
    thread_ = std::thread([this] { io_.run(); });
  }
  ~HostClient() override {
    io_.stop();
    thread_.join();
    std::filesystem::remove_all(directory_);
  }

  /// `keys`: that the other host may have.
  HostResponse ask(std::vector<std::string> keys) const {
    return query_hosts({{"other", std::move(keys), "/here", "{}", "127.0.0.1:" + port_}}, own_)
        .front();
  }

  std::string directory_;
  HostKey own_;
  HostKey other_;
  std::string port_;
  std::vector<HttpRequest> requested_;  // to be read after an answer, or when none can come
  boost::asio::io_context io_;
  HttpsServer server_{io_, [this](const HttpRequest& request, const auto& exchange) {
                        requested_.push_back(request);
                        exchange->answer({.status = 200, .fields = {}, .body = "yes"});
                      }};
  std::thread thread_;
};

TEST_F(HostClient, AsksOneThatHasAKnownKeyAndShowsItsOwn) {
  const HostResponse response = ask({own_.digest, other_.digest});
  ASSERT_FALSE(response.error) << response.error->context;
  EXPECT_EQ(response.status, 200U);
  EXPECT_EQ(response.body, "yes");
  ASSERT_EQ(requested_.size(), 1U);
  EXPECT_EQ(requested_[0].host_key, own_.digest);
  EXPECT_EQ(requested_[0].body, "{}");
}

TEST_F(HostClient, SendsNothingToOneThatHasAnotherKey) {
  const HostResponse response = ask({own_.digest});
  ASSERT_TRUE(response.error);
  EXPECT_EQ(response.error->code, make_error_code(Errc::conflict));
  EXPECT_EQ(response.key, other_.digest);
  EXPECT_FALSE(ask({other_.digest}).error);  // the server has seen all that came before
  EXPECT_EQ(requested_.size(), 1U);
}

TEST_F(HostClient, WaitsForNobodyForLong) {
  const Listener silent = listen_here();
  constexpr HostTimeouts kHurry{.connect = std::chrono::milliseconds(100),
                                .all = std::chrono::milliseconds(200)};
  const auto responses =
      query_hosts({{"127.0.0.1:" + silent.port}, {"no such name"}}, own_, kHurry);
  ASSERT_TRUE(responses[0].error && responses[1].error);
  EXPECT_EQ(responses[0].error->code, make_error_code(Errc::timed_out));
  EXPECT_EQ(responses[1].error->code, make_error_code(Errc::not_found));
}

}  // namespace
}  // namespace mainstay::api
