// SPDX-License-Identifier: Apache-2.0
#include "core/client/holds.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/client/acting_user.h"
#include "core/client/planned.h"

namespace mainstay::cli {

Result<std::optional<ipc::DaemonClient>> take_turn(const Invocation& invocation,
                                                   const std::string& resource,
                                                   const std::string& action, Duration limit) {
  auto client = ipc::DaemonClient::connect(invocation.socket);
  const ipc::Hold turn{ipc::Hold::Kind::resource, resource,
                       std::min<Duration>(limit, std::chrono::hours(24)), action};
  const auto granted = client ? client->call(turn) : client.error();
  if (!granted && granted.error().code == Errc::limit_exceeded) {
    return granted.error();
  }
  return granted ? std::optional(std::move(*client)) : std::nullopt;
}

RunningProcedure::RunningProcedure(const Invocation& invocation, const char* name)
    : socket_(invocation.cib().is_file() || is_only_planned(invocation) ? "" : invocation.socket),
      name_(name) {
  renew();
}

const char* RunningProcedure::mark_in(const cib::Document& cib) const {
  return cib::is_restricted(cib, acting_user(user_name())) ? "" : name_;
}

void RunningProcedure::renew() {
  if (socket_.empty() || (connection_ && !connection_->is_closed())) {
    return;
  }
  connection_.reset();
  if (auto client = ipc::DaemonClient::connect(socket_)) {
    constexpr Duration kTimeout{2'000};
    // A refusal affects only the text of `status`.
    std::ignore = client->call(ipc::Hold{ipc::Hold::Kind::procedure, name_}, kTimeout);
    connection_.emplace(std::move(*client));
  }
}

}  // namespace mainstay::cli
