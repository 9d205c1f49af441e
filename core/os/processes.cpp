// SPDX-License-Identifier: Apache-2.0
#include "core/os/processes.h"

#include <utility>

namespace mainstay::os {

void ProgramRunner::run_for_output(ProcessRequest request, Printed printed) {
  constexpr std::size_t kMaxPrinted = 64UL * 1024;
  request.errors = Stream::merged;
  request.max_output = kMaxPrinted;
  const std::string program = request.arguments.front();
  run(std::move(request),
      [printed = std::move(printed), program](const Result<ProcessResult>& result) {
        if (result && result->timed_out) {
          printed(fail(Errc::timed_out, program + " timed out"));
          return;
        }
        if (!result || result->exit_status == 0) {
          printed(result ? Result<std::string>(result->output) : result.error());
          return;
        }
        const std::string first = result->output.substr(0, result->output.find('\n'));
        printed(fail(Errc::unavailable, first.empty() ? result->ending() : first));
      });
}

}  // namespace mainstay::os
