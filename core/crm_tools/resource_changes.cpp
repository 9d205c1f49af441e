// SPDX-License-Identifier: Apache-2.0
// crm_resource: what is done with resources. Most is what mainstay's own commands do.
#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include <pugixml.hpp>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib_edit/bans.h"
#include "core/cib_edit/cib_index.h"
#include "core/client/invocation.h"
#include "core/commands/commands.h"
#include "core/crm_tools/crm_resource.h"
#include "core/crm_tools/resource_text.h"
#include "core/model/operation_codes.h"
#include "core/report/status/crm_codes.h"
#include "core/report/status/status_text.h"

namespace mainstay::cli::crm {
namespace {

constexpr Duration kMaxWait = std::chrono::hours(1);
constexpr const char* kExample = "example";

/// From the configuration, whatever runs: constraints on it must be gone.
int delete_resource(Run& run, const ResourceRequest& request) {
  if (request.element.empty()) {
    return run.print_error(kNoSuch, "You need to specify a resource type with -t");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return run.perform(*snapshot, [&request](const Snapshot& at) {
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
  if (request.resource.contains(':')) {
    return run.print_error(
        kInvalidParameter,
        "cannot move the clone instance '" + request.resource + "'. Specify the clone instead");
  }
  return run.serve({"resource", "ban"}, placement(request));
}

/// To a node, or away from where it is.
int move(Run& run, const ResourceRequest& request) {
  if (request.node.empty() || request.resource.contains(':')) {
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

Result<CibChange> clear_all_expired(const Snapshot& at, const std::string& node) {
  CibChange all;
  std::set<std::string> resources;
  for (const pugi::xml_node each :
       cib_edit::section(at.cib, "constraints").children("rsc_location")) {
    resources.insert(each.attribute("rsc").value());
  }
  for (const std::string& resource : resources) {
    // A constraint may also name a tag, a template or no resource.
    if (const auto change = cib_edit::clear_bans(at.cib, resource, node, at.now)) {
      all.edits.insert(all.edits.end(), change->edits.begin(), change->edits.end());
      all.messages.insert(all.messages.end(), change->messages.begin(), change->messages.end());
    }
  }
  return all;
}

int clear(Run& run, const ResourceRequest& request) {
  if (!request.resource.empty()) {
    return run.serve({"resource", "clear"}, placement(request));
  }
  if (!request.expired) {
    return run.print_error(kUsage, "Must supply a resource id with -r");
  }
  const auto done =
      run.cib().change([&](const Snapshot& at) { return clear_all_expired(at, request.node); });
  if (!done) {
    return run.print_error(done.error());
  }
  for (const std::string& message : done->messages) {
    run.print(message + "\n");
  }
  return kOk;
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
      {{"-D,--delete", "Delete the resource from the configuration; requires --resource-type",
        delete_resource, false, true},
       {"--validate", "Validate the parameters with the agent's validate-all action", validate,
        true, false, true},
       {"-M,--move",
        "Create a constraint that moves the resource to --node, or off its current node", move,
        false, true},
       {"-B,--ban",
        "Create a constraint that bans the resource from --node, or from its current node", ban,
        false, true},
       {"-U,--clear", "Remove the constraints created by --move and --ban", clear},
       {"-F,--fail", "Report a failure of the resource on --node, so that the cluster recovers it",
        fail_resource, false, true},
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
