// SPDX-License-Identifier: Apache-2.0
// A request to the API server of another host, its response, and their encoding between the command
// and mainstay-tls.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/transport/known_hosts.h"
#include "core/base/result.h"
#include "core/base/time.h"

namespace mainstay::api {

struct HostRequest {
  std::string host;  ///< its name
  /// It must have one of these, else nothing is sent to it. None: any will do.
  std::vector<std::string> keys = {};
  std::string path = {};     ///< "/api/v1/hosts"
  std::string body = {};     ///< JSON; empty: only its key is wanted
  std::string address = {};  ///< as KnownHost's
  bool operator==(const HostRequest&) const = default;
};

/// With the keys and the address that are known of the host.
HostRequest request_to(const KnownHosts& known, const std::string& host, std::string path = {},
                       std::string body = {});

struct HostResponse {
  /// Why there is no response: no such name, refused, silent, another key, no gate. With the name.
  std::optional<Error> error = {};
  std::string key = {};  ///< the one that it has; empty: it did not get so far
  unsigned status = 0;
  std::string body = {};
};

struct HostTimeouts {
  Duration connect = std::chrono::seconds(5);
  Duration all = std::chrono::seconds(60);
};

std::string encode(const std::vector<HostRequest>& requests);
/// An error's code arrives as one of Errc.
std::string encode(const std::vector<HostResponse>& responses);
/// Errors: Errc::invalid_input.
Result<std::vector<HostRequest>> decode_requests(std::string_view bytes);
Result<std::vector<HostResponse>> decode_responses(std::string_view bytes);

}  // namespace mainstay::api
