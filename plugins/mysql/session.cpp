// SPDX-License-Identifier: Apache-2.0
#include "plugins/mysql/session.h"

#include <errmsg.h>
#include <mysql.h>
#include <poll.h>
#include <sys/socket.h>

#include <memory>

namespace mainstay::mysql {
namespace {

using Connection = std::unique_ptr<MYSQL, decltype(&::mysql_close)>;
using ResultSet = std::unique_ptr<MYSQL_RES, decltype(&::mysql_free_result)>;

Connection new_connection() {
  static const bool is_initialized = ::mysql_library_init(0, nullptr, nullptr) == 0;
  Connection connection(is_initialized ? ::mysql_init(nullptr) : nullptr, &::mysql_close);
  const unsigned int off = 0;  // Otherwise the server could request files that only root may read.
  if (connection && (::mysql_options(connection.get(), MYSQL_OPT_NONBLOCK, nullptr) != 0 ||
                     ::mysql_options(connection.get(), MYSQL_OPT_LOCAL_INFILE, &off) != 0)) {
    connection.reset();
  }
  return connection;
}

/// Completes a non-blocking call. At the deadline, the socket is shut down, so that the call fails
/// and releases its memory.
template <class Result>
void complete(const partial::TimeLimit& limit, MYSQL* connection, int awaited,
              int (*resume)(Result*, MYSQL*, int), Result& result) {
  while (awaited != 0) {
    const int socket = ::mysql_get_socket(connection);
    const bool is_writing = (awaited & MYSQL_WAIT_WRITE) != 0;
    if (!limit.await(socket, is_writing ? POLLOUT : POLLIN)) {
      ::shutdown(socket, SHUT_RDWR);
    }
    awaited = resume(&result, connection, is_writing ? MYSQL_WAIT_WRITE : MYSQL_WAIT_READ);
  }
}

Row first_row_of(MYSQL_RES* result) {
  MYSQL_ROW values = result != nullptr ? ::mysql_fetch_row(result) : nullptr;
  if (values == nullptr) {
    return {};
  }
  Row row;
  for (unsigned int column = 0; column < ::mysql_num_fields(result); ++column) {
    if (values[column] != nullptr) {
      row[::mysql_fetch_field_direct(result, column)->name] = values[column];
    }
  }
  return row;
}

}  // namespace

Session::Session(const partial::TimeLimit& limit) : connection_(new_connection()), limit_(limit) {}

void Session::connect(const char* host, unsigned int port, const char* socket,
                      const Account& account) {
  MYSQL* const connection = connection_.get();
  if (connection == nullptr) {
    return;
  }
  MYSQL* connected = nullptr;
  complete(limit_, connection,
           ::mysql_real_connect_start(&connected, connection, host, account.user.c_str(),
                                      account.password.c_str(), nullptr, port, socket, 0),
           &::mysql_real_connect_cont, connected);
  is_connected_ = connected != nullptr;
}

Session Session::to_unix_socket(const std::string& path, const agent::Process& server,
                                const Account& account, const partial::TimeLimit& limit) {
  Session session(limit);
  session.connect("localhost", 0, path.c_str(), account);
  session.is_connected_ =
      session.is_connected_ &&
      partial::is_connected_to(::mysql_get_socket(session.connection_.get()), server);
  return session;
}

Session Session::to_host(const std::string& host, unsigned int port, const Account& account,
                         const partial::TimeLimit& limit) {
  Session session(limit);
  session.connect(host.c_str(), port, nullptr, account);
  return session;
}

std::optional<Row> Session::first_row(const std::string& sql) {
  if (!is_connected_) {
    return std::nullopt;
  }
  MYSQL* const connection = connection_.get();
  int error = 0;
  complete(limit_, connection, ::mysql_real_query_start(&error, connection, sql.data(), sql.size()),
           &::mysql_real_query_cont, error);
  if (error != 0) {
    return std::nullopt;
  }
  MYSQL_RES* stored = nullptr;
  complete(limit_, connection, ::mysql_store_result_start(&stored, connection),
           &::mysql_store_result_cont, stored);
  const ResultSet result(stored, &::mysql_free_result);
  return result ? std::optional(first_row_of(result.get())) : std::nullopt;
}

bool Session::is_unreachable() const {
  const unsigned int error = connection_ ? ::mysql_errno(connection_.get()) : 0;
  return error == CR_CONNECTION_ERROR || error == CR_CONN_HOST_ERROR || error == CR_UNKNOWN_HOST ||
         error == CR_SERVER_GONE_ERROR || error == CR_SERVER_LOST;
}

std::optional<Row> query_row(const agent::ActionContext& context, const agent::Process& server,
                             std::string_view user, std::string_view password,
                             const std::string& sql) {
  const partial::TimeLimit limit(context);
  auto row = Session::to_unix_socket(std::string(context.parameter("socket")), server,
                                     {std::string(user), std::string(password)}, limit)
                 .first_row(sql);
  return row && row->empty() ? std::nullopt : row;
}

}  // namespace mainstay::mysql
