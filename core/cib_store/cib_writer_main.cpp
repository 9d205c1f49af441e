// SPDX-License-Identifier: Apache-2.0
// mainstay-cib-writer DIRECTORY KEEP < configuration: exit 0 only when it is on disk.
// mainstay-cib-writer DIRECTORY aside < configuration: in a file beside it, whose path it prints.
// mainstay-cib-writer DIRECTORY records < records: see record_files.h.
#include <sys/prctl.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <string>

#include "core/base/secrets.h"
#include "core/cib_store/cib_store.h"

#ifdef __SANITIZE_ADDRESS__
// LeakSanitizer stops the process at its exit. It hangs if the SIGCONT below cancels that signal.
extern "C" int __lsan_is_turned_off() {
  return 1;
}
#endif

int main(int argc, char** argv) {
  if (argc != 3) {
    std::fputs("usage: mainstay-cib-writer DIRECTORY KEEP|aside|records\n", stderr);
    return 2;
  }
  // A stopped writer that outlived its daemon would keep the next daemon from locking the store.
  ::prctl(PR_SET_PDEATHSIG, SIGCONT);
  mainstay::leave_no_core();
  std::string text;
  std::array<char, 65536> buffer{};
  ssize_t n = 0;
  while ((n = ::read(STDIN_FILENO, buffer.data(), buffer.size())) > 0) {
    text.append(buffer.data(), static_cast<std::size_t>(n));
  }
  if (n < 0 || text.empty()) {
    std::fputs("cannot write the CIB: standard input is empty or unreadable\n", stderr);
    return 1;
  }
  const auto path =
      mainstay::cib_store::write_for_daemon(mainstay::system_files(), argv[1], argv[2], text);
  if (!path) {
    std::fprintf(stderr, "%s\n", path.error().context.c_str());
    return 1;
  }
  if (!path->empty()) {
    std::puts(path->c_str());
  }
  return 0;
}
