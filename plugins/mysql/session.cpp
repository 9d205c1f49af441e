// SPDX-License-Identifier: Apache-2.0
#include "plugins/mysql/session.h"

#include <mysql.h>
#include <poll.h>
#include <sys/socket.h>

#include <memory>

#include "plugins/shared/partial/socket.h"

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
void complete(const agent::ActionContext& context, MYSQL* connection, int awaited,
              int (*resume)(Result*, MYSQL*, int), Result& result) {
  while (awaited != 0) {
    const int socket = ::mysql_get_socket(connection);
    const bool is_writing = (awaited & MYSQL_WAIT_WRITE) != 0;
    if (!partial::await(context, socket, is_writing ? POLLOUT : POLLIN)) {
      ::shutdown(socket, SHUT_RDWR);
    }
    awaited = resume(&result, connection, is_writing ? MYSQL_WAIT_WRITE : MYSQL_WAIT_READ);
  }
}

std::optional<Row> first_row(MYSQL_RES* result) {
  MYSQL_ROW values = result != nullptr ? ::mysql_fetch_row(result) : nullptr;
  if (values == nullptr) {
    return std::nullopt;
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

std::optional<Row> query_row(const agent::ActionContext& context, const agent::Process& server,
                             std::string_view user, std::string_view password,
                             const std::string& sql) {
  const Connection owner = new_connection();
  MYSQL* connection = owner.get();
  if (connection == nullptr) {
    return std::nullopt;
  }
  const std::string name(user);
  const std::string secret(password);
  const std::string socket(context.parameter("socket"));
  MYSQL* connected = nullptr;
  complete(context, connection,
           ::mysql_real_connect_start(&connected, connection, "localhost", name.c_str(),
                                      secret.c_str(), nullptr, 0, socket.c_str(), 0),
           &::mysql_real_connect_cont, connected);
  if (connected == nullptr || !partial::is_connected_to(::mysql_get_socket(connection), server)) {
    return std::nullopt;
  }
  int error = 0;
  complete(context, connection,
           ::mysql_real_query_start(&error, connection, sql.data(), sql.size()),
           &::mysql_real_query_cont, error);
  if (error != 0) {
    return std::nullopt;
  }
  MYSQL_RES* stored = nullptr;
  complete(context, connection, ::mysql_store_result_start(&stored, connection),
           &::mysql_store_result_cont, stored);
  return first_row(ResultSet(stored, &::mysql_free_result).get());
}

}  // namespace mainstay::mysql
