// SPDX-License-Identifier: Apache-2.0
#include "core/client/hidden_input.h"

#include <termios.h>
#include <unistd.h>

#include <iostream>

#include "core/client/invocation.h"

namespace mainstay::cli {

std::string read_hidden(const std::string& prompt) {
  termios usual{};
  const bool is_terminal = ::tcgetattr(STDIN_FILENO, &usual) == 0;
  if (is_terminal) {
    termios silent = usual;
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
    print_notice(prompt + ":");
  }
  std::string line;
  std::getline(std::cin, line);
  if (is_terminal) {
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &usual);
  }
  return line;
}

}  // namespace mainstay::cli
