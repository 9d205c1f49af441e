// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/frame_socket.h"

#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include "core/ipc/protocol.h"

namespace mainstay::api {

using boost::system::error_code;

void FrameSocket::start(Handlers handlers) {
  handlers_ = std::move(handlers);
  read_header();
}

bool FrameSocket::send(std::string_view body) {
  if (body.size() > longest_ || waiting_.size() > longest_ - body.size()) {
    return false;
  }
  if (open_) {
    waiting_ += ipc::frame(body);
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

void FrameSocket::read_header() {
  boost::asio::async_read(socket_, boost::asio::buffer(header_),
                          [self = shared_from_this()](const error_code& failure, std::size_t) {
                            std::size_t size = 0;
                            for (const unsigned char byte : self->header_) {
                              size = (size << 8U) | byte;
                            }
                            if (failure || size > self->longest_) {
                              self->fail();
                              return;
                            }
                            self->in_.resize(size);
                            self->read_body();
                          });
}

void FrameSocket::read_body() {
  boost::asio::async_read(socket_, boost::asio::buffer(in_),
                          [self = shared_from_this()](const error_code& failure, std::size_t) {
                            if (failure || !self->open_) {
                              self->fail();
                              return;
                            }
                            const std::string frame = std::exchange(self->in_, {});
                            self->handlers_.on_frame(frame);
                            if (self->open_) {
                              self->read_header();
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

}  // namespace mainstay::api
