// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/session.h"

#include <libpq-fe.h>
#include <poll.h>

#include <algorithm>
#include <array>

#include "core/base/number.h"

namespace mainstay::postgresql {
namespace {

using Kind = SessionFailure::Kind;

std::string first_line_of(const char* message) {
  const std::string text = message == nullptr ? "" : message;
  return text.substr(0, text.find('\n'));
}

/// libpq reveals the SQLSTATE of a failed connection only in its verbose message. These classes are
/// those of authorization, of a full connection table, and of a missing database or permission.
bool is_rejection(const std::string& message) {
  constexpr std::array kStates{":  28", ":  53", ":  3D", ":  42"};
  return std::ranges::any_of(kStates, [&](const char* state) { return message.contains(state); });
}

std::string owned(char* text, const char* what) {
  const std::unique_ptr<char, void (*)(void*)> owner(text, PQfreemem);
  if (text == nullptr) {
    throw Failure(std::string("libpq cannot ") + what);
  }
  return text;
}

}  // namespace

std::uint64_t Row::number(std::size_t column) const {
  return leading_number<std::uint64_t>(text(column)).value_or(0);
}

Session::Session(const Account& account, const std::string& connection, Milliseconds limit)
    : connection_(nullptr, PQfinish) {
  const Clock::time_point deadline = Clock::now() + limit;
  const AsUser as_user(account);
  connection_.reset(PQconnectStart(connection.c_str()));
  PGconn* const server = connection_.get();
  PQsetErrorVerbosity(server, PQERRORS_VERBOSE);
  PQsetNoticeProcessor(
      server, [](void*, const char*) {}, nullptr);
  auto state = PQstatus(server) == CONNECTION_BAD ? PGRES_POLLING_FAILED : PGRES_POLLING_WRITING;
  while (state == PGRES_POLLING_READING || state == PGRES_POLLING_WRITING) {
    wait(state == PGRES_POLLING_READING ? POLLIN : POLLOUT, deadline);
    state = PQconnectPoll(server);
  }
  if (state != PGRES_POLLING_OK) {
    const std::string message = first_line_of(PQerrorMessage(server));
    give_up(is_rejection(message) || PQconnectionNeedsPassword(server) != 0 ? Kind::rejected
                                                                            : Kind::not_accepting,
            message);
  }
}

void Session::give_up(Kind kind, const std::string& what) {
  is_usable_ = false;
  throw SessionFailure(kind, what);
}

void Session::wait(short events, Clock::time_point deadline) {
  pollfd socket{PQsocket(connection_.get()), events, 0};
  const agent::detail::Deadline left(std::chrono::ceil<Milliseconds>(deadline - Clock::now()));
  if (!left.wait({&socket, 1})) {
    give_up(Kind::timed_out, "the server does not respond");
  }
}

/// The commands are shorter than a socket's buffer, so this does not wait.
void Session::send(const std::string& sql) {
  if (!is_usable_ || PQsendQuery(connection_.get(), sql.c_str()) == 0) {
    give_up(Kind::not_accepting, first_line_of(PQerrorMessage(connection_.get())));
  }
}

/// Takes the results that have arrived. Returns whether they were the last ones.
bool Session::collect(Rows& rows, std::string& error) {
  PGconn* const server = connection_.get();
  if (PQconsumeInput(server) == 0) {
    give_up(Kind::not_accepting, first_line_of(PQerrorMessage(server)));
  }
  while (PQisBusy(server) == 0) {
    const std::unique_ptr<PGresult, void (*)(PGresult*)> result(PQgetResult(server), PQclear);
    if (!result) {
      if (PQstatus(server) != CONNECTION_OK) {
        give_up(Kind::not_accepting, error);
      }
      return error.empty() ? true : throw SessionFailure(Kind::rejected, error);
    }
    if (PQresultStatus(result.get()) == PGRES_FATAL_ERROR) {
      error = first_line_of(PQresultErrorMessage(result.get()));
    }
    rows.assign(static_cast<std::size_t>(PQntuples(result.get())), {});
    for (int index = 0; Row & row : rows) {
      for (int column = 0; column < PQnfields(result.get()); ++column) {
        row.values.emplace_back(PQgetvalue(result.get(), index, column));
      }
      ++index;
    }
  }
  return false;
}

bool Session::has_ended() {
  Rows rows;
  std::string error;
  const bool has_ended = collect(rows, error);
  return error.empty() ? has_ended : throw SessionFailure(Kind::rejected, error);
}

Rows Session::query(const std::string& sql, Milliseconds limit) {
  const Clock::time_point deadline = Clock::now() + limit;
  send(sql);
  Rows rows;
  std::string error;
  do {
    wait(POLLIN, deadline);
  } while (!collect(rows, error));
  return rows;
}

Row Session::row(const std::string& sql, Milliseconds limit) {
  Rows rows = query(sql, limit);
  if (rows.size() != 1) {
    throw SessionFailure(Kind::rejected, "the server returned an unexpected number of rows");
  }
  return std::move(rows.front());
}

std::string Session::literal(const std::string& text) const {
  return owned(PQescapeLiteral(connection_.get(), text.data(), text.size()), "quote a text");
}

std::string verifier_of(const std::string& password) {
  // The function requires a connection object. This one is invalid, and connects to nothing.
  const std::unique_ptr<PGconn, void (*)(PGconn*)> unused(PQconnectStart("invalid"), PQfinish);
  return owned(PQencryptPasswordConn(unused.get(), password.c_str(), "", "scram-sha-256"),
               "compute a SCRAM verifier");
}

}  // namespace mainstay::postgresql
