// SPDX-License-Identifier: Apache-2.0
// `mainstay import`: a cluster of Pacemaker becomes one of mainstay.
#include "core/hosts/import.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include <pugixml.hpp>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/distributions.h"
#include "core/base/read_file.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/overrides.h"
#include "core/cib_edit/settings.h"
#include "core/cib_store/cib_store.h"
#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/forecast/side_effects.h"
#include "core/hosts/backup.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/recorded_procedure.h"
#include "core/report/config/import_text.h"
#include "core/report/plan/what_if.h"
#include "ocf-compat/environment.h"
#include "ocf-compat/site_environment.h"

namespace mainstay::cli {
namespace {

constexpr const char* kPacemakersCib = "/var/lib/pacemaker/cib/cib.xml";
constexpr const char* kMaintenance = "maintenance-mode";
constexpr Duration kTakeOverTimeout{120'000};

/// Of the running cluster, or what Pacemaker has stored here.
Result<cib::Document> pacemakers_cib(const Invocation& invocation) {
  if (invocation.cib().is_file()) {
    return read_cib_file(invocation.cib_file);
  }
  const auto request = run_captured({"/usr/sbin/cibadmin", "--query"});
  return request && request->exit_status == 0
             ? cib::Document::parse(request->output, "Pacemaker's CIB")
             : read_cib_file(kPacemakersCib);
}

std::map<std::string, std::string> unknown_agents(const Invocation& invocation,
                                                  const cib::Document& cib) {
  std::map<std::string, std::string> unknown;
  const AgentDescriptions agents = invocation.agents();
  for (const pugi::xml_node child : cib_edit::section(cib, "resources").children()) {
    for (const pugi::xml_node primitive : cib_edit::primitives_of(child)) {
      const model::AgentName name{.standard = primitive.attribute("class").value(),
                                  .provider = primitive.attribute("provider").value(),
                                  .type = primitive.attribute("type").value()};
      if (!name.type.empty() && !unknown.contains(name.text())) {
        const auto described = agents.describe(name);
        if (!described) {
          unknown[name.text()] = described.error().context;
        }
      }
    }
  }
  return unknown;
}

report::PacemakerHost this_host() {
  report::PacemakerHost host;
  std::error_code ignored;
  for (const auto& entry :
       std::filesystem::directory_iterator("/etc/systemd/system/pacemaker.service.d", ignored)) {
    if (entry.path().extension() == ".conf") {
      host.drop_ins.push_back(entry.path());
    }
  }
  std::ranges::sort(host.drop_ins);
  for (const char* path : distributions::kPacemakerSettings) {
    for (const ocf::Assignment& each : ocf::read_environment_file(path)) {
      host.settings.push_back(
          {path, each.line, each.name, each.has_valid_name(), ocf::reaches_agents(each.name)});
    }
  }
  return host;
}

/// Restores the property if that disturbs no resource, and otherwise leaves it to the user. Both
/// end the procedure; an error does not.
int end_maintenance(const Invocation& invocation, const std::string& before, const Strings& hosts) {
  const auto now = invocation.cib().load();
  const auto build = [&before](const Snapshot& at) {
    return cib_edit::set_properties(at.cib, {{kMaintenance, before}}, false);
  };
  const auto change = now ? build(*now) : now.error();
  const auto disturbed =
      change ? forecast::others_disturbed(now->cib, change->edits, {}, now->now) : change.error();
  if (!disturbed) {
    return print_error(disturbed.error());
  }
  if (disturbed->empty()) {
    const int code = execute(invocation, *now, build);
    return code == kDone ? execute({end_of_procedure(hosts)}) : code;
  }
  print_notice(
      "The cluster remains in maintenance mode, because leaving it would cause these actions:");
  print(report::plan_of_change(now->cib, change->edits, now->now).value_or(""));
  print_notice(
      "To leave maintenance mode and run these actions: mainstay property set maintenance-mode=" +
      (before.empty() ? std::string("false") : before));
  execute({end_of_procedure(hosts)});
  return kFailed;
}

/// The file for mainstay's store, in maintenance mode.
Result<HostFile> resting_cib_file(cib::Document cib) {
  const auto change = cib_edit::set_properties(cib, {{kMaintenance, "true"}}, false);
  const Status applied =
      change ? cib.apply(change->edits, {.client = "mainstay", .user = user_name(), .node = ""},
                         local_now().utc)
             : change.error();
  if (const auto overrides = applied ? cib_edit::find_overrides(cib, change->assigned, nullptr)
                                     : std::vector<cib_edit::Override>();
      !overrides.empty()) {
    return fail(Errc::conflict, overrides.front().text);
  }
  return applied ? cluster_file("cib.xml", cib_store::with_digest(cib.configuration_text()))
                 : applied.error();
}

Result<report::ImportFindings> findings_in(const Invocation& invocation, const cib::Document& cib) {
  auto findings = report::judge_import(cib, unknown_agents(invocation, cib), local_now());
  if (findings) {
    std::ranges::copy(report::settings_left_behind(this_host()),
                      std::back_inserter(findings->differences));
    std::ranges::copy(devices_without_targets(invocation, cib),
                      std::back_inserter(findings->obstacles));
  }
  return findings;
}

/// The configuration that Pacemaker has left. It is checked again if it is newer than `checked`.
Result<cib::Document> final_cib(const Invocation& invocation, const cib::Document& checked,
                                const Strings& hosts) {
  const auto incomplete = [] {
    return fail(Errc::conflict,
                "the take-over is incomplete: Pacemaker is stopped, and the resources run "
                "unmanaged. Fix the problems listed above and run the command again, or use "
                "--force to override, or start Pacemaker");
  };
  auto last = last_pacemaker_cib(hosts, checked, invocation.force);
  if (!last) {
    return incomplete();
  }
  if (last->version() > checked.version() && !invocation.force) {
    const auto findings = findings_in(invocation, *last);
    if (!findings) {
      return findings.error();
    }
    if (!findings->obstacles.empty()) {
      print(report::import_text(*last, hosts, *findings));
      return incomplete();
    }
  }
  return std::move(*last);
}

int replace_pacemaker(const Invocation& invocation, const cib::Document& cib,
                      const Strings& hosts) {
  if (const int code = execute(stop_pacemaker(hosts)); code != kDone) {
    return code;
  }
  auto last = invocation.cib().is_file() ? cib : final_cib(invocation, cib, hosts);
  const auto file = last ? resting_cib_file(std::move(*last)) : last.error();
  return file ? execute(start_mainstay(hosts, *file)) : print_error(file.error());
}

int take_over(const Invocation& invocation, const cib::Document& cib, const Strings& hosts) {
  if (const auto file = resting_cib_file(cib); !file) {
    return print_error(file.error());
  }
  std::error_code ignored;
  RecordedProcedure recorded(
      invocation, {"import", "--take-over"},
      invocation.cib().is_file()
          ? Strings{"-f", std::filesystem::absolute(invocation.cib_file, ignored)}
          : Strings{});
  const auto& earlier = recorded.earlier();
  const std::string now = cib_edit::property(cib, kMaintenance);
  const std::string before = earlier && now == "true" ? earlier->saved : now;
  const bool has_started = earlier && has_started_daemons(hosts);
  if (!recorded.begin(hosts, has_started ? Procedure() : take_over_checks(hosts), Way::automatic,
                      before)) {
    return kFailed;
  }
  if ((has_started ? execute({start_daemons(hosts)}) : replace_pacemaker(invocation, cib, hosts)) !=
      kDone) {
    return kFailed;
  }
  recorded.renew();
  if (const auto idle = invocation.cib().await_idle(kTakeOverTimeout); !idle) {
    return print_error(idle.error());
  }
  return end_maintenance(invocation, before, hosts);
}

int import(const Invocation& invocation) {
  const auto cib = pacemakers_cib(invocation);
  const auto conf = configured_cluster();
  if (!cib || !conf) {
    return print_error(cib ? conf.error() : cib.error());
  }
  const Strings hosts = names_of(*conf);
  const auto findings = findings_in(invocation, *cib);
  if (!findings) {
    return print_error(findings.error());
  }
  print(report::import_text(*cib, hosts, *findings));
  if (!invocation.has("take-over")) {
    print(
        "Nothing was changed. Use --take-over to replace Pacemaker with mainstay on all nodes "
        "while the resources keep running.\n");
    return kDone;
  }
  if (!findings->obstacles.empty() && !invocation.force) {
    return print_error(fail(Errc::unsupported,
                            "cannot take over the cluster: not all resources would keep running. "
                            "Fix the problems listed above, or use --force to override"));
  }
  return take_over(invocation, *cib, hosts);
}

constexpr auto kImportOptions = std::to_array<OptionSpec>(
    {{"--take-over", "Replace Pacemaker with mainstay on all nodes", OptionSpec::Kind::flag}});

}  // namespace

Command import_command() {
  return {.names = "import",
          .text =
              "Check a Pacemaker cluster for migration to mainstay, or migrate it\n"
              "Without --take-over, the command changes nothing and reports problems and "
              "differences. With --take-over, it puts the cluster in maintenance mode, stops "
              "Pacemaker and starts mainstay on all nodes while the resources keep running. The "
              "cluster remains in maintenance mode if leaving it would disturb a running resource.",
          .example =
              "mainstay import\n"
              "mainstay import --take-over",
          .run = import,
          .options = kImportOptions};
}

}  // namespace mainstay::cli
