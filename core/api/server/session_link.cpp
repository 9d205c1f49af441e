// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/session_link.h"

#include <algorithm>
#include <utility>

#include "core/api/server/browser.h"
#include "core/base/json.h"

namespace mainstay::api {

using boost::system::error_code;

void SessionLink::log_in(const std::string& socket_path, const ToSession& who, Answered answered,
                         std::function<void()> ended) {
  ipc::FrameSocket::Socket socket(io_);
  error_code failure;
  socket.connect(ipc::FrameSocket::Socket::endpoint_type(socket_path), failure);
  if (failure) {
    answered(refusal(503,
                     "cannot connect to the login service (mainstay-session): " + failure.message(),
                     "systemctl start mainstay-session.socket"));
    return;
  }
  socket_ = std::make_shared<ipc::FrameSocket>(std::move(socket), kMaxMessage);
  ended_ = std::move(ended);
  requested_[next_id_++] = std::move(answered);
  const std::weak_ptr<SessionLink> weak = weak_from_this();
  socket_->start({.on_frame =
                      [weak](const std::string& frame) {
                        if (const auto self = weak.lock()) {
                          self->on_frame(frame);
                        }
                      },
                  .on_end =
                      [weak] {
                        if (const auto self = weak.lock()) {
                          self->on_end(refusal(503, "the session has ended", "log in again"));
                        }
                      }});
  socket_->send(encode(who));
  timeout_.expires_after(kLoginTimeout);
  timeout_.async_wait([weak](const error_code& stopped) {
    const auto self = weak.lock();
    if (self && !stopped) {
      self->on_end(refusal(504,
                           "the login service (mainstay-session) did not respond within 20 seconds",
                           "use a local account of this host"));
    }
  });
}

void SessionLink::ask(ApiRequest request, Answered answered) {
  if (requested_.size() >= kMaxRequests) {
    answered(refusal(429, "too many concurrent requests"));
    return;
  }
  const std::uint64_t id = next_id_++;
  request.id = id;
  if (!socket_->send(encode(ToSession(std::move(request))))) {
    answered(refusal(503, "the session's request queue is full", "try again in a moment"));
    return;
  }
  requested_[id] = std::move(answered);
}

void SessionLink::listen(Listener listener) {
  if (listeners_.size() >= kMaxListeners) {
    listener->answer(http_response(
        refusal(429, "too many open event streams in this session. Close other tabs of the web UI"),
        ""));
    return;
  }
  listener->begin({.status = 200,
                   .fields = {{"Content-Type", "text/event-stream"},
                              {"X-Content-Type-Options", "nosniff"},
                              {"Cache-Control", "no-store"}},
                   .body = change_});
  if (listeners_.empty()) {
    socket_->send(encode(ToSession(Watch{true})));
  }
  listeners_.push_back(std::move(listener));
}

void SessionLink::beat() {
  if (listeners_.empty()) {
    return;
  }
  std::erase_if(listeners_, [](const Listener& listener) { return !listener->is_open(); });
  for (const Listener& listener : listeners_) {
    listener->send("event: alive\ndata: {}\n\n");
  }
  if (listeners_.empty()) {
    change_.clear();
    socket_->send(encode(ToSession(Watch{false})));
  }
}

SessionLink::~SessionLink() {
  if (socket_) {
    socket_->close();
  }
}

void SessionLink::close() {
  timeout_.cancel();
  if (socket_) {
    socket_->close();
  }
}

void SessionLink::on_frame(const std::string& frame) {
  const auto message = decode_to_gate(frame);
  if (!message) {
    on_end(refusal(message.error()));
    return;
  }
  if (const auto* const changed = std::get_if<Changed>(&*message)) {
    change_ = "event: changed\ndata: " + to_line({{"version", changed->version}}) + "\n\n";
    for (const Listener& listener : listeners_) {
      listener->send(change_);
    }
    return;
  }
  const auto& response = std::get<ApiResponse>(*message);
  const auto requested = requested_.find(response.id);
  if (requested == requested_.end()) {
    return;
  }
  if (response.id == 0) {
    timeout_.cancel();
  }
  const Answered answered = std::move(requested->second);
  requested_.erase(requested);
  answered(response);
}

void SessionLink::on_end(const ApiResponse& reason) {
  close();
  for (const auto& [id, answered] : std::exchange(requested_, {})) {
    answered(reason);
  }
  if (const auto ended = std::exchange(ended_, nullptr)) {
    ended();
  }
}

}  // namespace mainstay::api
