// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/missing_daemons.h"

#include <set>

#include "core/controller/context/timeouts.h"

namespace mainstay::controller {

std::vector<std::string> missing_daemons(const Context& node,
                                         const std::vector<std::string>& silent_hosts) {
  const auto limit = [&] { return std::to_string(lost_daemon_timeout(node.cib()).count() / 1000); };
  std::vector<std::string> texts;
  std::set<std::string> without_limit;
  for (const std::uint32_t id : node.place().too_old()) {
    if (!node.nodes().down().contains(id)) {
      without_limit.insert(node.name_of(id));
      texts.push_back(node.name_of(id) +
                      " may have active resources. They are unmanaged until that node is upgraded");
    }
  }
  for (const auto& [id, member] : node.nodes().lost()) {
    if (!without_limit.contains(member.name)) {
      texts.push_back(
          member.name +
          " is a corosync member, but its mainstayd is not running. Its resources are unmanaged " +
          (node.is_in_maintenance(member.name)
               ? "until mainstayd returns or the node leaves maintenance mode"
               : "until mainstayd returns, for at most " + limit() + " s (lost-daemon-timeout)"));
    }
  }
  for (const std::string& host : silent_hosts) {
    texts.push_back(
        without_limit.contains(host)
            ? "no resource starts until " + host +
                  " is upgraded or has left the corosync membership"
            : host +
                  " is a corosync member, but its mainstayd has not joined. The node may have "
                  "active resources or a newer configuration. Until it joins, for at most " +
                  limit() +
                  " s (lost-daemon-timeout), active resources keep running and no others are "
                  "started");
  }
  return texts;
}

}  // namespace mainstay::controller
