// SPDX-License-Identifier: Apache-2.0
// The hosts whose keys this one trusts: they may act here, and this one acts there.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace mainstay::api {

struct KnownHost {
  std::string name;
  std::string key;  ///< digest_of() its public key
  /// Where its gate answers: "10.0.0.2", "10.0.0.2:2225", "[fd00::2]:2225"; empty: by its name.
  std::string address = {};
  bool operator==(const KnownHost&) const = default;
};
using KnownHosts = std::vector<KnownHost>;

inline constexpr std::size_t kMaxKnownHosts = 1024;

struct Endpoint {
  std::string host;
  std::string port = "2224";
  bool operator==(const Endpoint&) const = default;
};
/// Of an address as KnownHost has it. Errors: Errc::invalid_input.
Result<Endpoint> parse_endpoint(std::string_view address);

/// A host's key a line: "node2 3f9a…", 64 digits, then perhaps its address; "#" begins a comment.
/// While a host gets a new key it has two. Errors name the line.
Result<KnownHosts> parse_known_hosts(std::string_view text);
std::string known_hosts_text(const KnownHosts& hosts);

/// The list is empty if the file is missing. Blocks.
Result<KnownHosts> read_known_hosts(const std::string& path);
Status write_known_hosts(const std::string& path, const KnownHosts& hosts);

/// Empty: it is not known.
std::vector<std::string> keys_of(const KnownHosts& hosts, std::string_view name);
std::string name_of(const KnownHosts& hosts, std::string_view key);
std::string address_of(const KnownHosts& hosts, std::string_view name);
/// In the place of all keys that it had. Its address stays, unless it comes with one.
void remember(KnownHosts& hosts, const KnownHost& host);

}  // namespace mainstay::api
