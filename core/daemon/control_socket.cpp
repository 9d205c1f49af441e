// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/control_socket.h"

#include <grp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>
#include <vector>

#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>

#include "core/base/log.h"
#include "core/base/memory.h"
#include "core/daemon/peer.h"
#include "core/ipc/audited_command.h"
#include "core/ipc/frame_socket.h"
#include "core/os/linux/async_process.h"

namespace mainstay::daemon {
namespace {

using boost::asio::local::stream_protocol;
constexpr const char* kGroup = "haclient";

gid_t allowed_group() {
  const group* entry = ::getgrnam(kGroup);
  return entry == nullptr ? 0 : entry->gr_gid;
}

/// Nobody: the kernel does not tell.
ucred credentials_of(int fd) {
  ucred peer{.pid = 0, .uid = static_cast<uid_t>(-1), .gid = static_cast<gid_t>(-1)};
  socklen_t size = sizeof peer;
  ::getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size);
  return peer;
}

bool may_connect(int fd) {
  const ucred peer = credentials_of(fd);
  if (peer.uid == 0 || peer.uid == ::geteuid()) {
    return true;
  }
  const gid_t wanted = allowed_group();
  if (wanted == 0) {
    return false;
  }
  const std::vector<gid_t> groups = groups_of_peer(fd);
  return peer.gid == wanted || std::find(groups.begin(), groups.end(), wanted) != groups.end();
}

/// Whether the reply can take as long as an action of the cluster, or longer.
bool is_long_wait(const ipc::Request& request) {
  return std::holds_alternative<ipc::AwaitIdle>(request) ||
         std::holds_alternative<ipc::AwaitChange>(request);
}

}  // namespace

class ControlSocket::Session : public std::enable_shared_from_this<Session> {
 public:
  Session(ControlSocket& owner, std::uint64_t id, stream_protocol::socket socket)
      : owner_(&owner), id_(id), socket_(std::move(socket)), names_(owner.io_) {}

  /// Then reads requests. Of others than root a program tells the names: they may come from a
  /// directory on the network, for which the loop cannot wait.
  void identify() {
    const ucred peer = credentials_of(socket_.native_handle());
    // A busy event loop writes once in a turn, so a large CIB needs a large buffer.
    constexpr int kSendBuffer = 16 << 20;
    ::setsockopt(socket_.native_handle(), SOL_SOCKET, SO_SNDBUFFORCE, &kSendBuffer,
                 sizeof kSendBuffer);
    peer_.process = peer.pid;
    peer_.login = login_of(peer.pid);
    if (peer.uid == 0 || peer.uid == ::geteuid()) {
      read_request();
      return;
    }
    names_.run_for_output({.arguments = identity_command(peer.uid),
                           .search_path = true,
                           .own_group = true,
                           .timeout = std::chrono::seconds(15)},
                          [this, uid = peer.uid](const Result<std::string>& identity) {
                            auto user = user_of(uid, identity);
                            if (!user) {
                              write({.error = user.error()}, true);
                              return;
                            }
                            peer_.user = std::move(*user);
                            read_request();
                          });
  }

  void read_request() {
    ipc::read_frame(socket_, ipc::kMaxFrame, [self = shared_from_this()](Result<std::string> body) {
      self->on_frame(std::move(body));
    });
  }

  /// Writes a reply, then reads the next request, or ends the connection.
  void write(ipc::Reply reply, bool then_close) {
    out_ = ipc::framed_parts(std::move(reply));
    const auto all_at_once = [](const boost::system::error_code& error, std::size_t) {
      return error ? 0 : ipc::kMaxFrame;
    };
    const std::array parts{boost::asio::buffer(out_[0]), boost::asio::buffer(out_[1])};
    boost::asio::async_write(socket_, parts, all_at_once,
                             [self = shared_from_this(), then_close](
                                 const boost::system::error_code& error, std::size_t) {
                               self->forget_written();
                               if (error || then_close) {
                                 self->end();
                               } else {
                                 self->read_request();
                               }
                             });
  }

  /// The owner is going away: nothing of it may be touched any more.
  void detach() { owner_ = nullptr; }

 private:
  void end() {
    boost::system::error_code ignored;
    socket_.close(ignored);  // ends the wait for a hang-up, which keeps this session alive
    if (owner_ != nullptr) {
      owner_->drop(id_);
    }
  }

  /// The whole CIB may have been told.
  void forget_written() {
    constexpr std::size_t kLarge = 1UL << 20U;
    const auto written = std::exchange(out_, {});
    if (owner_ != nullptr && written[0].size() + written[1].size() > kLarge) {
      owner_->give_back_memory_later();
    }
  }

  void on_frame(Result<std::string> body) {
    if (owner_ == nullptr || (!body && body.error().code != Errc::limit_exceeded)) {
      end();
      return;
    }
    if (!body) {
      write({.error = body.error()}, true);
      return;
    }
    // The text is freed first, because it may be a whole CIB.
    auto request = ipc::decode_audited_request(std::string(std::move(*body)));
    if (!request) {
      write({.error = request.error()}, false);
      return;
    }
    if (is_long_wait(request->request) && owner_->long_waits_.size() >= kMaxWaitingClients) {
      write({.error = fail(
                 Errc::limit_exceeded,
                 "cannot wait for the cluster: too many clients are waiting. Try again later")},
            false);
      return;
    }
    const std::uint64_t id = owner_->next_id_++;
    if (is_long_wait(request->request)) {
      owner_->long_waits_.insert(id);
    }
    if (std::holds_alternative<ipc::Hold>(request->request)) {
      owner_->holds_.insert(id);
    }
    owner_->requests_[id] = id_;
    watch_for_hangup();
    peer_.command = std::move(request->command);
    owner_->handlers_.on_request(id, std::move(request->request), peer_);
  }

  /// A client that hangs up while it waits is noticed, so that its request is forgotten.
  void watch_for_hangup() {
    if (std::exchange(watching_, true)) {
      return;
    }
    socket_.async_wait(stream_protocol::socket::wait_error,
                       [self = shared_from_this()](const boost::system::error_code& error) {
                         if (!error) {
                           self->end();
                         }
                       });
  }

  ControlSocket* owner_;
  std::uint64_t id_;
  stream_protocol::socket socket_;
  os::AsyncProcess names_;
  node::Peer peer_;
  std::array<std::string, 2> out_;
  bool watching_ = false;
};

ControlSocket::ControlSocket(boost::asio::io_context& io, Handlers handlers)
    : io_(io), handlers_(std::move(handlers)), acceptor_(io), accept_retry_(io), trim_(io) {}

ControlSocket::~ControlSocket() {
  close();
  for (const auto& [id, session] : sessions_) {
    session->detach();
  }
}

Status ControlSocket::listen(const std::string& path) {
  path_ = path;
  ::unlink(path.c_str());
  boost::system::error_code error;
  acceptor_.open(stream_protocol(), error);
  if (!error) {
    acceptor_.bind(stream_protocol::endpoint(path), error);
  }
  if (!error) {
    acceptor_.listen(stream_protocol::socket::max_listen_connections, error);
  }
  if (error) {
    return fail_errno("cannot listen on " + path, error.value());
  }
  const gid_t group = allowed_group();
  if (group != 0 && ::chown(path.c_str(), 0, group) != 0) {
    log(LogLevel::warning, "socket_group_failed",
        "cannot set the group of the control socket; only root can connect",
        {{"group", kGroup}, {"reason", fail_errno("chown").context}});
  }
  if (::chmod(path.c_str(), group != 0 ? 0660 : 0600) != 0) {
    return fail_errno("cannot set the permissions of " + path);
  }
  accept_next();
  return Done{};
}

/// Without a free descriptor the client stays in the queue, and every accept fails immediately.
void ControlSocket::accept_later() {
  if (!acceptor_.is_open()) {
    return;
  }
  accept_retry_.expires_after(std::chrono::milliseconds(100));
  accept_retry_.async_wait(while_alive_([this](const boost::system::error_code& /*error*/) {
    if (acceptor_.is_open()) {
      accept_next();
    }
  }));
}

/// A client that polls would otherwise cause page faults for the same memory in every request.
void ControlSocket::give_back_memory_later() {
  trim_.expires_after(std::chrono::seconds(3));
  trim_.async_wait([](const boost::system::error_code& error) {
    if (!error) {
      give_back_memory();
    }
  });
}

void ControlSocket::accept_next() {
  acceptor_.async_accept(while_alive_([this](const boost::system::error_code& error,
                                             stream_protocol::socket socket) {
    if (error) {
      accept_later();
      return;
    }
    const std::uint64_t id = next_id_++;
    const bool allowed = may_connect(socket.native_handle());
    auto session = std::make_shared<Session>(*this, id, std::move(socket));
    sessions_[id] = session;
    if (!allowed) {
      session->write({.error = fail(Errc::permission_denied,
                                    "permission denied: only root and members of group haclient "
                                    "can connect to mainstayd")},
                     true);
    } else if (sessions_.size() > kMaxClients) {
      session->write({.error = fail(Errc::limit_exceeded,
                                    "mainstayd has too many client connections. Try again later")},
                     true);
    } else {
      session->identify();
    }
    accept_next();
  }));
}

void ControlSocket::answer(std::uint64_t id, ipc::Reply reply) {
  const auto request = requests_.find(id);
  if (request == requests_.end()) {
    return;
  }
  const auto session = sessions_.find(request->second);
  if (holds_.erase(id) == 0 || reply.error) {
    requests_.erase(request);
  }
  long_waits_.erase(id);
  if (session != sessions_.end()) {
    session->second->write(std::move(reply), false);
  }
}

void ControlSocket::drop(std::uint64_t session) {
  sessions_.erase(session);
  for (auto it = requests_.begin(); it != requests_.end();) {
    if (it->second == session) {
      const std::uint64_t id = it->first;
      it = requests_.erase(it);
      long_waits_.erase(id);
      holds_.erase(id);
      handlers_.on_client_gone(id);
    } else {
      ++it;
    }
  }
}

void ControlSocket::close() {
  boost::system::error_code ignored;
  acceptor_.close(ignored);
  if (!path_.empty()) {
    ::unlink(path_.c_str());
    path_.clear();
  }
}

}  // namespace mainstay::daemon
