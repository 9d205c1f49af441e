// SPDX-License-Identifier: Apache-2.0
// crm_resource: what is done with resources. Most is what mainstay's own commands do.
#include <algorithm>
#include <array>
#include <optional>

#include <pugixml.hpp>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cli/agents/agent_verdict.h"
#include "core/cli/commands/commands.h"
#include "core/cli/context/invocation.h"
#include "core/cli/crm/crm_resource.h"
#include "core/cli/crm/resource_text.h"
#include "core/model/operation_codes.h"
#include "core/report/status/crm_codes.h"
#include "core/report/status/status_text.h"

namespace mainstay::cli::crm {
namespace {

using Section = cib_edit::AttributePlace::Section;

constexpr Duration kLongestWait = std::chrono::hours(1);
constexpr const char* kExample = "example";

cib_edit::AttributePlace place_of(const ResourceRequest& asked) {
  return {
      asked.utilization ? Section::capacity : (asked.meta ? Section::meta : Section::parameters),
      asked.resource, ""};
}

/// Of a meta attribute what counts: its own value, its group's, or the default.
std::optional<std::string> value_that_counts(const KnownState& known,
                                             const ResourceRequest& asked) {
  if (!asked.meta) {
    const auto found = cib_edit::attributes_at(known.snapshot.cib, place_of(asked), asked.subject);
    return found.empty() ? std::nullopt : std::optional(found.front().second);
  }
  for (const model::Resource& resource : known.state.resources) {
    if (resource.id == asked.resource || resource.base == asked.resource) {
      const auto found = resource.meta.find(asked.subject);
      return found == resource.meta.end() ? std::nullopt : std::optional(found->second);
    }
  }
  return std::nullopt;
}

int get_parameter(Run& run, const ResourceRequest& asked) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto value = value_that_counts(*known, asked);
  if (!value) {
    return run.print_error(fail(Errc::not_found, "Attribute '" + asked.subject +
                                                     "' not found for '" + asked.resource + "'"));
  }
  if (run.as_xml()) {
    run.xml().open("list", {{"name", "attributes"}, {"count", "1"}});
    run.xml().add_text("item", *value, {{"name", asked.subject}});
    run.xml().close();
  }
  run.print(*value + "\n");
  return kOk;
}

/// Meta attributes of what a clone consists of are the clone's, unless it has them itself.
cib_edit::AttributePlace place_to_change(Run& run, const ResourceRequest& asked,
                                         const cib::Document& cib) {
  cib_edit::AttributePlace place = place_of(asked);
  place.set_id = asked.set_id;
  place.pair_id = asked.pair_id;
  const pugi::xml_node clone = cib_edit::find_resource(cib, asked.resource).parent();
  if (place.section != Section::meta || asked.force || std::string_view(clone.name()) != "clone" ||
      !cib_edit::attributes_at(cib, place, asked.subject).empty()) {
    return place;
  }
  place.owner = cib_edit::id_of(clone);
  run.print(formatted("Performing update of '{}' on '{}', the parent of '{}'\n", asked.subject,
                      place.owner, asked.resource));
  return place;
}

int set_parameter(Run& run, const ResourceRequest& asked) {
  if (asked.value.empty()) {
    return run.print_error(kUsage, "You need to supply a value with the -v option");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  const cib_edit::AttributePlace place = place_to_change(run, asked, snapshot->cib);
  cib::Document changed;
  bool is_told = false;
  const int code = run.carry_out(*snapshot, [&](const Snapshot& at) {
    auto change = cib_edit::set_attributes(at.cib, place, {{asked.subject, asked.value}});
    changed = at.cib;
    is_told = change && changed.apply(change->edits, {}, at.now.utc);
    return change;
  });
  const auto stored = cib_edit::stored_attributes(changed, place, asked.subject);
  if (code == kOk && is_told && !stored.empty()) {
    const bool is_new = cib_edit::attributes_at(snapshot->cib, place, asked.subject).empty();
    run.print(formatted("Set '{}' option: id={}{} name={} value={}\n", place.owner,
                        stored.front().id, is_new ? " set=" + stored.front().set_id : "",
                        asked.subject, asked.value));
  }
  return code;
}

int delete_parameter(Run& run, const ResourceRequest& asked) {
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  cib_edit::AttributePlace place = place_of(asked);
  place.set_id = asked.set_id;
  const auto stored = cib_edit::stored_attributes(snapshot->cib, place, asked.subject);
  const int code = run.carry_out(*snapshot, [&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, place, {{asked.subject, ""}});
  });
  if (code == kOk && !stored.empty()) {
    run.print(formatted("Deleted '{}' option: id={} name={}\n", place.owner, stored.front().id,
                        asked.subject));
  }
  return code;
}

/// From the configuration, whatever runs: constraints on it must be gone.
int delete_resource(Run& run, const ResourceRequest& asked) {
  if (asked.element.empty()) {
    return run.print_error(kNoSuch, "You need to specify a resource type with -t");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return run.carry_out(*snapshot, [&asked](const Snapshot& at) {
    const pugi::xml_node resource = cib_edit::find_resource(at.cib, asked.resource);
    CibChange change;
    if (resource && asked.element == resource.name()) {
      cib_edit::remove_element(change.edits, resource);
    }
    return change;
  });
}

/// As mainstay's own command is called that moves resources by constraints.
CommandArgs placement(const ResourceRequest& asked) {
  CommandArgs said;
  said.words = {asked.resource};
  said.force = asked.force;
  if (!asked.node.empty()) {
    said.words.push_back(asked.node);
  }
  if (!asked.lifetime.empty()) {
    said.words.push_back("lifetime=" + asked.lifetime);
  }
  if (asked.promoted) {
    said.switches["promoted"] = "true";
  }
  if (asked.expired) {
    said.switches["expired"] = "true";
  }
  return said;
}

int ban(Run& run, const ResourceRequest& asked) {
  return run.serve({"resource", "ban"}, placement(asked));
}

/// To a node, or away from where it is.
int move(Run& run, const ResourceRequest& asked) {
  if (asked.node.empty()) {
    return ban(run, asked);
  }
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto places = whereabouts(known->state, primitives_in(known->state, asked.resource));
  const bool is_there = places.size() == 1 && places.front().node == asked.node &&
                        places.front().promoted == asked.promoted;
  if (is_there && !asked.force) {
    return run.print_error(kExists, asked.resource + " is already active on " + asked.node);
  }
  return run.serve({"resource", "move-with-constraint"}, placement(asked));
}
int clear(Run& run, const ResourceRequest& asked) {
  return run.serve({"resource", "clear"}, placement(asked));
}

CommandArgs history_of(const ResourceRequest& asked) {
  CommandArgs said;
  if (asked.force) {
    said.switches["strict"] = "true";
  }
  if (!asked.resource.empty()) {
    said.words.push_back(asked.resource);
  }
  if (!asked.node.empty()) {
    said.words.push_back("node=" + asked.node);
  }
  if (!asked.operation.empty()) {
    said.words.push_back("operation=" + asked.operation);
  }
  if (!asked.interval.empty()) {
    said.words.push_back("interval=" + asked.interval);
  }
  return said;
}
int cleanup(Run& run, const ResourceRequest& asked) {
  return run.serve({"resource", "cleanup"}, history_of(asked));
}
int refresh(Run& run, const ResourceRequest& asked) {
  return run.serve({"resource", "refresh"}, history_of(asked));
}

int wait(Run& run, const ResourceRequest& asked) {
  const auto limit =
      asked.timeout.empty() ? std::optional(kLongestWait) : cib::parse_duration(asked.timeout);
  if (!limit || *limit <= Duration(0)) {
    return run.print_error(fail(Errc::invalid_input, "--timeout: no length of time"));
  }
  const auto idle = run.cluster().await_idle(*limit);
  return idle ? kOk : run.print_error(idle.error());
}

/// By the body of mainstay's own command, on this host or with a wait for the cluster.
int serve_by_body(Run& run, const ResourceRequest& asked, const char* command,
                  const std::string& node = {}) {
  Invocation invocation;
  invocation.socket = run.socket;
  invocation.words = node.empty() ? Words{asked.resource} : Words{asked.resource, node};
  invocation.force = asked.force;
  invocation.wait = asked.timeout;
  return run_command({"resource", command}, invocation);
}
int restart(Run& run, const ResourceRequest& asked) {
  return serve_by_body(run, asked, "restart", asked.node);
}
int force_start(Run& run, const ResourceRequest& asked) {
  return serve_by_body(run, asked, "resource debug-start");
}
int force_stop(Run& run, const ResourceRequest& asked) {
  return serve_by_body(run, asked, "resource debug-stop");
}
int force_check(Run& run, const ResourceRequest& asked) {
  return serve_by_body(run, asked, "resource debug-monitor");
}
int force_promote(Run& run, const ResourceRequest& asked) {
  return serve_by_body(run, asked, "resource debug-promote");
}
int force_demote(Run& run, const ResourceRequest& asked) {
  return serve_by_body(run, asked, "resource debug-demote");
}

/// A configuration with nothing but a resource of that agent.
Result<cib::Document> cib_with(const ResourceRequest& asked) {
  pugi::xml_document scratch;
  pugi::xml_node resource = scratch.append_child("primitive");
  resource.append_attribute("id") = kExample;
  resource.append_attribute("class") = asked.agent.standard.c_str();
  if (!asked.agent.provider.empty()) {
    resource.append_attribute("provider") = asked.agent.provider.c_str();
  }
  resource.append_attribute("type") = asked.agent.type.c_str();
  cib_edit::append_nvpairs(resource, "instance_attributes", "example-parameters", asked.parameters);
  cib::Document cib;
  cib::Change change;
  cib_edit::append_to_section(change, cib, "resources", resource);
  const Status applied = cib.apply(change, {}, wall_now());
  return applied ? Result<cib::Document>(std::move(cib)) : applied.error();
}

void tell_verdict(Run& run, const model::AgentName& agent, const std::string& resource,
                  const conformance::Answer& answer) {
  const char* meaning = model::exit_code_text(answer.exit_code);
  const std::string why = answer.reason.empty() ? "" : ": " + answer.reason;
  run.print(formatted("Operation validate {}({}) returned {} ({}{})\n",
                      resource.empty() ? "" : "for " + resource + " ", agent.text(),
                      answer.exit_code, meaning, why));
  if (!run.as_xml()) {
    return;
  }
  report::XmlLines& xml = run.xml();
  report::XmlLines::Attributes attributes = {{"action", "validate"}};
  if (!resource.empty()) {
    attributes.emplace_back("rsc", resource);
  }
  attributes.emplace_back("class", agent.standard);
  attributes.emplace_back("type", agent.type);
  if (!agent.provider.empty()) {
    attributes.emplace_back("provider", agent.provider);
  }
  xml.open("resource-agent-action", attributes);
  xml.add("overrides");
  attributes = {{"code", std::to_string(answer.exit_code)},
                {"message", meaning},
                {"execution_code", "0"},
                {"execution_message", "complete"}};
  if (!answer.reason.empty()) {
    attributes.emplace_back("reason", answer.reason);
  }
  xml.add("agent-status", attributes);
  if (!answer.reason.empty()) {  // where pcs looks for it
    xml.open("command", {{"code", std::to_string(answer.exit_code)}});
    xml.add_text("output", "ocf-exit-reason:" + answer.reason + "\n", {{"source", "stderr"}});
    xml.close();
  }
  xml.close();
}

/// Of a resource, or of an agent with parameters.
int validate(Run& run, const ResourceRequest& asked) {
  if (asked.resource.empty() && (asked.agent.standard.empty() || asked.agent.type.empty())) {
    return run.print_error(kUsage, "Must supply a resource id with -r");
  }
  const auto known =
      asked.resource.empty() ? Result<Snapshot>(Snapshot{.cib = {}}) : run.cib().load();
  auto cib = !known                   ? Result<cib::Document>(known.error())
             : asked.resource.empty() ? cib_with(asked)
                                      : Result<cib::Document>(known->cib);
  if (!cib) {
    return run.print_error(cib.error());
  }
  const std::string id = asked.resource.empty() ? kExample : asked.resource;
  const pugi::xml_node resource = cib_edit::find_resource(*cib, id);
  const model::AgentName agent{resource.attribute("class").value(),
                               resource.attribute("provider").value(),
                               resource.attribute("type").value()};
  Invocation invocation;
  invocation.socket = run.socket;
  const auto answer = act_here(invocation, *cib, id, "validate-all");
  if (!answer) {
    return run.print_error(answer.error());
  }
  if (answer->timed_out || !answer->fault.empty()) {
    return run.print_error(kError, answer->timed_out ? "The agent did not answer" : answer->fault);
  }
  tell_verdict(run, agent, asked.resource, *answer);
  return answer->exit_code == 0
             ? kOk
             : run.print_error(answer->exit_code, formatted("Error performing operation: {}",
                                                            report::exit_text(answer->exit_code)));
}

}  // namespace

std::span<const ResourceAction> change_actions() {
  constexpr const char* kPastTheCluster = "Run that action on this host, past the cluster";
  static constexpr auto kActions = std::to_array<ResourceAction>(
      {{"-g,--get-parameter", "Show a parameter", get_parameter, true, true},
       {"-p,--set-parameter", "Set a parameter to --parameter-value", set_parameter, true, true},
       {"-d,--delete-parameter", "Delete a parameter", delete_parameter, true, true},
       {"-D,--delete", "Delete it from the configuration; needs --resource-type", delete_resource,
        false, true},
       {"--validate", "Ask the agent what it thinks of the parameters", validate, true, false,
        true},
       {"-M,--move", "Move it to --node or away, by a constraint", move, false, true},
       {"-B,--ban", "Keep it off --node, or from where it runs", ban, false, true},
       {"-U,--clear", "Remove what --move and --ban have left", clear, false, true},
       {"-C,--cleanup", "Forget failures; of --resource, on --node", cleanup},
       {"-R,--refresh", "Forget the history and look again", refresh},
       {"--wait", "Wait until nothing is left to be done", wait},
       {"--restart", "Stop it and start it again", restart, false, true},
       {"--force-start", kPastTheCluster, force_start, false, true},
       {"--force-stop", kPastTheCluster, force_stop, false, true},
       {"--force-check", kPastTheCluster, force_check, true, true, true},
       {"--force-promote", kPastTheCluster, force_promote, false, true},
       {"--force-demote", kPastTheCluster, force_demote, false, true}});
  return kActions;
}

}  // namespace mainstay::cli::crm
