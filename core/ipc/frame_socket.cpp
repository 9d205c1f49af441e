// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/frame_socket.h"

#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include "core/base/format.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {

using boost::system::error_code;

void read_frame(FrameSocket::Socket& socket, std::size_t maximum,
                std::function<void(Result<std::string> body)> done) {
  const auto bytes = std::make_shared<std::string>(kFrameHeaderSize, '\0');
  auto on_body = [bytes, done](const error_code& failure, std::size_t) {
    done(failure ? fail(Errc::unavailable, failure.message())
                 : Result<std::string>(std::move(*bytes)));
  };
  auto on_header = [&socket, maximum, bytes, on_body, done = std::move(done)](
                       const error_code& failure, std::size_t) {
    const std::size_t size = frame_length(*bytes);
    if (failure) {
      on_body(failure, 0);
    } else if (size > maximum) {
      done(fail(
          Errc::limit_exceeded,
          formatted("the request has {} bytes, which exceeds the limit of {}", size, maximum)));
    } else {
      bytes->resize(size);
      boost::asio::async_read(socket, boost::asio::buffer(*bytes), on_body);
    }
  };
  boost::asio::async_read(socket, boost::asio::buffer(*bytes), std::move(on_header));
}

void FrameSocket::start(Handlers handlers) {
  handlers_ = std::move(handlers);
  read();
}

bool FrameSocket::send(std::string_view body) {
  if (body.size() > maximum_ || waiting_.size() > maximum_ - body.size()) {
    return false;
  }
  if (open_) {
    waiting_ += frame(body);
    if (out_.empty()) {
      write();
    }
  }
  return true;
}

void FrameSocket::close() {
  open_ = false;
  error_code ignored;
  socket_.close(ignored);
}

void FrameSocket::read() {
  read_frame(socket_, maximum_, [self = shared_from_this()](const Result<std::string>& body) {
    if (!body || !self->open_) {
      self->fail();
      return;
    }
    self->handlers_.on_frame(*body);
    if (self->open_) {
      self->read();
    }
  });
}

void FrameSocket::write() {
  out_ = std::exchange(waiting_, {});
  boost::asio::async_write(socket_, boost::asio::buffer(out_),
                           [self = shared_from_this()](const error_code& failure, std::size_t) {
                             self->out_.clear();
                             if (!failure && !self->waiting_.empty()) {
                               self->write();
                             }
                           });
}

void FrameSocket::fail() {
  if (open_) {
    close();
    handlers_.on_end();
  }
}

}  // namespace mainstay::ipc
