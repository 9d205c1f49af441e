// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/frame_socket.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/local/connect_pair.hpp>

namespace mainstay::ipc {
namespace {

constexpr std::size_t kMaxSize = 1UL << 20U;

class FrameSocketTest : public testing::Test {
 protected:
  FrameSocketTest() {
    FrameSocket::Socket one(io_);
    FrameSocket::Socket other(io_);
    boost::asio::local::connect_pair(one, other);
    sender_ = std::make_shared<FrameSocket>(std::move(one), kMaxSize);
    reader_ = std::make_shared<FrameSocket>(std::move(other), kMaxSize);
  }

  boost::asio::io_context io_;
  std::shared_ptr<FrameSocket> sender_;
  std::shared_ptr<FrameSocket> reader_;
};

TEST_F(FrameSocketTest, RefusesAFrameThatTheOtherEndWouldNotTake) {
  EXPECT_FALSE(sender_->send(std::string(kMaxSize + 1, 'x')));
  EXPECT_TRUE(sender_->send(std::string(kMaxSize, 'x')));
}

TEST_F(FrameSocketTest, KeepsNoMoreForAReaderThatDoesNotRead) {
  const std::string frame(kMaxSize / 4, 'x');
  std::size_t sent = 0;
  while (sender_->send(frame)) {
    ++sent;
    ASSERT_LT(sent, 100U);
  }
  std::size_t heard = 0;
  reader_->start({.on_frame =
                      [&](const std::string& /*frame*/) {
                        if (++heard == sent) {
                          io_.stop();
                        }
                      },
                  .on_end = [&] { io_.stop(); }});
  io_.run();
  EXPECT_EQ(heard, sent);
  EXPECT_TRUE(sender_->send(frame));
}

}  // namespace
}  // namespace mainstay::ipc
