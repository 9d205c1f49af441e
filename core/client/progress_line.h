// SPDX-License-Identifier: Apache-2.0
// Shows the progress of a long wait.
#pragma once

#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <string>
#include <utility>

#include "core/base/format.h"
#include "core/base/printable.h"

namespace mainstay::cli {

/// One line on standard error, if that is a terminal. The destructor erases it.
class ProgressLine {
 public:
  /// `goal` is read after "Waiting for".
  explicit ProgressLine(std::string goal) : goal_(std::move(goal)) {}
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine() { erase(); }

  static bool is_visible() { return ::isatty(STDERR_FILENO) != 0; }

  void show(const std::string& activity) {
    constexpr std::size_t kWidth = 79;
    is_shown_ = is_visible();
    if (is_shown_) {
      const auto waited = (std::chrono::steady_clock::now() - begin_) / std::chrono::seconds(1);
      const std::string text = formatted("Waiting for {} ({} s) {}", goal_, waited, activity);
      print_to(stderr, "\r\033[K{}\r", printable(text.substr(0, kWidth)));
    }
  }

  void erase() {
    if (std::exchange(is_shown_, false)) {
      std::fputs("\r\033[K", stderr);
    }
  }

 private:
  std::string goal_;
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  bool is_shown_ = false;
};

}  // namespace mainstay::cli
