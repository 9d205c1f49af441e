// SPDX-License-Identifier: Apache-2.0
// The other end of mainstayd's control socket: one request, one reply.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/base/unique_fd.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {

/// Threading: none. Lifetime: one connection; a call that fails ends it.
class DaemonClient {
 public:
  /// Errors: Errc::unavailable when no daemon listens there, Errc::permission_denied when it may
  /// not be asked.
  static Result<DaemonClient> connect(const std::string& socket_path);

  /// Waits for the reply. Errors: the daemon's own, Errc::timed_out after `patience`, std::errc
  /// interrupted when `interrupt` (a descriptor, or -1) became readable first.
  Result<Reply> call(const Request& request, std::optional<Duration> patience = {},
                     int interrupt = -1);

  /// Whether the daemon has closed the connection. Only between calls.
  bool is_closed() const;

  /// If set, call() invokes it after each second without data.
  std::function<void()> on_wait;

 private:
  explicit DaemonClient(UniqueFd socket) : socket_(std::move(socket)) {}
  Status send_all(std::string_view bytes);
  Status receive(std::string& bytes, std::size_t wanted, std::int64_t deadline_ms, int interrupt);

  UniqueFd socket_;
};

}  // namespace mainstay::ipc
