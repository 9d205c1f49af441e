// SPDX-License-Identifier: Apache-2.0
// JSON requests to one HTTPS server, with basic authentication, over one connection if possible.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "core/base/json.h"
#include "core/http/tls_connection.h"
#include "plugins/shared/power/power_agent.h"

namespace mainstay::redfish {

struct Server {
  std::string host;     ///< as configured; the certificate must have this name
  std::string address;  ///< numeric
  unsigned short port = 0;
  std::string user;
  std::string password;
  bool verifies_certificate = true;
};

class HttpsClient {
 public:
  explicit HttpsClient(Server server) : server_(std::move(server)) {}

  /// Opens the TCP connection for the first request, and sends nothing.
  Status reach(power::Clock::time_point deadline);
  /// Errors: no answer by the deadline, a status other than 2xx, or a body above 1 MiB. The code
  /// for the status 401 is Errc::permission_denied.
  Result<Json> get(const std::string& path, power::Clock::time_point deadline);
  Status post(const std::string& path, const Json& body, power::Clock::time_point deadline);

 private:
  Status connect(power::Clock::time_point deadline);
  /// An empty body makes a GET request.
  Result<std::string> request(const std::string& path, const std::string& body,
                              power::Clock::time_point deadline);

  Server server_;
  std::optional<http::Connection> socket_;  ///< until the TLS handshake
  std::optional<http::TlsConnection> connection_;
};

}  // namespace mainstay::redfish
