// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/verify.h"

#include <algorithm>
#include <array>
#include <set>

#include <pugixml.hpp>

#include "core/agent/fence_actions.h"
#include "core/base/format.h"
#include "core/cib/node_names.h"
#include "core/cib/validate.h"
#include "core/cib_edit/hazards.h"
#include "core/cib_edit/shared_addresses.h"
#include "core/forecast/fencing_faults.h"
#include "core/scheduler/act/contradictions.h"
#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

constexpr std::array kNoFencing{
    "Resource start-up disabled since no STONITH resources have been defined",
    "Either configure some or disable STONITH with the stonith-enabled option",
    "NOTE: Clusters with shared data need STONITH to ensure data integrity",
    "Create a fence device with `mainstay stonith create`. If a resource that is active on two "
    "nodes (split brain) can do no harm, you can disable fencing with `mainstay property set "
    "stonith-enabled=false`"};

void add(Verdict& verdict, const char* origin, const char* severity, const std::string& message) {
  (severity[0] == 'e' ? verdict.errors : verdict.warnings) = true;
  verdict.lines.push_back(formatted("({}) \t{}: {}", origin, severity, message));
}

/// A notice changes no exit code.
void note_fence_actions(Verdict& verdict, const model::ClusterState& state) {
  std::set<std::string> devices;
  for (const model::Resource& resource : state.resources) {
    if (resource.agent.standard == "stonith" && resource.parameters.on(-1).contains("action") &&
        devices.insert(resource.base).second) {
      const std::string reboot = agent::replaced_fence_action(resource.parameters.on(-1), "reboot");
      verdict.lines.push_back(formatted(
          "(fence_device) \tnotice: fence device {} has the deprecated parameter action, and runs "
          "'{}' for a reboot. Use pcmk_reboot_action and pcmk_off_action instead",
          resource.base, reboot.empty() ? "reboot" : reboot));
    }
  }
}

/// Counts the primitives that no constraint limits, and all instances of an anonymous clone as one.
void check_probe_count(Verdict& verdict, const model::ClusterState& state) {
  constexpr std::size_t kManyProbes = 100'000;
  const auto count_nodes = [&](auto predicate) {
    return static_cast<std::size_t>(std::ranges::count_if(state.nodes, predicate));
  };
  const std::size_t members =
      count_nodes([](const auto& node) { return node.type == model::NodeType::member; });
  const std::size_t nodes =
      count_nodes([](const auto& node) { return node.rsc_discovery && !node.of_bundle; });
  std::vector<bool> is_limited(state.resources.size());
  for (const model::LocationConstraint& location : state.locations) {
    if (location.resource >= 0 &&
        (location.discovery == "exclusive" || location.discovery == "never")) {
      is_limited[scheduler::at(state.top_of(location.resource))] = true;
    }
  }
  std::size_t probes = 0;
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resource(index);
    if (resource.variant == model::Variant::primitive &&
        !is_limited[scheduler::at(state.top_of(index))] &&
        (resource.unique || resource.id == resource.base || resource.id.ends_with(":0"))) {
      probes += resource.is_remote || resource.agent.standard == "stonith" ? members : nodes;
    }
  }
  if (probes > kManyProbes && state.options.startup_probes) {
    add_advice(verdict, "unpack_constraints",
               formatted("the cluster runs {} probes and keeps their results in the CIB, because "
                         "it probes resources on all nodes. Limit the probes with "
                         "resource-discovery=exclusive in location constraints",
                         probes));
  }
}

}  // namespace

void add_warning(Verdict& verdict, const char* topic, const std::string& text) {
  add(verdict, topic, "warning", text);
}

void add_advice(Verdict& verdict, const char* topic, const std::string& text) {
  const bool had_warnings = verdict.warnings;
  add_warning(verdict, topic, text);
  verdict.warnings = had_warnings;
}

void add_hazard(Verdict& verdict, const std::string& text) {
  verdict.lines.push_back("(hazard) \tnotice: " + text);
}

Verdict verify_cib(const cib::Document& cib, const std::string& source, LocalTime now,
                   const std::vector<model::Member>& hosts) {
  return verify_state(cib, source, scheduler::read_cluster_state(cib.root(), now), hosts);
}

Verdict verify_state(const cib::Document& cib, const std::string& source,
                     const Result<model::ClusterState>& state,
                     const std::vector<model::Member>& hosts) {
  Verdict verdict;
  for (const cib::Complaint& complaint : cib::validate(cib)) {
    const bool error = complaint.severity == cib::Complaint::Severity::error;
    const std::string place =
        complaint.line > 0 ? formatted("{}:{}: ", source, complaint.line) : std::string();
    add(verdict, "validate", error ? "error" : "warning", place + complaint.message);
  }
  for (const std::string& sentence : cib::node_conflicts(cib, hosts)) {
    add(verdict, "unpack_nodes", "error", sentence);
  }
  if (!state) {
    add(verdict, "unpack_config", "error", state.error().context);
    return verdict;
  }
  if (state->options.lacks_fencing()) {
    for (const char* line : kNoFencing) {
      add(verdict, "unpack_resources", "error", line);
    }
  }
  for (const std::string& fault : forecast::fencing_faults(cib, *state)) {
    add_warning(verdict, "fencing", fault);
  }
  note_fence_actions(verdict, *state);
  check_probe_count(verdict, *state);
  for (const std::string& problem : state->problems) {
    add(verdict, "unpack_constraints", "error", problem);
  }
  for (const scheduler::Contradiction& each : scheduler::find_contradictions(*state)) {
    add(verdict, "unpack_constraints", "error", each.text() + "; " + each.remedy);
  }
  for (const std::string& sentence : cib_edit::shared_addresses(*state)) {
    add(verdict, "unpack_resources", "warning", sentence);
  }
  for (const std::string& hazard : cib_edit::hazards(cib)) {
    add_hazard(verdict, hazard);
  }
  return verdict;
}

}  // namespace mainstay::report
