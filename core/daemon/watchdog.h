// SPDX-License-Identifier: Apache-2.0
// The end of this host where it must not go on: others run what runs here.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "core/base/while_alive.h"

namespace mainstay::daemon {

/// A device of the kernel that resets this host unless the daemon's loop feeds it. It is fed while
/// quorum is proven, and before there was any: other hosts count on the reset of one that lost it.
class Watchdog {
 public:
  static constexpr std::chrono::seconds kFeedInterval{1};

  /// `record`: a file that has, as long as this host is up, the time of the last feed with quorum.
  /// A daemon that follows one that died must keep that deadline. `is_in_contact`: whether the last
  /// report of quorum still holds.
  Watchdog(boost::asio::io_context& io, std::string record, std::function<bool()> is_in_contact);

  /// From here on the host is reset `timeout` after the last meal.
  Status open(const std::string& device, std::chrono::seconds timeout);
  /// As the driver has it; 0 without a device, or with one that the end of this process disarms.
  std::chrono::seconds timeout() const {
    return outlives_process_ ? timeout_ : std::chrono::seconds(0);
  }
  void set_quorum(bool quorate);
  /// Nothing runs here that others may start: the host can do without.
  void release();
  /// No other node relies on it for now: it is fed until the next set_quorum(true).
  void suspend();
  /// Whether set_quorum(true) was called on this boot, and not followed by suspend() or release().
  bool is_relied_on() const { return had_quorum_; }
  /// Never fed again.
  void starve() { starves_ = true; }

 private:
  void feed();
  void keep_earlier_deadline();
  void write_record() const;

  std::string record_;
  std::function<bool()> is_in_contact_;
  UniqueFd device_;
  std::chrono::seconds timeout_{0};
  bool outlives_process_ = true;
  bool is_shortened_ = false;  ///< the driver has less than timeout_
  bool quorate_ = false;
  bool had_quorum_ = false;
  bool starves_ = false;
  boost::asio::steady_timer next_;
  WhileAlive while_alive_;
};

/// Without stopping anything. Returns only where it is not allowed.
Error reset_host();

}  // namespace mainstay::daemon
