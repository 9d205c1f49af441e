// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/process/program.h"

#include <algorithm>
#include <cerrno>
#include <string_view>

#include "core/base/process.h"

namespace mainstay::process {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kMostErrors = 4096;
/// For a killed program to be gone; one that hangs in the kernel is not.
constexpr std::chrono::milliseconds kLetGo{200};

std::string on_one_line(std::string text) {
  while (!text.empty() && std::string_view("\n\r\t ").find(text.back()) != std::string::npos) {
    text.pop_back();
  }
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

}  // namespace

Result<ProgramEnd> run_program(const std::vector<std::string>& words, Clock::time_point deadline,
                               Output output) {
  auto result = run_process(
      {.arguments = words,
       .search_path = true,
       .own_group = true,
       .output = output == Output::keep ? Stream::merged : Stream::discarded,
       .max_output = kMostErrors,
       .timeout = std::min<Duration>(std::chrono::ceil<Duration>(deadline - Clock::now()),
                                     std::chrono::days(365)),
       .abandon_after = kLetGo});
  if (!result) {
    return result.error();
  }
  if (!result->timed_out) {
    return ProgramEnd{result->exit_status, on_one_line(std::move(result->errors))};
  }
  return fail_errno("cannot run " + words.front(), ETIMEDOUT);
}

}  // namespace mainstay::process
