// SPDX-License-Identifier: Apache-2.0
// A connection to a server, on which every wait has a limit.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "plugins/postgresql/account.h"
#include "plugins/postgresql/timelines.h"

struct pg_conn;

namespace mainstay::postgresql {

using Milliseconds = std::chrono::milliseconds;
using Clock = std::chrono::steady_clock;

struct SessionFailure : Failure {
  enum class Kind {
    timed_out,
    not_accepting,  ///< the server is starting, is stopping or is gone
    rejected,       ///< the server works, but refuses this connection or this command
  };
  SessionFailure(Kind how, const std::string& what) : Failure(what), kind(how) {}
  Kind kind;
};

/// NULL is an empty text.
struct Row {
  std::vector<std::string> values;

  const std::string& text(std::size_t column) const { return values.at(column); }
  bool flag(std::size_t column) const { return text(column) == "t"; }
  Position position(std::size_t column) const { return parse_position(text(column)); }
  std::uint64_t number(std::size_t column) const;
};
using Rows = std::vector<Row>;

/// Every function throws SessionFailure. Only a rejected command leaves the session usable.
class Session {
 public:
  /// Connects with the IDs of `account`, for peer authentication and for its TLS files.
  Session(const Account& account, const std::string& connection, Milliseconds limit);

  /// The rows of the last statement. Several statements form one transaction.
  Rows query(const std::string& sql, Milliseconds limit);
  /// The same for exactly one row.
  Row row(const std::string& sql, Milliseconds limit);

  /// For a command that takes long. has_ended() never waits.
  void send(const std::string& sql);
  bool has_ended();

  std::string literal(const std::string& text) const;
  bool is_usable() const { return is_usable_; }

 private:
  void wait(short events, Clock::time_point deadline);
  bool collect(Rows& rows, std::string& error);
  [[noreturn]] void give_up(SessionFailure::Kind kind, const std::string& what);

  std::unique_ptr<pg_conn, void (*)(pg_conn*)> connection_;
  bool is_usable_ = true;
};

/// The SCRAM verifier of a password. It requires no server, and does not work as a password.
std::string verifier_of(const std::string& password);

}  // namespace mainstay::postgresql
