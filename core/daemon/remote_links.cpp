// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/remote_links.h"

#include <sys/socket.h>

#include <array>

#include <boost/asio/post.hpp>

#include "core/base/format.h"
#include "core/controller/link_protocol.h"
#include "core/ipc/audited_command.h"

namespace mainstay::daemon {

RemoteLinks::RemoteLinks(boost::asio::io_context& io, std::string program, EventHandler on_event,
                         ControlSocket::Handlers clients)
    : io_(io),
      program_(std::move(program)),
      on_event_(std::move(on_event)),
      clients_(std::move(clients)) {}

RemoteLinks::~RemoteLinks() {
  if (pipe_) {
    pipe_->close();
  }
}

Status RemoteLinks::start() {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return fail(Errc::limit_exceeded,
                "cannot create a socket for mainstay-remote-link. Check the limit of open files");
  }
  ipc::FrameSocket::Socket ours(io_, {}, ends[0]);
  const UniqueFd theirs(ends[1]);
  Result<executor::Child> child =
      executor::spawn({program_}, {{theirs.get(), PipeFrame::kDescriptor}});
  if (!child) {
    return child.error();
  }
  child_ = std::move(*child);
  pipe_ = std::make_shared<ipc::FrameSocket>(std::move(ours), PipeFrame::kMaxSize);
  pipe_->start({.on_frame = [this](const std::string& frame) { receive(PipeFrame::decode(frame)); },
                .on_end = [this] { fail_all("mainstay-remote-link has exited"); }});
  return Done{};
}

void RemoteLinks::fail_all(const std::string& reason) {
  if (pipe_) {
    std::exchange(pipe_, nullptr)->close();
    executor::reap(child_);
  }
  while (!links_.empty()) {
    const controller::LinkClosed closed{links_.begin()->first, controller::LinkFault::closed,
                                        reason};
    forget(closed.link);
    boost::asio::post(io_, while_alive_([this, closed] { on_event_(closed); }));
  }
}

void RemoteLinks::send(const PipeFrame& frame) {
  if (pipe_ && !pipe_->send(frame.encode())) {
    fail_all("mainstay-remote-link does not read its input");
  }
}

void RemoteLinks::receive(const PipeFrame& frame) {
  unanswered_beats_ = 0;  // The answer may be queued behind many frames.
  if (frame.kind == PipeFrame::Kind::frame) {
    on_event_(controller::LinkFrame{frame.link, std::string(frame.data)});
  } else if (!frame.data.empty()) {
    on_event_(controller::LinkClosed{frame.link, static_cast<controller::LinkFault>(frame.data[0]),
                                     std::string(frame.data.substr(1))});
  }
}

void RemoteLinks::perform(const controller::OpenLink& effect) {
  links_[effect.link];
  if (const Status started = pipe_ ? Status(Done{}) : start(); !started) {
    fail_all(started.error().context);
  }
  send({PipeFrame::Kind::open, effect.link,
        join({effect.node, effect.address, effect.port, effect.key_host}, std::string(1, '\0'))});
}

void RemoteLinks::perform(const controller::SendOnLink& effect) {
  send({PipeFrame::Kind::frame, effect.link, effect.frame});
}

void RemoteLinks::perform(const controller::CloseLink& effect) {
  forget(effect.link);
  send({PipeFrame::Kind::close, effect.link});
}

/// A hung process would hide the loss of every remote node.
void RemoteLinks::perform(const controller::BeatLinks&) {
  constexpr int kMaxUnanswered = 5;
  if (++unanswered_beats_ > kMaxUnanswered) {
    unanswered_beats_ = 0;
    fail_all("mainstay-remote-link does not respond");
  }
  send({PipeFrame::Kind::beat});
}

void RemoteLinks::perform(const controller::Relayed& effect) {
  boost::asio::post(io_, while_alive_([this, effect] { take_request(effect); }));
}

void RemoteLinks::forget(std::uint64_t link) {
  if (const auto closed = links_.extract(link)) {
    for (const auto& [remote_id, id] : closed.mapped()) {
      withdraw(id);
    }
  }
}

void RemoteLinks::withdraw(std::uint64_t id) {
  requests_.erase(id);
  boost::asio::post(io_, while_alive_([this, id] { clients_.on_client_gone(id); }));
}

/// As in Pacemaker, the ACLs apply with the node's name as the user.
void RemoteLinks::take_request(const controller::Relayed& relayed) {
  const auto link = links_.find(relayed.link);
  if (link == links_.end()) {
    return;
  }
  if (const auto earlier = link->second.extract(relayed.id)) {
    withdraw(earlier.mapped());
  }
  if (relayed.body.empty()) {
    return;
  }
  const Origin origin{relayed.link, relayed.id};
  auto request =
      link->second.size() < controller::link::kWindow
          ? ipc::decode_audited_request(relayed.body)
          : fail(Errc::limit_exceeded, "this node has too many pending requests. Try again later");
  if (!request) {
    reply_on(origin, {.error = request.error()});
    return;
  }
  Peer peer{.user = {.name = relayed.node, .privileged = false},
            .command = request->command,
            .remote_node = relayed.node};
  if (auto* set = std::get_if<ipc::ChangeAttribute>(&request->request);
      set != nullptr && (set->node.empty() || set->node == relayed.node)) {
    set->node = relayed.node;
    peer.user.privileged = true;  // Its native agents set its attributes without ACLs, too.
  }
  link->second[relayed.id] = ++last_request_;
  requests_[last_request_] = origin;
  clients_.on_request(last_request_, std::move(request->request), peer);
}

void RemoteLinks::answer(std::uint64_t id, const ipc::Reply& reply) {
  if (const auto request = requests_.extract(id)) {
    links_.at(request.mapped().link).erase(request.mapped().id);
    reply_on(request.mapped(), reply);
  }
}

void RemoteLinks::reply_on(const Origin& origin, const ipc::Reply& reply) {
  send({PipeFrame::Kind::frame, origin.link,
        controller::link::to_frame(controller::link::Relay{origin.id, ipc::encode(reply)})});
}

}  // namespace mainstay::daemon
