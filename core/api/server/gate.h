// SPDX-License-Identifier: Apache-2.0
// Routes a request of mainstay-gate: to the web UI, the login, or the session of a login.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/api/server/login_rate_limiter.h"
#include "core/api/server/logins.h"
#include "core/api/session/messages.h"
#include "core/api/transport/https_server.h"

namespace mainstay::api {

/// Threading: reactor only. Lifetime: the io_context outlives it.
class Gate {
 public:
  using Exchange = std::shared_ptr<HttpsServer::Exchange>;
  static constexpr int kMaxChecks = 4;  ///< concurrent password checks

  struct Settings {
    std::string session_socket;
    std::string page_directory;  ///< instead of the page that is compiled in
    std::function<TimePoint()> clock;
  };

  Gate(boost::asio::io_context& io, Settings settings) : io_(io), settings_(std::move(settings)) {}

  void on_request(const HttpRequest& request, const Exchange& exchange);
  /// To be called every 15 s.
  void beat();
  /// No user is logged in or logging in.
  bool is_idle() const {
    return logins_.empty() && checks_ == 0 && !pace_.has_recent_failures(settings_.clock());
  }

 private:
  void log_in(const HttpRequest& request, const Exchange& exchange);
  void on_login(const ApiResponse& response, const Login& login,
                const std::shared_ptr<SessionLink>& session, const Exchange& exchange);
  void serve_host(const HttpRequest& request, const Exchange& exchange);
  void serve(Logins::Entry& login, const HttpRequest& request, const Exchange& exchange);
  ApiResponse page(const std::string& path) const;

  boost::asio::io_context& io_;
  Settings settings_;
  Logins logins_;
  LoginRateLimiter pace_;
  int checks_ = 0;
};

}  // namespace mainstay::api
