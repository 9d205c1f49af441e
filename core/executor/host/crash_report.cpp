// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/crash_report.h"

#include <dlfcn.h>
#include <execinfo.h>
#include <unistd.h>

#include <array>
#include <csignal>

#include "core/base/format.h"

namespace mainstay::executor::host {
namespace {

// NOLINTNEXTLINE(*-avoid-non-const-global-variables): a signal handler has no other input
const std::string* crash_heading = nullptr;

extern "C" void report_crash(int signal) {
  constexpr unsigned kSecondsIfStuck = 2;  // The crashed thread may hold a lock of the loader.
  ::alarm(kSecondsIfStuck);
  std::array<void*, 48> frames{};
  const int count = ::backtrace(frames.data(), frames.size());
  if (::write(STDERR_FILENO, crash_heading->data(), crash_heading->size()) > 0) {
    ::backtrace_symbols_fd(frames.data(), count, STDERR_FILENO);
  }
  ::raise(signal);
}

}  // namespace

void report_crashes(const std::string& plugin_file, const void* address) {
#ifdef __SANITIZE_ADDRESS__
  constexpr bool kHasSanitizer = true;  // Its report is better.
#else
  constexpr bool kHasSanitizer = false;
#endif
  Dl_info loaded{};
  if (kHasSanitizer || ::dladdr(address, &loaded) == 0) {
    return;
  }
  static const std::string heading = formatted(
      "The plugin has crashed. Its frames are those of {}. To resolve an offset, run: addr2line "
      "-Cfie {} OFFSET\n",
      loaded.dli_fname, plugin_file);
  crash_heading = &heading;
  // The first backtrace loads a library, which a signal handler must not do.
  std::array<void*, 1> frame{};
  ::backtrace(frame.data(), frame.size());
  struct sigaction action {};
  action.sa_handler = report_crash;
  action.sa_flags = static_cast<int>(SA_RESETHAND | SA_NODEFER);
  for (const int signal : {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT}) {
    ::sigaction(signal, &action, nullptr);
  }
}

}  // namespace mainstay::executor::host
