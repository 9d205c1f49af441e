// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/kernel_watchdog.h"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <sys/reboot.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <string_view>
#include <tuple>
#include <utility>

namespace mainstay::os {
namespace {

/// sysrq resets the whole machine even from a container, where reboot(2) ends only the container.
bool is_whole_machine() {
  constexpr std::string_view kFirstNamespace = "pid:[4026531836]";  // PROC_PID_INIT_INO
  std::array<char, 64> name{};
  const ssize_t size = ::readlink("/proc/self/ns/pid", name.data(), name.size());
  return size > 0 &&
         std::string_view(name.data(), static_cast<std::size_t>(size)) == kFirstNamespace;
}

}  // namespace

Result<WatchdogDevice::Opened> KernelWatchdog::open(const std::string& path,
                                                    std::chrono::seconds timeout) {
  UniqueFd opened(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (!opened) {
    return fail_errno("cannot open the watchdog device " + path);
  }
  int seconds = static_cast<int>(timeout.count());
  if (::ioctl(opened.get(), WDIOC_SETTIMEOUT, &seconds) != 0) {
    Error error = fail_errno("cannot set the timeout of the watchdog device " + path);
    std::ignore = ::write(opened.get(), "V", 1);  // Disarms it.
    return error;
  }
  watchdog_info info{};
  const bool outlives_process =
      ::ioctl(opened.get(), WDIOC_GETSUPPORT, &info) != 0 || (info.options & WDIOF_MAGICCLOSE) != 0;
  device_ = std::move(opened);
  return Opened{std::chrono::seconds(seconds), outlives_process};
}

bool KernelWatchdog::set_timeout(std::chrono::seconds timeout) {
  int seconds = static_cast<int>(timeout.count());
  return ::ioctl(device_.get(), WDIOC_SETTIMEOUT, &seconds) == 0;
}

Status KernelWatchdog::feed() {
  return ::ioctl(device_.get(), WDIOC_KEEPALIVE, 0) == 0 ? Status(Done{})
                                                         : fail_errno("WDIOC_KEEPALIVE");
}

bool KernelWatchdog::disarm() {
  const UniqueFd device = std::move(device_);
  // With nowayout, the driver accepts the "V" and stays armed. Only this request reports that.
  int disable = WDIOS_DISABLECARD;
  const bool is_locked = ::ioctl(device.get(), WDIOC_SETOPTIONS, &disable) != 0 && errno == EBUSY;
  return ::write(device.get(), "V", 1) == 1 && !is_locked;
}

Error KernelWatchdog::reset_machine() {
  if (is_whole_machine()) {
    const UniqueFd trigger(::open("/proc/sysrq-trigger", O_WRONLY | O_CLOEXEC));
    std::ignore = ::write(trigger.get(), "b", 1);  // This does not wait for any disk.
  }
  ::reboot(RB_AUTOBOOT);
  return fail_errno("reboot");
}

}  // namespace mainstay::os
