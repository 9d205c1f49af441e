// SPDX-License-Identifier: Apache-2.0
// The port of mainstay-remoted, and the links that cluster nodes open to it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/controller/context/event.h"
#include "core/node/links.h"
#include "core/remote/tls_link.h"

namespace mainstay::remote {

/// Threading: reactor only. The reactor does not run after its end.
class Listener final : public node::Links {
 public:
  /// With more, the oldest unauthenticated link is closed.
  static constexpr std::size_t kMaxLinks = 128;

  /// `on_event` receives LinkFrame and LinkClosed.
  Listener(boost::asio::io_context& io, std::function<void(const controller::Event&)> on_event)
      : acceptor_(io), on_event_(std::move(on_event)) {}

  /// An empty address means all IPv4 and IPv6 addresses. Errors name the address and the port.
  Status listen(const std::string& address, std::uint16_t port);
  void send(std::uint64_t link, std::string_view frame) override;
  void close(std::uint64_t link) override;
  void beat() override;

 private:
  void accept_next();
  void add(TlsLink::Socket socket);
  void end(const controller::LinkClosed& closed);

  boost::asio::ip::tcp::acceptor acceptor_;
  std::function<void(const controller::Event&)> on_event_;
  std::map<std::uint64_t, std::shared_ptr<TlsLink>> links_;
  std::uint64_t last_link_ = 0;
  bool is_accepting_ = false;
  bool has_logged_ = false;  ///< since the last beat; any host can cause a refusal
};

}  // namespace mainstay::remote
