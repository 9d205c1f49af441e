// SPDX-License-Identifier: Apache-2.0
// crm_report: what `mainstay cluster report` collects.
#include "core/client/invocation.h"
#include "core/commands/commands.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {

int crm_report(int argc, char** argv) {
  Run run("crm_report");
  Invocation invocation;
  const auto pass_on = [&](const char* names, const char* key, const char* text) {
    run.grammar().add_option(
        names, [&invocation, key](const std::string& value) { invocation.options[key] = value; },
        text);
  };
  pass_on("-f,--from", "from", "Start of the period to collect, for example '2026-01-31 12:00'");
  pass_on("-t,--to", "to", "End of the period to collect");
  run.grammar().add_words(invocation.args, "Name of the archive");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  invocation.socket = run.socket;
  return run_command({"cluster", "report"}, invocation);
}

}  // namespace mainstay::cli::crm
