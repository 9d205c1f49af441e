// SPDX-License-Identifier: Apache-2.0
// See watchdog.h and the kernel's Documentation/watchdog/watchdog-api.rst.
#include "core/daemon/watchdog.h"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <sys/reboot.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <string_view>
#include <tuple>
#include <utility>

#include "core/base/log.h"
#include "core/base/read_file.h"

namespace mainstay::daemon {
namespace {

/// sysrq ends the machine even where it is asked from a container, whose own end reboot(2) is.
bool is_whole_machine() {
  constexpr std::string_view kFirstNamespace =
      "pid:[4026531836]";  // the kernel's PROC_PID_INIT_INO
  std::array<char, 64> name{};
  const ssize_t size = ::readlink("/proc/self/ns/pid", name.data(), name.size());
  return size > 0 &&
         std::string_view(name.data(), static_cast<std::size_t>(size)) == kFirstNamespace;
}

std::int64_t uptime_ms() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(
             std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

bool set_timeout(const UniqueFd& device, std::int64_t seconds) {
  int value = static_cast<int>(seconds);
  return ::ioctl(device.get(), WDIOC_SETTIMEOUT, &value) == 0;
}

}  // namespace

Watchdog::Watchdog(boost::asio::io_context& io, std::string record,
                   std::function<bool()> is_in_contact)
    : record_(std::move(record)),
      is_in_contact_(std::move(is_in_contact)),
      had_quorum_(::access(record_.c_str(), F_OK) == 0),
      next_(io) {}

Status Watchdog::open(const std::string& device, std::chrono::seconds timeout) {
  UniqueFd opened(::open(device.c_str(), O_WRONLY | O_CLOEXEC));
  if (!opened) {
    return fail_errno("cannot open the watchdog device " + device);
  }
  int seconds = static_cast<int>(timeout.count());
  if (::ioctl(opened.get(), WDIOC_SETTIMEOUT, &seconds) != 0) {
    Error error = fail_errno("cannot set the timeout of the watchdog device " + device);
    std::ignore = ::write(opened.get(), "V", 1);  // it lets the host live
    return error;
  }
  watchdog_info info{};
  outlives_process_ =
      ::ioctl(opened.get(), WDIOC_GETSUPPORT, &info) != 0 || (info.options & WDIOF_MAGICCLOSE) != 0;
  device_ = std::move(opened);
  timeout_ = std::chrono::seconds(seconds);
  keep_earlier_deadline();
  feed();
  return Done{};
}

/// Opening the device feeds it. The other nodes count on a reset one timeout after the last proof
/// of quorum, however often the daemon restarts.
void Watchdog::keep_earlier_deadline() {
  constexpr std::size_t kMaxRecord = 32;
  const std::string text = read_file(record_, kMaxRecord).value_or("");
  std::int64_t fed = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), fed).ec != std::errc()) {
    return;  // this host never had quorum, or 0.2.0 wrote the record
  }
  const auto left = timeout_.count() - (uptime_ms() - fed) / 1000;
  // Some drivers have a minimum.
  for (auto seconds = std::max<std::int64_t>(left, 1); seconds < timeout_.count() && !is_shortened_;
       ++seconds) {
    is_shortened_ = set_timeout(device_, seconds);
  }
}

void Watchdog::write_record() const {
  const UniqueFd file(::open(record_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  const std::string text = std::to_string(uptime_ms());  // never shorter than the one before
  if (!file || ::write(file.get(), text.data(), text.size()) < 0) {
    log(LogLevel::error, "watchdog_record_failed",
        "cannot write the watchdog state file. Check the free space in /run", {{"file", record_}});
  }
}

void Watchdog::set_quorum(bool quorate) {
  quorate_ = quorate;
  if (device_ && quorate) {
    had_quorum_ = true;
    feed();  // a restarted daemon may have little time left
  }
}

void Watchdog::feed() {
  const bool is_proven = quorate_ && is_in_contact_();
  if (!starves_ && (is_proven || !had_quorum_)) {
    is_shortened_ = is_shortened_ && !set_timeout(device_, timeout_.count());
    if (::ioctl(device_.get(), WDIOC_KEEPALIVE, 0) != 0) {
      log(LogLevel::error, "watchdog_feed_failed",
          "cannot send a keepalive to the watchdog; it may reset this node",
          {{"reason", fail_errno("WDIOC_KEEPALIVE").context}});
    }
    if (had_quorum_) {
      write_record();
    }
  }
  next_.expires_after(kFeedInterval);
  next_.async_wait(while_alive_([this](const boost::system::error_code& error) {
    if (!error) {
      feed();
    }
  }));
}

void Watchdog::suspend() {
  had_quorum_ = false;
  ::unlink(record_.c_str());
}

void Watchdog::release() {
  if (!device_ || starves_) {
    return;
  }
  next_.cancel();
  ::unlink(record_.c_str());
  // With nowayout the driver accepts the "V" and runs on; only this request reports that.
  int disable = WDIOS_DISABLECARD;
  const bool is_locked = ::ioctl(device_.get(), WDIOC_SETOPTIONS, &disable) != 0 && errno == EBUSY;
  if (::write(device_.get(), "V", 1) != 1 || is_locked) {
    log(LogLevel::error, "watchdog_stop_failed",
        "cannot disarm the watchdog; it will reset this node");
  }
  device_.reset();
  timeout_ = std::chrono::seconds(0);
}

Error reset_host() {
  if (is_whole_machine()) {
    const UniqueFd trigger(::open("/proc/sysrq-trigger", O_WRONLY | O_CLOEXEC));
    std::ignore = ::write(trigger.get(), "b", 1);  // at once, while disks may not answer
  }
  ::reboot(RB_AUTOBOOT);
  return fail_errno("reboot");
}

}  // namespace mainstay::daemon
