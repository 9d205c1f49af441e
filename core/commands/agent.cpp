// SPDX-License-Identifier: Apache-2.0
// `mainstay agent …`: for those who write agents.
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "core/agent_kit/conformance_run.h"
#include "core/agent_kit/project.h"
#include "core/base/format.h"
#include "core/base/json.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/report/status/agent_reports.h"

namespace mainstay::cli {
namespace {

using conformance::Outcome;

const char* outcome_text(Outcome outcome) {
  switch (outcome) {
    case Outcome::held:
      return "ok";
    case Outcome::failed:
      return "FAILED";
    case Outcome::left_out:
      return "left out";
  }
  return "";
}

std::string finding_text(const Finding& finding) {
  // The JSON output keeps its released value for a skipped check.
  const Outcome outcome = finding.verdict.outcome;
  return formatted("{:<8}  {}{}{}\n",
                   outcome == Outcome::left_out ? "skipped" : outcome_text(outcome), finding.claim,
                   finding.verdict.detail.empty() ? "" : ": ", finding.verdict.detail);
}

auto count(const std::vector<Finding>& findings, Outcome outcome) {
  return std::count_if(findings.begin(), findings.end(),
                       [&](const Finding& finding) { return finding.verdict.outcome == outcome; });
}

std::string findings_json(const TestedAgent& agent, const ConformanceReport& report) {
  const std::vector<Finding>& findings = report.findings;
  OrderedJson checks = OrderedJson::array();
  for (const Finding& finding : findings) {
    checks.push_back({{"check", finding.claim},
                      {"result", outcome_text(finding.verdict.outcome)},
                      {"detail", finding.verdict.detail}});
  }
  const OrderedJson all = {{"agent", agent.name.text()},
                           {"file", agent.file},
                           {"native", agent.subject.native},
                           {"held", count(findings, Outcome::held)},
                           {"failed", count(findings, Outcome::failed)},
                           {"left_out", count(findings, Outcome::left_out)},
                           {"checks", checks},
                           {"warnings", report.warnings}};
  return to_document(all);
}

int report(const Invocation& invocation, const TestedAgent& agent) {
  const auto tested =
      run_conformance(libexec_program("mainstay-agent-host"), agent, [&](const Finding& finding) {
        if (!invocation.has("json")) {
          print(finding_text(finding));
        }
      });
  if (!tested) {
    return print_error(tested.error());
  }
  const std::vector<Finding>& findings = tested->findings;
  const auto failed = count(findings, Outcome::failed);
  if (invocation.has("json")) {
    print(findings_json(agent, *tested));
  } else {
    for (const std::string& warning : tested->warnings) {
      print(formatted("{:<8}  {}\n", "warning", warning));
    }
    print(formatted("{} checks: {} ok, {} failed, {} skipped\n", findings.size(),
                    count(findings, Outcome::held), failed, count(findings, Outcome::left_out)));
  }
  return failed == 0 ? kDone : kFailed;
}

int test_agent(const Invocation& invocation) {
  const Strings& words = invocation.args;
  if (words.empty()) {
    return print_usage_error("'agent test' requires an agent name, a plugin file or a script file");
  }
  const auto second = std::find(words.begin() + 1, words.end(), "second");
  const auto parameters = parse_options(Strings(words.begin() + 1, second));
  const auto others = second == words.end()
                          ? Result<Options>(Options{})
                          : parse_options(Strings(std::next(second), words.end()));
  for (const auto* options : {&parameters, &others}) {
    if (!*options) {
      return print_error(options->error());
    }
  }
  const auto agent = find_tested_agent(libexec_program("mainstay-agent-host"), words.front(),
                                       *parameters, *others, invocation.has("script"));
  if (!agent) {
    return print_error(agent.error());
  }
  if (!invocation.has("json")) {
    print(formatted("{} {}\n", agent->subject.native ? "plugin" : "script", agent->file));
  }
  return report(invocation, *agent);
}

/// Makes the directory if need be. Overwrites nothing: if one of the files exists, none is written.
Status write_files(const std::string& directory, const std::map<std::string, std::string>& files) {
  const std::filesystem::path folder(directory);
  for (const auto& [name, text] : files) {
    std::error_code ignored;
    if (std::filesystem::exists(std::filesystem::symlink_status(folder / name, ignored))) {
      return fail(Errc::invalid_input,
                  "cannot create the project: " + (folder / name).string() +
                      " already exists. Choose another directory with --directory");
    }
  }
  std::error_code failure;
  std::filesystem::create_directories(folder, failure);
  if (failure) {
    return Error{failure, "cannot create directory " + directory + ": " + failure.message()};
  }
  for (const auto& [name, text] : files) {
    std::ofstream out(folder / name);
    out << text << std::flush;
    if (text.starts_with("#!")) {
      using enum std::filesystem::perms;
      std::filesystem::permissions(folder / name, owner_exec | group_exec | others_exec,
                                   std::filesystem::perm_options::add, failure);
    }
    if (!out || failure) {
      return fail(Errc::unavailable, "cannot write " + (folder / name).string());
    }
  }
  return Done{};
}

int new_agent(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'agent new' requires exactly one agent name");
  }
  const std::string& name = invocation.args.front();
  const std::string provider =
      invocation.value_of("provider").empty() ? "local" : invocation.value_of("provider");
  const auto files = agent_project(
      {.name = name,
       .provider = provider,
       .language = invocation.has("language") ? invocation.value_of("language") : "c++",
       .promotable = invocation.has("promotable")});
  if (!files) {
    return print_error(files.error());
  }
  const std::string directory =
      invocation.value_of("directory").empty() ? name : invocation.value_of("directory");
  if (const Status written = write_files(directory, *files); !written) {
    return print_error(written.error());
  }
  print(formatted("Created the project {} for the agent ocf:{}:{}. To build and test it, run:\n\n",
                  directory, provider, name));
  print(
      formatted("    cd {}\n    cmake -B build && cmake --build build\n"
                "    ctest --test-dir build --output-on-failure\n",
                directory));
  return kDone;
}

int list_builds(const Invocation& invocation) {
  if (!invocation.args.empty()) {
    return print_usage_error("'agent list' takes no arguments");
  }
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  if (!snapshot->cluster) {
    return print_error(
        fail(Errc::unsupported, "Specified option '-f' is not supported in this command"));
  }
  const model::PrivateAttributes& reports = snapshot->cluster->private_attributes;
  print(invocation.has("json") ? report::plugin_builds_json(reports)
                               : report::plugin_builds_text(reports));
  return kDone;
}

constexpr std::array kAgentListOptions = {kJson};

constexpr auto kNewSwitches = std::to_array<OptionSpec>({
    {"--directory", "Directory for the project (default: ./NAME)"},
    {"--language", "c++ (default) or c for a native agent, sh or python for a script"},
    {"--promotable", "Add the actions promote, demote and notify", OptionSpec::Kind::flag},
    {"--provider", "OCF provider name of the agent (default: local)"},
});

constexpr auto kTestSwitches = std::to_array<OptionSpec>({
    {"--script", "Test the script, even if a native agent is installed", OptionSpec::Kind::flag},
    kJson,
});

constexpr auto kAgentCommands = command_table({
    {.names = "list",
     .text = "Show the build of each agent plugin that the nodes are using\n"
             "A node loads a plugin for its first action. The SHA-256 column has the first digits "
             "of the sum of the loaded file. 'mainstay agents' lists all installed agents.",
     .example = "mainstay agent list",
     .run = list_builds,
     .options = kAgentListOptions},
    {.names = "new",
     .text = "Create a project for a new resource agent\n"
             "The project contains source code, a test, a README and a build file that also "
             "creates .deb and .rpm packages. NAME becomes "
             "the type in ocf:PROVIDER:NAME. Existing files are never overwritten.",
     .args = "NAME",
     .example = "mainstay agent new myapp\n"
                "mainstay agent new mydb --language python --promotable\n"
                "mainstay agent new myapp --provider acme --directory myapp-agent",
     .run = new_agent,
     .options = kNewSwitches},
    {.names = "test",
     .text = "Run conformance checks against a resource agent\n"
             "The checks start, monitor, promote and stop a test resource many times on this host. "
             "The cluster is not involved, and a resource that is already running is not touched.\n"
             "AGENT is CLASS:[PROVIDER:]TYPE, and FILE is the path of a plugin (.so) or of an OCF "
             "script, such as ./myapp. NAME=VALUE "
             "sets a resource parameter. After 'second', give the parameters that differ for a "
             "second instance.",
     .args = "AGENT [NAME=VALUE]… [second NAME=VALUE…]\n"
             "FILE [NAME=VALUE]… [second NAME=VALUE…]",
     .example = "mainstay agent test ocf:heartbeat:Dummy\n"
                "mainstay agent test ocf:heartbeat:IPaddr2 ip=192.0.2.10 second ip=192.0.2.11",
     .run = test_agent,
     .options = kTestSwitches},
});

}  // namespace

Command agent_command() {
  return {.names = "agent",
          .text = "Create, test and inspect resource agents",
          .commands = kAgentCommands};
}

}  // namespace mainstay::cli
