// SPDX-License-Identifier: Apache-2.0
// The command `mainstay`.
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/number.h"
#include "core/base/secrets.h"
#include "core/client/cib_access.h"
#include "core/client/invocation.h"
#include "core/crm_tools/tool.h"
#include "core/ipc/audited_command.h"

namespace {

/// "-p PASSWORD" and "--code CODE" of `host auth`, as hide_secrets() does it with "password=…".
void hide_login(std::span<char*> arguments) {
  bool authorizes = false;
  bool is_secret = false;
  for (char* const argument : arguments) {
    const std::string_view text(argument);
    const std::string_view option = text.starts_with("--code") ? "--code" : "-p";
    if (is_secret || (authorizes && text.starts_with(option))) {
      std::ranges::fill(std::span(argument, text.size()).subspan(is_secret ? 0 : option.size()),
                        '*');
    }
    is_secret = authorizes && !is_secret && text == option;
    authorizes = authorizes || text == "auth" || text == "local-auth";
  }
}

/// mainstay-session receives messages, warnings and the error as data.
int run_with_report(int argc, char** argv, int descriptor) {
  const mainstay::cli::OutputCapture capture(false);
  const int code = mainstay::cli::run_command_line(argc, argv);
  const std::string report = mainstay::ipc::encode(capture.report);
  return ::write(descriptor, report.data(), report.size()) < 0 ? mainstay::cli::kFailed : code;
}

}  // namespace

int main(int argc, char** argv) {
  const std::span arguments(argv, static_cast<std::size_t>(argc));
  std::vector<std::string> typed(arguments.begin(), arguments.end());
  mainstay::hide_secrets(arguments);
  hide_login(arguments);
  mainstay::leave_no_core();
  std::vector<char*> copies;
  copies.reserve(typed.size() + 1);
  for (std::string& each : typed) {
    copies.push_back(each.data());
  }
  copies.push_back(nullptr);
  try {
    mainstay::ipc::set_own_command(mainstay::ipc::audited_command(typed));
    if (const auto tool = argc > 0 ? mainstay::cli::crm::tool_named(copies[0]) : nullptr) {
      return tool(argc, copies.data());
    }
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    if (const char* const given = std::getenv(mainstay::ipc::kReportVariable)) {
      const int descriptor = mainstay::parse_number<int>(given).value_or(-1);
      ::unsetenv(mainstay::ipc::kReportVariable);  // NOLINT(concurrency-mt-unsafe)
      return run_with_report(argc, copies.data(), descriptor);
    }
    const int code = mainstay::cli::run_command_line(argc, copies.data());
    return code == mainstay::cli::kDone && mainstay::cli::has_undurable_change()
               ? mainstay::cli::kNotDurable
               : code;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "Error: %s\n", error.what());
    return mainstay::cli::kFailed;
  }
}
