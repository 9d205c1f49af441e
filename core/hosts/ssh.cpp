// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/ssh.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/shell_quote.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {
namespace {

constexpr std::size_t kAtOnce = 64;
constexpr int kSshFailure = 255;

ProcessRequest ssh_request(const RemoteCommand& command, const RemoteOptions& options) {
  std::string line;
  for (const std::string& word : command.argv) {
    line += (line.empty() ? "" : " ") + shell_quote(word);
  }
  std::vector<std::string> arguments = options.ssh;
  arguments.insert(
      arguments.end(),
      {"-o", "BatchMode=yes", "-o", formatted("ConnectTimeout={}", options.connect_timeout.count()),
       "--", command.host, line});
  return {.arguments = std::move(arguments),
          .search_path = true,
          .input = command.input,
          .max_output = options.max_output,
          .timeout = options.timeout};
}

void record_result(RemoteOutcome& outcome, ProcessResult result, const RemoteOptions& options) {
  outcome.exit_status = result.signal == 0 ? result.exit_status : -1;
  if (result.timed_out) {
    outcome.error = fail(Errc::timed_out, formatted("{}: no response within {} s", outcome.host,
                                                    options.timeout.count()));
  } else if (result.exit_status != 0) {
    std::string reason = last_line(result.errors);
    if (reason.empty()) {
      reason = result.signal == 0 ? result.ending()
                                  : formatted("terminated by signal {}", result.signal);
    }
    outcome.error = fail(outcome.exit_status == kSshFailure ? Errc::unavailable : Errc::conflict,
                         formatted("{}: {}", outcome.host, reason));
  }
  outcome.output = std::move(result.output);
  outcome.complaints = std::move(result.errors);
}

}  // namespace

std::vector<RemoteOutcome> run_remote(const std::vector<RemoteCommand>& commands,
                                      const RemoteOptions& options) {
  std::vector<RemoteOutcome> outcomes(commands.size());
  for (std::size_t first = 0; first < commands.size(); first += kAtOnce) {
    std::vector<Process> processes;
    std::vector<std::size_t> indexes;
    for (std::size_t i = first; i < std::min(first + kAtOnce, commands.size()); ++i) {
      outcomes[i].host = commands[i].host;
      if (auto process = Process::start(ssh_request(commands[i], options))) {
        processes.push_back(std::move(*process));
        indexes.push_back(i);
      } else {
        outcomes[i].error = within(commands[i].host, process.error());
      }
    }
    std::vector<ProcessResult> results = Process::wait_all(processes);
    for (std::size_t i = 0; i < results.size(); ++i) {
      record_result(outcomes[indexes[i]], std::move(results[i]), options);
    }
  }
  return outcomes;
}

RemoteCommand remote_file(std::string host, const std::string& path, unsigned mode,
                          std::string content) {
  const Strings arguments = {path, formatted("{:04o}", mode), std::to_string(content.size())};
  return {std::move(host), orders_command("write-file", arguments), std::move(content)};
}

}  // namespace mainstay::cli
