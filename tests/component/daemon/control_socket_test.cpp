// SPDX-License-Identifier: Apache-2.0
// The control socket at its limits.
#include "core/daemon/control_socket.h"

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <unistd.h>

#include <vector>

#include <boost/asio/write.hpp>

namespace mainstay::daemon {
namespace {

using boost::asio::local::stream_protocol;

class ControlSocketLimits : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(socket_.listen(path_)); }

  void send(const ipc::Request& request) {
    clients_.emplace_back(io_).connect(stream_protocol::endpoint(path_));
    boost::asio::write(clients_.back(), boost::asio::buffer(ipc::frame(ipc::encode(request))));
  }

  std::string path_ = testing::TempDir() + "control-" + std::to_string(::getpid());
  boost::asio::io_context io_;
  std::size_t requests_ = 0;
  ControlSocket socket_{
      io_,
      {.on_request = [this](std::uint64_t, const ipc::Request&, const node::Peer&) { ++requests_; },
       .on_client_gone = [](std::uint64_t) {}}};
  std::vector<stream_protocol::socket> clients_;
};

TEST_F(ControlSocketLimits, LeaveRoomForStatusAmongWaitingClients) {
  for (std::size_t i = 0; i <= ControlSocket::kMaxWaitingClients; ++i) {
    send(ipc::AwaitIdle{});
    io_.poll();
  }
  EXPECT_EQ(requests_, ControlSocket::kMaxWaitingClients);
  send(ipc::QueryStatus{});
  io_.poll();
  EXPECT_EQ(requests_, ControlSocket::kMaxWaitingClients + 1);
}

TEST_F(ControlSocketLimits, DoNotMakeTheLoopSpinWithoutDescriptors) {
  send(ipc::QueryStatus{});
  rlimit usual{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &usual), 0);
  const rlimit none{0, usual.rlim_max};
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &none), 0);
  int handlers = 0;
  while (handlers < 100 && io_.poll_one() > 0) {
    ++handlers;
  }
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &usual), 0);
  EXPECT_LT(handlers, 100);
  while (requests_ == 0 && io_.run_one_for(std::chrono::seconds(10)) > 0) {
  }
  EXPECT_EQ(requests_, 1U);
}

}  // namespace
}  // namespace mainstay::daemon
