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

constexpr Duration kMaxWait = std::chrono::hours(1);
constexpr const char* kExample = "example";

cib_edit::AttributePlace place_of(const ResourceRequest& request) {
  return {request.utilization ? Section::capacity
                              : (request.meta ? Section::meta : Section::parameters),
          request.resource, ""};
}

/// Of a meta attribute what counts: its own value, its group's, or the default.
std::optional<std::string> value_that_counts(const KnownState& known,
                                             const ResourceRequest& request) {
  if (!request.meta) {
    const auto found =
        cib_edit::attributes_at(known.snapshot.cib, place_of(request), request.subject);
    return found.empty() ? std::nullopt : std::optional(found.front().second);
  }
  for (const model::Resource& resource : known.state.resources) {
    if (resource.id == request.resource || resource.base == request.resource) {
      const auto found = resource.meta.find(request.subject);
      return found == resource.meta.end() ? std::nullopt : std::optional(found->second);
    }
  }
  return std::nullopt;
}

int get_parameter(Run& run, const ResourceRequest& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto value = value_that_counts(*known, request);
  if (!value) {
    return run.print_error(fail(Errc::not_found, "Attribute '" + request.subject +
                                                     "' not found for '" + request.resource + "'"));
  }
  if (run.as_xml()) {
    run.xml().open("list", {{"name", "attributes"}, {"count", "1"}});
    run.xml().add_text("item", *value, {{"name", request.subject}});
    run.xml().close();
  }
  run.print(*value + "\n");
  return kOk;
}

/// Meta attributes of what a clone consists of are the clone's, unless it has them itself.
cib_edit::AttributePlace place_to_change(Run& run, const ResourceRequest& request,
                                         const cib::Document& cib) {
  cib_edit::AttributePlace place = place_of(request);
  place.set_id = request.set_id;
  place.pair_id = request.pair_id;
  const pugi::xml_node clone = cib_edit::find_resource(cib, request.resource).parent();
  if (place.section != Section::meta || request.force ||
      std::string_view(clone.name()) != "clone" ||
      !cib_edit::attributes_at(cib, place, request.subject).empty()) {
    return place;
  }
  place.owner = cib_edit::id_of(clone);
  run.print(formatted("Performing update of '{}' on '{}', the parent of '{}'\n", request.subject,
                      place.owner, request.resource));
  return place;
}

int set_parameter(Run& run, const ResourceRequest& request) {
  if (request.value.empty()) {
    return run.print_error(kUsage, "You need to supply a value with the -v option");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  const cib_edit::AttributePlace place = place_to_change(run, request, snapshot->cib);
  cib::Document changed;
  bool is_told = false;
  const int code = run.carry_out(*snapshot, [&](const Snapshot& at) {
    auto change = cib_edit::set_attributes(at.cib, place, {{request.subject, request.value}});
    changed = at.cib;
    is_told = change && changed.apply(change->edits, {}, at.now.utc);
    return change;
  });
  const auto stored = cib_edit::stored_attributes(changed, place, request.subject);
  if (code == kOk && is_told && !stored.empty()) {
    const bool is_new = cib_edit::attributes_at(snapshot->cib, place, request.subject).empty();
    run.print(formatted("Set '{}' option: id={}{} name={} value={}\n", place.owner,
                        stored.front().id, is_new ? " set=" + stored.front().set_id : "",
                        request.subject, request.value));
  }
  return code;
}

int delete_parameter(Run& run, const ResourceRequest& request) {
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  cib_edit::AttributePlace place = place_of(request);
  place.set_id = request.set_id;
  const auto stored = cib_edit::stored_attributes(snapshot->cib, place, request.subject);
  const int code = run.carry_out(*snapshot, [&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, place, {{request.subject, ""}});
  });
  if (code == kOk && !stored.empty()) {
    run.print(formatted("Deleted '{}' option: id={} name={}\n", place.owner, stored.front().id,
                        request.subject));
  }
  return code;
}

/// From the configuration, whatever runs: constraints on it must be gone.
int delete_resource(Run& run, const ResourceRequest& request) {
  if (request.element.empty()) {
    return run.print_error(kNoSuch, "You need to specify a resource type with -t");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return run.carry_out(*snapshot, [&request](const Snapshot& at) {
    const pugi::xml_node resource = cib_edit::find_resource(at.cib, request.resource);
    CibChange change;
    if (resource && request.element == resource.name()) {
      cib_edit::remove_element(change.edits, resource);
    }
    return change;
  });
}

/// As mainstay's own command is called that moves resources by constraints.
CommandArgs placement(const ResourceRequest& request) {
  CommandArgs output;
  output.args = {request.resource};
  output.force = request.force;
  if (!request.node.empty()) {
    output.args.push_back(request.node);
  }
  if (!request.lifetime.empty()) {
    output.args.push_back("lifetime=" + request.lifetime);
  }
  if (request.promoted) {
    output.options["promoted"] = "true";
  }
  if (request.expired) {
    output.options["expired"] = "true";
  }
  return output;
}

int ban(Run& run, const ResourceRequest& request) {
  return run.serve({"resource", "ban"}, placement(request));
}

/// To a node, or away from where it is.
int move(Run& run, const ResourceRequest& request) {
  if (request.node.empty()) {
    return ban(run, request);
  }
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto places = whereabouts(known->state, primitives_in(known->state, request.resource));
  const bool is_there = places.size() == 1 && places.front().node == request.node &&
                        places.front().promoted == request.promoted;
  if (is_there && !request.force) {
    return run.print_error(kExists, request.resource + " is already active on " + request.node);
  }
  return run.serve({"resource", "move-with-constraint"}, placement(request));
}
int clear(Run& run, const ResourceRequest& request) {
  return run.serve({"resource", "clear"}, placement(request));
}

CommandArgs history_of(const ResourceRequest& request) {
  CommandArgs output;
  if (request.force) {
    output.options["strict"] = "true";
  }
  if (!request.resource.empty()) {
    output.args.push_back(request.resource);
  }
  if (!request.node.empty()) {
    output.args.push_back("node=" + request.node);
  }
  if (!request.operation.empty()) {
    output.args.push_back("operation=" + request.operation);
  }
  if (!request.interval.empty()) {
    output.args.push_back("interval=" + request.interval);
  }
  return output;
}
int cleanup(Run& run, const ResourceRequest& request) {
  return run.serve({"resource", "cleanup"}, history_of(request));
}
int refresh(Run& run, const ResourceRequest& request) {
  return run.serve({"resource", "refresh"}, history_of(request));
}

int wait(Run& run, const ResourceRequest& request) {
  const auto limit =
      request.timeout.empty() ? std::optional(kMaxWait) : cib::parse_duration(request.timeout);
  if (!limit || *limit <= Duration(0)) {
    return run.print_error(
        fail(Errc::invalid_input, "--timeout must be a positive duration, such as 60s"));
  }
  const auto idle = run.cluster().await_idle(limit);
  return idle ? kOk : run.print_error(idle.error());
}

/// By the body of mainstay's own command, on this host or with a wait for the cluster.
int serve_by_body(Run& run, const ResourceRequest& request, const char* command,
                  const std::string& node = {}) {
  Invocation invocation;
  invocation.socket = run.socket;
  invocation.args = node.empty() ? Strings{request.resource} : Strings{request.resource, node};
  invocation.force = request.force;
  invocation.wait = request.timeout;
  if (run.verbose()) {
    invocation.options["full"] = "true";
  }
  return run_command({"resource", command}, invocation);
}
int restart(Run& run, const ResourceRequest& request) {
  return serve_by_body(run, request, "restart", request.node);
}
int force_start(Run& run, const ResourceRequest& request) {
  return serve_by_body(run, request, "debug-start");
}
int force_stop(Run& run, const ResourceRequest& request) {
  return serve_by_body(run, request, "debug-stop");
}
int force_check(Run& run, const ResourceRequest& request) {
  return serve_by_body(run, request, "debug-monitor");
}
int force_promote(Run& run, const ResourceRequest& request) {
  return serve_by_body(run, request, "debug-promote");
}
int force_demote(Run& run, const ResourceRequest& request) {
  return serve_by_body(run, request, "debug-demote");
}

/// A configuration with nothing but a resource of that agent.
Result<cib::Document> cib_with(const ResourceRequest& request) {
  pugi::xml_document scratch;
  pugi::xml_node resource = scratch.append_child("primitive");
  resource.append_attribute("id") = kExample;
  resource.append_attribute("class") = request.agent.standard.c_str();
  if (!request.agent.provider.empty()) {
    resource.append_attribute("provider") = request.agent.provider.c_str();
  }
  resource.append_attribute("type") = request.agent.type.c_str();
  cib_edit::append_nvpairs(resource, "instance_attributes", "example-parameters",
                           request.parameters);
  cib::Document cib;
  cib::Change change;
  cib_edit::append_to_section(change, cib, "resources", resource);
  const Status applied = cib.apply(change, {}, wall_now());
  return applied ? Result<cib::Document>(std::move(cib)) : applied.error();
}

void print_check_result(Run& run, const model::AgentName& agent, const std::string& resource,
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
int validate(Run& run, const ResourceRequest& request) {
  if (request.resource.empty() && (request.agent.standard.empty() || request.agent.type.empty())) {
    return run.print_error(kUsage, "Must supply a resource id with -r");
  }
  const auto known =
      request.resource.empty() ? Result<Snapshot>(Snapshot{.cib = {}}) : run.cib().load();
  auto cib = !known                     ? Result<cib::Document>(known.error())
             : request.resource.empty() ? cib_with(request)
                                        : Result<cib::Document>(known->cib);
  if (!cib) {
    return run.print_error(cib.error());
  }
  const std::string id = request.resource.empty() ? kExample : request.resource;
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
    return run.print_error(kError, answer->timed_out ? "The agent timed out" : answer->fault);
  }
  print_check_result(run, agent, request.resource, *answer);
  return answer->exit_code == 0
             ? kOk
             : run.print_error(answer->exit_code, formatted("Error performing operation: {}",
                                                            report::exit_text(answer->exit_code)));
}

}  // namespace

std::span<const ResourceAction> change_actions() {
  constexpr const char* kPastTheCluster =
      "Run this action directly on the local node, bypassing the cluster";
  static constexpr auto kActions = std::to_array<ResourceAction>(
      {{"-g,--get-parameter", "Show the value of this parameter", get_parameter, true, true},
       {"-p,--set-parameter", "Set this parameter to --parameter-value", set_parameter, true, true},
       {"-d,--delete-parameter", "Delete this parameter", delete_parameter, true, true},
       {"-D,--delete", "Delete the resource from the configuration; requires --resource-type",
        delete_resource, false, true},
       {"--validate", "Validate the parameters with the agent's validate-all action", validate,
        true, false, true},
       {"-M,--move",
        "Create a constraint that moves the resource to --node, or off its current node", move,
        false, true},
       {"-B,--ban",
        "Create a constraint that bans the resource from --node, or from its current node", ban,
        false, true},
       {"-U,--clear", "Remove the constraints created by --move and --ban", clear, false, true},
       {"-C,--cleanup", "Clear failures, optionally only for --resource or --node", cleanup},
       {"-R,--refresh", "Clear the operation history and probe the resources again", refresh},
       {"--wait", "Wait until the cluster has no pending actions", wait},
       {"--restart", "Restart the resource", restart, false, true},
       {"--force-start", kPastTheCluster, force_start, false, true},
       {"--force-stop", kPastTheCluster, force_stop, false, true},
       {"--force-check", kPastTheCluster, force_check, true, true, true},
       {"--force-promote", kPastTheCluster, force_promote, false, true},
       {"--force-demote", kPastTheCluster, force_demote, false, true}});
  return kActions;
}

}  // namespace mainstay::cli::crm
