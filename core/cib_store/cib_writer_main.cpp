// SPDX-License-Identifier: Apache-2.0
// mainstay-cib-writer DIRECTORY KEEP < configuration: exit 0 only when it is on disk.
// mainstay-cib-writer DIRECTORY aside < configuration: in a file beside it, whose path it prints.
#include <sys/prctl.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "core/base/secrets.h"
#include "core/cib_store/cib_store.h"

int main(int argc, char** argv) {
  if (argc != 3) {
    std::fputs("usage: mainstay-cib-writer DIRECTORY KEEP|aside\n", stderr);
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
  if (std::string_view(argv[2]) == "aside") {
    const auto kept = mainstay::cib_store::keep_aside(argv[1], text);
    std::fprintf(kept ? stdout : stderr, "%s\n",
                 kept ? kept->c_str() : kept.error().context.c_str());
    return kept ? 0 : 1;
  }
  const auto keep = static_cast<int>(std::strtol(argv[2], nullptr, 10));
  const auto written = mainstay::cib_store::write_generation(argv[1], text, keep);
  if (!written) {
    std::fprintf(stderr, "%s\n", written.error().context.c_str());
    return 1;
  }
  return 0;
}
