// SPDX-License-Identifier: Apache-2.0
#include "core/node/watchdog.h"

#include <algorithm>
#include <utility>

#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/number.h"

namespace mainstay::node {

using std::chrono::seconds;

constexpr std::size_t kMaxRecord = 32;

Watchdog::Watchdog(os::System system, os::WatchdogDevice& device, std::string record,
                   std::function<bool()> is_in_contact)
    : system_(system),
      device_(device),
      record_(system.files, std::move(record), kMaxRecord),
      is_in_contact_(std::move(is_in_contact)),
      had_quorum_(record_.status().has_value()),
      next_feed_(system.loop) {}

Status Watchdog::open(const std::string& path, seconds timeout) {
  const Result<os::WatchdogDevice::Opened> opened = device_.open(path, timeout);
  if (!opened) {
    return opened.error();
  }
  is_open_ = true;
  timeout_ = opened->timeout;
  outlives_process_ = opened->outlives_process;
  keep_earlier_deadline();
  feed();
  return Done{};
}

/// Opening the device feeds it. The other nodes count on a reset one timeout after the last proof
/// of quorum, however often the daemon restarts.
void Watchdog::keep_earlier_deadline() {
  const auto fed = leading_number<Duration::rep>(record_.read().value_or(""));
  if (!fed) {
    return;  // This node never had quorum.
  }
  const seconds left =
      timeout_ - std::chrono::floor<seconds>(system_.loop.steady() - TimePoint(Duration{*fed}));
  // Some drivers have a minimum.
  for (seconds shorter = std::max(left, seconds(1)); shorter < timeout_ && !is_shortened_;
       ++shorter) {
    is_shortened_ = device_.set_timeout(shorter);
  }
}

void Watchdog::write_record() const {
  const std::string uptime = std::to_string(system_.loop.steady().time_since_epoch().count());
  if (!record_.save_in_place(uptime)) {
    log(LogLevel::error, "watchdog_record_failed",
        "cannot write the watchdog state file. Check the free space in /run",
        {{"file", record_.path()}});
  }
}

void Watchdog::set_quorum(bool quorate) {
  quorate_ = quorate;
  if (is_open_ && quorate) {
    had_quorum_ = true;
    feed();  // A restarted daemon may have little time left.
  }
}

void Watchdog::feed() {
  const bool is_proven = quorate_ && is_in_contact_();
  if (!starves_ && (is_proven || !had_quorum_)) {
    is_shortened_ = is_shortened_ && !device_.set_timeout(timeout_);
    if (const Status fed = device_.feed(); !fed) {
      log(LogLevel::error, "watchdog_feed_failed",
          "cannot send a keepalive to the watchdog; it may reset this node",
          {{"reason", fed.error().context}});
    }
    if (had_quorum_) {
      write_record();
    }
  }
  next_feed_.after(kFeedInterval, [this] { feed(); });
}

void Watchdog::suspend() {
  had_quorum_ = false;
  record_.remove();
}

void Watchdog::release() {
  if (starves_ || !std::exchange(is_open_, false)) {
    return;
  }
  next_feed_.cancel();
  record_.remove();
  if (!device_.disarm()) {
    log(LogLevel::error, "watchdog_stop_failed",
        "cannot disarm the watchdog; it will reset this node");
  }
  timeout_ = seconds(0);
}

void Watchdog::reset_machine() {
  starves_ = true;
  flush_log();
  log(LogLevel::error, "reset_failed", "cannot reset this node. Power it off manually",
      {{"reason", device_.reset_machine().context}});
}

}  // namespace mainstay::node
