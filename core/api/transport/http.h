// SPDX-License-Identifier: Apache-2.0
// HTTP's requests and responses as values.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mainstay::api {

/// The ALPN protocol of hosts. A client that offers it must present a certificate.
inline constexpr const char* kHostProtocol = "mainstay-host/1";

struct HttpRequest {
  std::string method;
  std::string path;                           ///< "/api/v1/status"
  std::string query;                          ///< behind "?"
  std::map<std::string, std::string> fields;  ///< names in small letters
  std::string body;
  std::string from;      ///< the other end's address
  std::string host_key;  ///< digest of the other host's key; empty: no host

  /// Empty where it was not given.
  std::string field(const std::string& name) const {
    const auto found = fields.find(name);
    return found == fields.end() ? std::string() : found->second;
  }
};

struct HttpResponse {
  unsigned status = 200;
  std::vector<std::pair<std::string, std::string>> fields = {};
  std::string body = {};
};

}  // namespace mainstay::api
