// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/trusted_hosts.h"

#include "core/api/transport/known_hosts.h"

namespace mainstay::api {

Status trust_host(const Login& login, const std::string& user, const std::string& known_hosts) {
  if (user != "root" && user != "hacluster") {
    return fail(Errc::permission_denied,
                "only root and hacluster can authorize another host to manage this host");
  }
  auto hosts = read_known_hosts(known_hosts);
  if (!hosts) {
    return hosts.error();
  }
  remember(*hosts, {login.host_name, login.host_key});
  // A file that cannot be read back would lock out all hosts.
  const auto readable = parse_known_hosts(known_hosts_text(*hosts));
  return readable ? write_known_hosts(known_hosts, *hosts) : Status(readable.error());
}

Result<std::string> known_host(const HostLogin& host, const std::string& known_hosts) {
  const auto hosts = read_known_hosts(known_hosts);
  if (!hosts) {
    return hosts.error();
  }
  std::string name = name_of(*hosts, host.key);
  if (name.empty()) {
    return fail(
        Errc::permission_denied,
        "the requesting host is not authorized. Run 'mainstay host auth' on the requesting host");
  }
  return name;
}

}  // namespace mainstay::api
