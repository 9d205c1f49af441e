// SPDX-License-Identifier: Apache-2.0
// See watchdog.h and the kernel's Documentation/watchdog/watchdog-api.rst.
#include "core/daemon/watchdog.h"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <sys/reboot.h>
#include <unistd.h>

#include <array>
#include <string_view>
#include <utility>

#include "core/base/log.h"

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
    return fail_errno("open the watchdog " + device);
  }
  int seconds = static_cast<int>(timeout.count());
  if (::ioctl(opened.get(), WDIOC_SETTIMEOUT, &seconds) != 0) {
    Error error = fail_errno("set the time of the watchdog " + device);
    static_cast<void>(::write(opened.get(), "V", 1));  // it lets the host live
    return error;
  }
  device_ = std::move(opened);
  timeout_ = std::chrono::seconds(seconds);
  feed();
  return Done{};
}

void Watchdog::set_quorum(bool quorate) {
  quorate_ = quorate;
  if (device_ && quorate && !std::exchange(had_quorum_, true)) {
    const UniqueFd kept(::open(record_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    if (!kept) {
      log(LogLevel::error, "the watchdog's record cannot be written", {{"file", record_}});
    }
  }
}

void Watchdog::feed() {
  const bool may_live = !had_quorum_ || (quorate_ && is_in_contact_());
  if (!starves_ && may_live && ::ioctl(device_.get(), WDIOC_KEEPALIVE, 0) != 0) {
    log(LogLevel::error, "the watchdog cannot be fed", {{"reason", fail_errno("feed it").context}});
  }
  next_.expires_after(kFeedInterval);
  next_.async_wait(while_alive_([this](const boost::system::error_code& error) {
    if (!error) {
      feed();
    }
  }));
}

void Watchdog::release() {
  if (!device_ || starves_) {
    return;
  }
  next_.cancel();
  ::unlink(record_.c_str());
  if (::write(device_.get(), "V", 1) != 1) {
    log(LogLevel::error, "the watchdog cannot be stopped and resets this host");
  }
  device_.reset();
  timeout_ = std::chrono::seconds(0);
}

Error reset_host() {
  if (is_whole_machine()) {
    const UniqueFd trigger(::open("/proc/sysrq-trigger", O_WRONLY | O_CLOEXEC));
    static_cast<void>(::write(trigger.get(), "b", 1));  // at once, while disks may not answer
  }
  ::reboot(RB_AUTOBOOT);
  return fail_errno("reboot");
}

}  // namespace mainstay::daemon
