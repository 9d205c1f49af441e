// SPDX-License-Identifier: Apache-2.0
// The corosync.conf that a package installs before any cluster is set up.
#pragma once

#include <string_view>

#include "core/corosync_conf/corosync_conf.h"

namespace mainstay::corosync_conf {

/// Debian's package and corosync's own example name one node, on the loopback interface: no other
/// host can ever be in that cluster. The cluster's name is no evidence, because many users keep the
/// "debian" of the example.
inline bool is_packaged_example(const CorosyncConf& conf) {
  const auto is_loopback = [](std::string_view address) {
    return address.starts_with("127.") || address == "::1" || address == "localhost";
  };
  return conf.nodes.size() == 1 && is_loopback(conf.nodes.front().address);
}

}  // namespace mainstay::corosync_conf
