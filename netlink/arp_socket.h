// SPDX-License-Identifier: Apache-2.0
// One packet socket for all ARP of a process, on every link. Closing such a socket makes the kernel
// wait for all processors, ten milliseconds and more: no action is to pay for that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "netlink/records.h"

namespace mainstay::netlink {

/// Opened at its first use, which needs CAP_NET_RAW. Lives in a shared_ptr.
/// Threading: any; all in one network namespace.
class ArpSocket : public std::enable_shared_from_this<ArpSocket> {
 public:
  /// Hardware addresses: "02:00:00:00:00:09".
  using Senders = std::set<std::string>;
  /// For one listener. Further senders are ignored.
  static constexpr std::size_t kMaxSenders = 64;
  class Listener;

  /// To all neighbours of the link. Does not wait.
  Status broadcast(const Link& link, std::span<const std::uint8_t> packet);
  /// While the listener exists, it records the senders that use `ip` on the link.
  Result<std::unique_ptr<Listener>> listen(const Link& link, const IpAddress& ip);

 private:
  using Heard = std::multimap<std::pair<int, IpAddress>, Senders>;

  Status open();
  void receive();

  std::mutex mutex_;
  UniqueFd fd_;
  Heard heard_;  ///< an entry for each listener
};

class ArpSocket::Listener {
 public:
  Listener(std::shared_ptr<ArpSocket> socket, Heard::iterator entry)
      : socket_(std::move(socket)), entry_(entry) {}
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;
  ~Listener();

  /// The senders since the last call. Does not wait.
  Senders take();
  /// Readable when a packet has arrived, unless another listener's take() comes first.
  int descriptor() const { return socket_->fd_.get(); }

 private:
  std::shared_ptr<ArpSocket> socket_;
  Heard::iterator entry_;
};

}  // namespace mainstay::netlink
