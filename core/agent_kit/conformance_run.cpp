// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/conformance_run.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "core/agent_kit/metadata_rules.h"
#include "core/agent_kit/stop_audit.h"
#include "core/agent_kit/test_environment.h"
#include "core/agent_kit/test_host.h"
#include "core/base/format.h"
#include "core/base/process.h"
#include "core/client/agent_descriptions.h"
#include "core/client/cib_access.h"
#include "core/client/temporary_directory.h"
#include "core/os/linux/asio_loop.h"
#include "ocf-compat/metadata_parser.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::cli {
namespace {

using conformance::Answer;
using conformance::Check;
using conformance::Outcome;
using conformance::Verdict;

// Until an allocator and the host's threads have what they need; then as many as show a small leak.
constexpr long kWarmUp = 300;
constexpr long kMeasured = 3'000;
constexpr Duration kWarmUpLimit{1'000};
constexpr Duration kMeasureLimit{5'000};
constexpr Duration kReapLimit{500};
constexpr Duration kHintLimit{5'000};
constexpr Duration kNativeGrace{200};
constexpr Duration kShellGrace{3'000};

Result<std::string> output_of(const std::vector<std::string>& command) {
  const auto ended = run_captured(command);
  if (!ended) {
    return ended.error();
  }
  if (ended->exit_status != 0) {
    return fail(Errc::not_found, ended->errors.substr(0, ended->errors.find('\n')));
  }
  return ended->output;
}

class CheckRun {
 public:
  CheckRun(const TestedAgent& agent, TestHost& host, std::string directory,
           const std::function<void(const Finding&)>& tell)
      : agent_(agent), host_(host), directory_(std::move(directory)), report_(tell) {}

  ConformanceReport all() {
    check_metadata();
    const bool is_complete = check_actions();
    if (is_complete) {
      const std::string obstacle = conformance::obstacle_to_second(agent_.subject);
      if (!obstacle.empty()) {
        found("two instances run side by side", {Outcome::left_out, obstacle});
      }
      found(slowest_, {});
    }
    const bool has_failed = std::ranges::any_of(findings_, [](const Finding& finding) {
      return finding.verdict.outcome == Outcome::failed;
    });
    return {std::move(findings_),
            is_complete && !has_failed ? audit_stop(host_, agent_.subject, directory_) : Strings()};
  }

 private:
  void found(const std::string& claim, Verdict verdict) {
    findings_.push_back({claim, std::move(verdict)});
    report_(findings_.back());
  }

  void check_metadata() {
    const auto complaints =
        conformance::metadata_complaints(agent_.metadata, agent_.subject.info.type);
    found("meta-data conforms to the OCF resource agent API 1.1",
          complaints.empty() ? Verdict{}
                             : Verdict{Outcome::failed, formatted("{}", join(complaints, "; "))});
  }

  /// False: it was ended early.
  bool check_actions() {
    bool touched = false;
    bool all_held = true;
    for (const Check& check : conformance::checks_for(agent_.subject)) {
      if (check.host == conformance::Host::watching && !host_.is_watching()) {
        continue;  // The previous monitor has shown that the agent has no watch.
      }
      const Verdict verdict = perform(check);
      all_held = all_held && verdict.outcome != Outcome::failed;
      found(check.claim, verdict);
      if (verdict.outcome != Outcome::held && check.essential) {
        found("the remaining checks",
              {Outcome::left_out,
               touched ? "they depend on the previous check"
                       : "the resource may be in use, so it is not started or stopped"});
        if (touched) {
          host_.run(conformance::clean_up(agent_.subject));
        }
        return verdict.outcome != Outcome::failed;
      }
      touched = true;
    }
    if (!all_held) {
      host_.run(conformance::clean_up(agent_.subject));
    }
    return true;
  }

  Verdict perform(const Check& check) {
    if (check.host == conformance::Host::fresh) {
      host_.end();
    }
    if (check.host == conformance::Host::measured) {
      return measure(check);
    }
    const std::vector<Answer> answers = host_.run(check.steps);
    for (std::size_t i = 0; i < answers.size(); ++i) {
      remember(check.steps[i], answers[i]);
    }
    if (Verdict verdict = conformance::judge(check, answers); verdict.outcome != Outcome::held) {
      return verdict;
    }
    switch (check.host) {
      case conformance::Host::examined:
        return examine();
      case conformance::Host::scored:
        return check_score();
      case conformance::Host::watching:
        return check_watch();
      default:
        return {};
    }
  }

  Verdict check_score() const {
    if (host_.has_attribute(std::string("master-") + conformance::kFirst) ||
        has_staged_score(directory_, conformance::kFirst)) {
      return {};
    }
    return {Outcome::failed,
            "the cluster promotes no instance without a score. Set it with set_promotion_score() "
            "in a plugin, or with 'crm_attribute --promotion' in a script"};
  }

  /// A missing hint is no failure, because a watch may observe something that stop does not change.
  Verdict check_watch() {
    const Check stop{.steps = {conformance::step_of(agent_.subject, "stop")}};
    if (Verdict stopped = conformance::judge(stop, {host_.run_elsewhere(stop.steps.front())});
        stopped.outcome != Outcome::held) {
      return stopped;
    }
    if (host_.wait_for_hint(kHintLimit)) {
      return {};
    }
    return {Outcome::left_out,
            formatted("no event arrived within {} ms. The watch is defective, unless it observes "
                      "something that stop does not change",
                      kHintLimit.count())};
  }

  /// A process may still be ending, and an agent may wait for it behind its actions: not for long.
  Verdict examine() {
    const TimePoint end = os::steady_now() + kReapLimit;
    conformance::Use use;
    do {
      use = host_.use().value_or(conformance::Use{});
    } while (use.children > 0 && os::steady_now() < end);
    return conformance::judge_remains(use);
  }

  void remember(const conformance::Step& step, const Answer& answer) {
    const double share =
        static_cast<double>(answer.took.count()) / static_cast<double>(step.timeout.count());
    if (slowest_.empty() || share > slowest_share_) {
      slowest_share_ = share;
      slowest_ = formatted("the action closest to its timeout was {}: {} ms of {} ms", step.action,
                           answer.took.count(), step.timeout.count());
    }
  }

  Verdict measure(const Check& check) {
    long ignored = 0;
    if (Verdict warmed = repeat(check, kWarmUp, kWarmUpLimit, ignored);
        warmed.outcome != Outcome::held) {
      return warmed;
    }
    const auto before = host_.use();
    long done = 0;
    Verdict verdict = repeat(check, kMeasured, kMeasureLimit, done);
    const auto after = host_.use();
    if (verdict.outcome != Outcome::held || !before || !after) {
      return verdict;
    }
    return conformance::judge_growth(*before, *after, done);
  }

  Verdict repeat(const Check& check, long times, Duration limit, long& done) {
    const TimePoint end = os::steady_now() + limit;
    Verdict verdict;
    while (verdict.outcome == Outcome::held && done < times && os::steady_now() < end) {
      verdict = conformance::judge(check, host_.run(check.steps));
      ++done;
    }
    return verdict;
  }

  const TestedAgent& agent_;
  TestHost& host_;
  std::string directory_;
  const std::function<void(const Finding&)>& report_;
  std::vector<Finding> findings_;
  std::string slowest_;
  double slowest_share_ = 0;
};

bool is_file(const std::string& agent) {
  return agent.find('/') != std::string::npos || agent.ends_with(".so");
}

/// A script has an interpreter line. The agent host reports the defects of all other files.
bool is_script_file(const std::string& path) {
  std::string begin(2, ' ');
  std::ifstream(path).read(begin.data(), 2);
  return begin == "#!";
}

Result<std::string> metadata_of(const std::string& host_program, const TestedAgent& agent,
                                const std::string& described) {
  if (agent.subject.native) {
    return output_of({host_program, "--describe", described});
  }
  if (agent.is_installed) {
    return ocf::script_metadata({}, agent.name.provider, agent.name.type);
  }
  if (!ocf::is_executable_file(agent.file)) {
    return fail(
        Errc::invalid_input,
        formatted("cannot run {}: the script is not executable. Run 'chmod +x' on it", agent.file));
  }
  const TemporaryDirectory root;
  if (root.path().empty()) {
    return fail_errno("cannot create a temporary state directory for the test");
  }
  if (const Status staged = stage_script(root.path(), agent.name, agent.file); !staged) {
    return staged.error();
  }
  ocf::Installation installation;
  installation.root = root.path();
  return ocf::script_metadata(installation, agent.name.provider, agent.name.type);
}

/// The command line of the agent host. Creates the files that it requires in `directory`.
Result<Strings> host_command(const std::string& host_program, const TestedAgent& agent,
                             const std::string& directory) {
  if (agent.subject.native) {
    const auto cib = stage_cib(directory, agent.subject.node);
    if (!cib) {
      return cib.error();
    }
    return Strings{"/usr/bin/env",     audit_variable(directory),
                   "CIB_file=" + *cib, host_program,
                   "--plugin",         agent.file,
                   "--state-dir",      directory};
  }
  Strings command = {
      "/usr/bin/env", audit_variable(directory), host_program, "--shell", "--state-dir", directory};
  if (!agent.is_installed || agent::has_action(agent.subject.info, "promote")) {
    if (const Status staged = stage_script(directory, agent.name, agent.file); !staged) {
      return staged.error();
    }
    command.insert(command.end(), {"--ocf-root", directory});
  }
  return command;
}

}  // namespace

Result<TestedAgent> find_tested_agent(const std::string& host_program, const std::string& agent,
                                      const Options& parameters, const Options& second,
                                      bool script) {
  TestedAgent tested;
  std::string described = agent;
  if (is_file(agent)) {
    tested.file = std::filesystem::absolute(agent);
    described = tested.file;
    if (is_script_file(tested.file)) {
      tested.is_installed = false;
      tested.name = {"ocf", "local", std::filesystem::path(agent).stem()};
    }
  } else {
    const auto name = AgentDescriptions(host_program).complete(agent);
    if (!name) {
      return name.error();
    }
    tested.name = *name;
    const auto plugin = AgentDescriptions(host_program).plugin_for(*name, parameters, script);
    if (!plugin) {
      return plugin.error();
    }
    tested.file = *plugin;
    // A plugin for a whole class has one description for all types.
    described = name->standard == "ocf" ? tested.file : name->text();
  }
  tested.subject.native = tested.is_installed && !tested.file.empty();
  const auto metadata = metadata_of(host_program, tested, described);
  if (!metadata) {
    return metadata.error();
  }
  auto info = ocf::parse_metadata(*metadata);
  if (!info) {
    return within("cannot parse the meta-data of " + agent, info.error());
  }
  if (info->type == "*") {
    return fail(Errc::invalid_input,
                "this plugin implements a whole resource class. Specify an agent of the class, "
                "such as systemd:TYPE");
  }
  tested.metadata = *metadata;
  if (tested.name.type.empty()) {
    tested.name = {"ocf", "", info->type};
  }
  if (!tested.subject.native && tested.is_installed) {
    tested.file = ocf::script_path({}, tested.name.provider, tested.name.type);
    info->type = tested.name.type;
  }
  tested.subject.info = std::move(*info);
  tested.subject.parameters = parameters;
  tested.subject.second = second;
  tested.subject.node = host_name();
  return tested;
}

Result<ConformanceReport> run_conformance(const std::string& host_program, const TestedAgent& agent,
                                          const std::function<void(const Finding&)>& tell) {
  const TemporaryDirectory state;  // files of what is tested must not meet those of the cluster
  if (state.path().empty()) {
    return fail_errno("cannot create a temporary state directory for the test");
  }
  auto arguments = host_command(host_program, agent, state.path());
  if (!arguments) {
    return arguments.error();
  }
  TestHost host(agent.name, std::move(*arguments),
                agent.subject.native ? kNativeGrace : kShellGrace);
  return CheckRun(agent, host, state.path(), tell).all();
}

}  // namespace mainstay::cli
