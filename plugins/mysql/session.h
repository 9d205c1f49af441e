// SPDX-License-Identifier: Apache-2.0
// One connection to a MariaDB or MySQL server that ends within a time limit.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "plugins/shared/partial/socket.h"

struct st_mysql;  // NOLINT(readability-identifier-naming): the name of libmariadb

namespace mainstay::mysql {

/// Column names and values. A NULL value is omitted.
using Row = std::map<std::string, std::string>;

struct Account {
  std::string user;
  std::string password;
};

class Session {
 public:
  /// Not connected unless `server` is the listener.
  static Session to_unix_socket(const std::string& path, const agent::Process& server,
                                const Account& account, const partial::TimeLimit& limit);
  static Session to_host(const std::string& host, unsigned int port, const Account& account,
                         const partial::TimeLimit& limit);

  /// The first row of the result; an empty row if there is none. Nothing after any error.
  std::optional<Row> first_row(const std::string& sql);
  /// Whether the connection has failed or timed out. False if the server has sent an error.
  bool is_unreachable() const;

 private:
  explicit Session(const partial::TimeLimit& limit);
  void connect(const char* host, unsigned int port, const char* socket, const Account& account);

  std::shared_ptr<st_mysql> connection_;
  const partial::TimeLimit& limit_;
  bool is_connected_ = false;
};

/// Connects to the `socket` of the resource, and returns the first row of the query's result.
/// Returns nothing after any error, if the result is empty, or if `server` is not the listener.
std::optional<Row> query_row(const agent::ActionContext& context, const agent::Process& server,
                             std::string_view user, std::string_view password,
                             const std::string& sql);

}  // namespace mainstay::mysql
