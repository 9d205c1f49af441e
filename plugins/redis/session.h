// SPDX-License-Identifier: Apache-2.0
// One connection to a Redis server that ends within a time limit.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/unique_fd.h"
#include "plugins/shared/partial/socket.h"

namespace mainstay::redis {

using Fields = std::map<std::string, std::string>;

class Session {
 public:
  /// Not connected unless `server` is the listener.
  static Session to_unix_socket(const std::string& path, const agent::Process& server,
                                const partial::TimeLimit& limit);
  /// Both addresses are numeric and have a port, as in CLIENT LIST. The port of `from` is not used,
  /// and `from` may be empty.
  static Session to_address(std::string_view address, std::string_view from,
                            const partial::TimeLimit& limit);

  /// False after an I/O error, after a malformed reply, and if the time limit has ended a call.
  bool is_connected() const { return static_cast<bool>(socket_); }

  /// The text of the reply, or of its last element. Nothing after an error of any kind.
  std::optional<std::string> call(const std::vector<std::string_view>& command);
  /// Does nothing without a password. `user` may be empty.
  void authenticate(std::string_view user, std::string_view password);
  /// The fields of INFO replication; empty after an error.
  Fields replication();

 private:
  Session(UniqueFd socket, const partial::TimeLimit& limit)
      : socket_(std::move(socket)), limit_(limit) {}

  bool receive();
  std::optional<std::string> take_line();
  std::optional<std::string> take_value(const std::string& header);

  UniqueFd socket_;
  const partial::TimeLimit& limit_;
  std::string received_;
};

}  // namespace mainstay::redis
