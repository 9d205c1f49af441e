// SPDX-License-Identifier: Apache-2.0
// A TCP connection whose calls wait until a deadline at most.
#pragma once

#include <netdb.h>

#include <chrono>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/result.h"
#include "core/base/unique_fd.h"

namespace mainstay::http {

using Deadline = std::chrono::steady_clock::time_point;

/// Errors: timed_out at the deadline, and unavailable with the reason.
class Stream {
 public:
  virtual ~Stream() = default;
  virtual Status write(std::string_view bytes, Deadline deadline) = 0;
  /// Waits for at least one byte. Returns 0 if the peer has closed the connection.
  virtual Result<std::size_t> read(std::span<char> into, Deadline deadline) = 0;
};

class Connection final : public Stream {
 public:
  /// `socket` is connected.
  explicit Connection(UniqueFd socket) : socket_(std::move(socket)) {}

  struct Target {
    std::string host;  ///< a name is resolved without regard to the deadline
    std::string port;
    bool from_loopback = false;  ///< the source address is that of the loopback interface
  };
  /// Connects to the first address of the host that answers. Errors: as for Stream.
  static Result<Connection> open(const Target& target, Deadline deadline);

  Status write(std::string_view bytes, Deadline deadline) override;
  Result<std::size_t> read(std::span<char> into, Deadline deadline) override;

 private:
  Status connect_to(const addrinfo& address, bool from_loopback, Deadline deadline);
  Status wait_after(int error, short events, Deadline deadline) const;

  UniqueFd socket_;
};

}  // namespace mainstay::http
