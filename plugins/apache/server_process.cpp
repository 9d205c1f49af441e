// SPDX-License-Identifier: Apache-2.0
#include "plugins/apache/server_process.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/base/number.h"
#include "core/base/read_file.h"

namespace mainstay::apache {
namespace {

constexpr std::size_t kLargestEnvironment = 1UL << 20U;
constexpr std::size_t kDigits = 8;  ///< of 32 bits

std::set<std::string> sockets_of(const std::string& process) {
  std::set<std::string> sockets;
  std::error_code failure;
  std::filesystem::directory_iterator entry(process + "/fd", failure);
  for (; !failure && entry != std::filesystem::directory_iterator(); entry.increment(failure)) {
    constexpr std::string_view kSocket = "socket:[";
    std::error_code gone;
    const std::string target = std::filesystem::read_symlink(entry->path(), gone).string();
    if (target.starts_with(kSocket)) {
      sockets.insert(target.substr(kSocket.size(), target.size() - kSocket.size() - 1));
    }
  }
  return sockets;
}

/// "0100007F:0050" is 127.0.0.1:80: words of 32 bits as this machine has them in its memory.
std::string address_of(const std::string& text) {
  const std::size_t colon = text.find(':');
  std::array<std::uint32_t, 4> words{};
  const std::size_t count = std::min(colon, words.size() * kDigits) / kDigits;
  for (std::size_t i = 0; i < count; ++i) {
    words.at(i) = parse_number<std::uint32_t>(text.substr(i * kDigits, kDigits), 16).value_or(0);
  }
  const unsigned port = leading_number<unsigned>(text.substr(colon + 1), 16).value_or(0);
  std::array<char, INET6_ADDRSTRLEN> name{};
  ::inet_ntop(count == 1 ? AF_INET : AF_INET6, words.data(), name.data(), name.size());
  const bool anywhere =
      std::all_of(words.begin(), words.end(), [](auto word) { return word == 0; });
  const std::string host = anywhere     ? "*"
                           : count == 1 ? std::string(name.data())
                                        : "[" + std::string(name.data()) + "]";
  return host + ":" + std::to_string(port);
}

}  // namespace

std::vector<std::string> listeners_in(std::istream& table, const std::set<std::string>& sockets) {
  std::vector<std::string> found;
  std::string line;
  std::getline(table, line);  // the heads of the columns
  while (std::getline(table, line)) {
    std::istringstream columns(line);
    std::string number;
    std::string local;
    std::string remote;
    std::string state;
    std::string inode;
    columns >> number >> local >> remote >> state;
    if (state != "0A") {
      break;  // listeners come first, and of connections there may be many
    }
    for (int skipped = 0; skipped <= 5; ++skipped) {
      columns >> inode;
    }
    if (sockets.contains(inode) && local.contains(':')) {
      found.push_back(address_of(local));
    }
  }
  return found;
}

ServerProcess look_at_server(int pid) {
  ServerProcess server;
  if (pid <= 0) {
    return server;
  }
  const std::string process = "/proc/" + std::to_string(pid);
  std::istringstream variables(
      read_file(process + "/environ", kLargestEnvironment).value_or(std::string()));
  for (std::string variable; std::getline(variables, variable, '\0');) {
    const std::size_t equals = std::min(variable.find('='), variable.size());
    server.environment[variable.substr(0, equals)] =
        variable.substr(std::min(equals + 1, variable.size()));
  }
  const std::set<std::string> sockets = sockets_of(process);
  for (const char* family : {"/net/tcp", "/net/tcp6"}) {
    std::ifstream table(process + family);
    const auto found = listeners_in(table, sockets);
    server.listeners.insert(server.listeners.end(), found.begin(), found.end());
  }
  return server;
}

}  // namespace mainstay::apache
