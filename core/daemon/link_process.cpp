// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/link_process.h"

#include <sys/socket.h>

#include <array>

#include <boost/asio/post.hpp>

#include "core/base/format.h"

namespace mainstay::daemon {

LinkProcess::LinkProcess(boost::asio::io_context& io, std::string program, EventHandler on_event)
    : io_(io), program_(std::move(program)), on_event_(std::move(on_event)) {}

LinkProcess::~LinkProcess() {
  if (pipe_) {
    pipe_->close();
  }
}

Status LinkProcess::start() {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return fail(Errc::limit_exceeded,
                "cannot create a socket for mainstay-remote-link. Check the limit of open files");
  }
  ipc::FrameSocket::Socket ours(io_, boost::asio::local::stream_protocol(), ends[0]);
  const UniqueFd theirs(ends[1]);
  Result<os::Child> child = os::spawn({program_}, {{theirs.get(), PipeFrame::kDescriptor}});
  if (!child) {
    return child.error();
  }
  child_ = std::move(*child);
  pipe_ = std::make_shared<ipc::FrameSocket>(std::move(ours), PipeFrame::kMaxSize);
  pipe_->start({.on_frame = [this](const std::string& frame) { receive(PipeFrame::decode(frame)); },
                .on_end = [this] { fail_all("mainstay-remote-link has exited"); }});
  return Done{};
}

void LinkProcess::fail_all(const std::string& reason) {
  if (pipe_) {
    std::exchange(pipe_, nullptr)->close();
    os::reap(child_);
  }
  for (const std::uint64_t link : std::exchange(links_, {})) {
    const controller::LinkClosed closed{link, controller::LinkFault::closed, reason};
    boost::asio::post(io_, while_alive_([this, closed] { on_event_(closed); }));
  }
}

void LinkProcess::send(const PipeFrame& frame) {
  if (pipe_ && !pipe_->send(frame.encode())) {
    fail_all("mainstay-remote-link does not read its input");
  }
}

void LinkProcess::receive(const PipeFrame& frame) {
  unanswered_beats_ = 0;  // The answer may be queued behind many frames.
  if (frame.kind == PipeFrame::Kind::frame) {
    on_event_(controller::LinkFrame{frame.link, std::string(frame.data)});
  } else if (!frame.data.empty()) {
    links_.erase(frame.link);
    on_event_(controller::LinkClosed{frame.link, static_cast<controller::LinkFault>(frame.data[0]),
                                     std::string(frame.data.substr(1))});
  }
}

void LinkProcess::open(const controller::OpenLink& request) {
  links_.insert(request.link);
  if (const Status started = pipe_ ? Status(Done{}) : start(); !started) {
    fail_all(started.error().context);
  }
  send({PipeFrame::Kind::open, request.link,
        join({request.node, request.address, request.port, request.key_host},
             std::string(1, '\0'))});
}

void LinkProcess::send(std::uint64_t link, std::string_view frame) {
  send({PipeFrame::Kind::frame, link, frame});
}

void LinkProcess::close(std::uint64_t link) {
  links_.erase(link);
  send({PipeFrame::Kind::close, link});
}

/// A hung process would hide the loss of every remote node.
void LinkProcess::beat() {
  constexpr int kMaxUnanswered = 5;
  if (++unanswered_beats_ > kMaxUnanswered) {
    unanswered_beats_ = 0;
    fail_all("mainstay-remote-link does not respond");
  }
  send({PipeFrame::Kind::beat});
}

}  // namespace mainstay::daemon
