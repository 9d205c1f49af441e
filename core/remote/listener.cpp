// SPDX-License-Identifier: Apache-2.0
#include "core/remote/listener.h"

#include <algorithm>

#include <boost/asio/ip/v6_only.hpp>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/controller/wire/link_protocol.h"
#include "core/ipc/protocol.h"

namespace mainstay::remote {
namespace {

constexpr Duration kHandshakeTimeout{10'000};
/// Another cluster node usually takes the session over long before this.
constexpr Duration kIdleTimeout{60'000};

Result<remote_key::Key> key_for(const std::string& node) {
  const Result<remote_key::Key> own = remote_key::read(remote_key::own_path());
  return own ? remote_key::key_of(*own, node) : own;
}

}  // namespace

Status Listener::listen(const std::string& address, std::uint16_t port) {
  using boost::asio::ip::tcp;
  boost::system::error_code error;
  tcp::endpoint endpoint(tcp::v6(), port);
  if (!address.empty()) {
    const auto found = tcp::resolver(acceptor_.get_executor())
                           .resolve(address, std::to_string(port), tcp::resolver::passive, error);
    endpoint = error ? endpoint : found.begin()->endpoint();
  }
  if (!error) {
    acceptor_.open(endpoint.protocol(), error);
  }
  if (error && address.empty()) {
    return listen("0.0.0.0", port);  // The kernel has no IPv6.
  }
  if (!error) {
    acceptor_.set_option(boost::asio::ip::v6_only(false), error);
    acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
    acceptor_.bind(endpoint, error);
  }
  if (!error) {
    acceptor_.listen(tcp::socket::max_listen_connections, error);
  }
  if (error) {
    return fail(Errc::unavailable,
                formatted("cannot listen on {} port {}: {}. Check the address, and that "
                          "pacemaker-remoted is stopped",
                          address.empty() ? "TCP" : address, port, error.message()));
  }
  accept_next();
  return Done{};
}

/// After an error, such as a lack of descriptors, the next beat tries again.
void Listener::accept_next() {
  if (std::exchange(is_accepting_, true)) {
    return;
  }
  acceptor_.async_accept([this](const boost::system::error_code& error, TlsLink::Socket socket) {
    is_accepting_ = false;
    if (!error) {
      add(std::move(socket));
      accept_next();
    }
  });
}

void Listener::add(TlsLink::Socket socket) {
  if (links_.size() >= kMaxLinks) {
    const auto oldest = std::ranges::find_if(
        links_, [](const auto& link) { return !link.second->is_established(); });
    if (oldest == links_.end()) {
      return;
    }
    close(oldest->first);
  }
  boost::system::error_code ignored;
  const std::string peer = socket.remote_endpoint(ignored).address().to_string();
  const std::uint64_t id = ++last_link_;
  const auto on_frame = [this, id](std::string_view frame) {
    on_event_(controller::LinkFrame{id, std::string(frame), links_.at(id)->identity()});
  };
  const auto on_end = [this, id, peer](controller::LinkFault fault, const std::string& reason) {
    if (fault == controller::LinkFault::rejected && !std::exchange(has_logged_, true)) {
      log(LogLevel::warning, "remote_link_refused", "refused a connection",
          {{"peer", peer}, {"reason", reason}});
    }
    end({id, fault, reason});
  };
  const auto link = links_[id] = std::make_shared<TlsLink>(std::move(socket), ipc::kMaxFrame,
                                                           TlsLink::Handlers{on_frame, on_end});
  link->accept(key_for);
}

void Listener::end(const controller::LinkClosed& closed) {
  close(closed.link);
  on_event_(closed);
}

void Listener::send(std::uint64_t link, std::string_view frame) {
  if (const auto found = links_.find(link); found != links_.end()) {
    found->second->send(frame);
  }
}

void Listener::close(std::uint64_t link) {
  if (const auto found = links_.extract(link)) {
    found.mapped()->close();
  }
}

void Listener::beat() {
  has_logged_ = false;
  accept_next();
  for (const auto& [id, link] : std::map(links_)) {
    if (link->add_silence(controller::link::kHeartbeat) >
        (link->is_established() ? kIdleTimeout : kHandshakeTimeout)) {
      end({id, controller::LinkFault::silent, "the cluster node does not respond"});
    } else if (link->is_established()) {
      link->send({});
    }
  }
}

}  // namespace mainstay::remote
