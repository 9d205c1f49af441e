// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/process/program.h"

#include <algorithm>
#include <cerrno>
#include <string_view>
#include <system_error>

#include "core/agent/mainstay_agent_program.h"
#include "core/base/process.h"
#include "core/base/text.h"

namespace mainstay::process {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kMostErrors = 4096;

std::string on_one_line(std::string text) {
  text.resize(trimmed_end(text).size());
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

/// Uses fork() instead of posix_spawn(), because the agent host marks the children of an action in
/// a fork handler, so that it can kill them after an interruption.
Result<ProgramEnd> run_to_end(const std::vector<std::string>& words, Clock::time_point deadline,
                              Output output) {
  namespace detail = agent::detail;
  const detail::Deadline limit(std::chrono::ceil<Duration>(deadline - Clock::now()));
  detail::Launch launch(words, {});
  detail::Channel errors = detail::Channel::pipe();
  const detail::Descriptor nowhere(::open("/dev/null", O_WRONLY | O_CLOEXEC));
  detail::Child child(launch, (output == Output::keep ? errors.theirs : nowhere).get(),
                      errors.theirs.get());
  errors.theirs = detail::Descriptor();
  if (child.exec_error() != 0) {
    return fail_errno("cannot run " + words.front(), detail::Launch::error_of(child.exec_error()));
  }
  const detail::Descriptor pidfd = child.open();
  std::array<pollfd, 2> events = {{{pidfd.get(), POLLIN, 0}, {errors.ours.get(), POLLIN, 0}}};
  for (std::string text; !limit.has_passed();) {
    limit.wait(events);
    detail::collect(events[1], text);
    if (events[0].revents != 0) {
      return ProgramEnd{result_of_wait(child.wait()).exit_status,
                        on_one_line(text.substr(0, kMostErrors))};
    }
  }
  return fail_errno("cannot run " + words.front(), ETIMEDOUT);
}

}  // namespace

Result<ProgramEnd> run_program(const std::vector<std::string>& words, Clock::time_point deadline,
                               Output output) {
  try {
    return run_to_end(words, deadline, output);
  } catch (const std::system_error& error) {
    return fail_errno("cannot run " + words.front(), error.code().value());
  }
}

}  // namespace mainstay::process
