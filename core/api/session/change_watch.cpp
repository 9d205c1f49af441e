// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/change_watch.h"

#include "core/ipc/protocol.h"

namespace mainstay::api {

using boost::system::error_code;

namespace {
constexpr std::size_t kMaxAnswer = 64UL << 10U;
}

void ChangeWatch::hang_up() {
  if (socket_) {
    socket_->close();
    socket_.reset();
  }
}

void ChangeWatch::turn(bool on) {
  pause_.cancel();
  hang_up();
  seen_.clear();
  reported_once_ = false;
  if (on) {
    connect();
  }
}

void ChangeWatch::connect() {
  ipc::FrameSocket::Socket socket(io_);
  error_code failure;
  socket.connect(ipc::FrameSocket::Socket::endpoint_type(path_), failure);
  if (failure) {
    on_silence();
    return;
  }
  socket_ = std::make_shared<ipc::FrameSocket>(std::move(socket), kMaxAnswer);
  socket_->start({.on_frame = [this](const std::string& frame) { on_answer(frame); },
                  .on_end = [this] { on_silence(); }});
  request_after(seen_);
}

void ChangeWatch::request_after(const std::string& version) {
  socket_->send(ipc::encode(ipc::AwaitChange{version}));
}

void ChangeWatch::on_answer(const std::string& frame) {
  const auto reply = ipc::decode_reply(frame);
  if (!reply || reply->error) {
    socket_->close();
    on_silence();
    return;
  }
  pause_.expires_after(reported_once_ ? kPause : std::chrono::milliseconds::zero());
  pause_.async_wait([this, version = reply->detail](const error_code& stopped) {
    if (!stopped && socket_) {  // a timer that has run out cannot be cancelled
      request_after(version);
      notify(version);
    }
  });
}

void ChangeWatch::on_silence() {
  socket_.reset();
  notify("");
  pause_.expires_after(kRetry);
  pause_.async_wait([this](const error_code& stopped) {
    if (!stopped) {
      connect();
    }
  });
}

void ChangeWatch::notify(const std::string& version) {
  if (version != seen_ || !reported_once_) {
    seen_ = version;
    reported_once_ = true;
    listener_(version);
  }
}

}  // namespace mainstay::api
