// SPDX-License-Identifier: Apache-2.0
// The kernel's data about a running web server. It is more exact than the configuration, which may
// depend on variables, conditions and macros.
#pragma once

#include <iosfwd>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace mainstay::apache {

struct ServerProcess {
  std::map<std::string, std::string> environment = {};
  std::vector<std::string> listeners = {};  ///< as Listen has them: "127.0.0.1:80", "*:80"
};

/// By the id of its main process. Whatever cannot be read is empty: needs CAP_SYS_PTRACE.
ServerProcess look_at_server(int pid);

/// The listeners in a table of /proc/PID/net/tcp or tcp6 that have one of the sockets (inodes).
std::vector<std::string> listeners_in(std::istream& table, const std::set<std::string>& sockets);

}  // namespace mainstay::apache
