// SPDX-License-Identifier: Apache-2.0
// crm_resource: what is known of resources.
#include <algorithm>
#include <array>
#include <sstream>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/digest.h"
#include "core/cib/print.h"
#include "core/cib_edit/cib_index.h"
#include "core/crm_tools/crm_resource.h"
#include "core/crm_tools/resource_text.h"
#include "core/model/operation_codes.h"
#include "core/report/status/history_view.h"
#include "core/report/status/status_text.h"
#include "core/report/status/status_xml.h"

namespace mainstay::cli::crm {
namespace {

using Attributes = report::XmlLines::Attributes;
using model::ClusterState;

Error no_resource(const std::string& id) {
  return fail(Errc::not_found, "Resource '" + id + "' not found");
}

int list_resources(Run& run, const ResourceRequest& /*asked*/) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  if (run.as_xml()) {
    report::add_resources(run.xml(), known->state, false);
    return kOk;
  }
  report::StatusOptions options;
  options.show_nodes = false;
  run.print("Full List of Resources:\n");
  const auto lines = report::resource_lines(known->state, options);
  for (const std::string& line : lines) {
    run.print(formatted("  {}\n", line));
  }
  if (lines.empty()) {
    run.print("  * No resources\n");
  }
  return kOk;
}

int list_instances(Run& run, const ResourceRequest& /*asked*/) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  Strings names;
  for (const model::Resource& resource : known->state.resources) {
    if (resource.variant == model::Variant::primitive) {
      names.push_back(resource.id);
    }
  }
  run.output_list("resource names", "resource", names);
  return kOk;
}

/// The bits of Pacemaker's resource flags that its test suite reads.
int cts_flags(const model::Resource& resource) {
  return (resource.removed ? 0x1 : 0) | (resource.managed ? 0x2 : 0) |
         (resource.blocked ? 0x4 : 0) | (resource.unique ? 0x20 : 0);
}

std::string cts_line(const ClusterState& state, const model::Resource& resource) {
  const auto or_none = [](const std::string& word) { return word.empty() ? "NA" : word; };
  const char* kind = resource.variant == model::Variant::group    ? "group"
                     : resource.variant == model::Variant::clone  ? "clone"
                     : resource.variant == model::Variant::bundle ? "bundle"
                                                                  : "primitive";
  const auto places = whereabouts(state, primitives_in(state, resource.id));
  const model::AgentName& agent = resource.agent;
  return formatted(
      "Resource: {0} {1} {2} {3} {4} {5} {6} {7} {8:d} {9} {9:#018x}\n", kind, resource.id,
      resource.unique || resource.base.empty() ? resource.id : resource.base,
      resource.parent < 0 ? "NA" : state.resource(resource.parent).id, or_none(agent.provider),
      or_none(agent.standard), or_none(agent.type), places.empty() ? "NA" : places.front().node,
      agent.standard != "stonith", cts_flags(resource));
}

int list_for_cts(Run& run, const ResourceRequest& /*asked*/) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  for (const model::Resource& resource : known->state.resources) {
    run.print(cts_line(known->state, resource));
  }
  for (const pugi::xml_node each :
       cib_edit::section(known->snapshot.cib, "constraints").children("rsc_colocation")) {
    std::string line = "Constraint rsc_colocation";
    for (const char* name : {"id", "rsc", "with-rsc", "score", "rsc-role", "with-rsc-role"}) {
      line += formatted(" {}", each.attribute(name).as_string("NA"));
    }
    run.print(line + "\n");
  }
  return kOk;
}

int locate(Run& run, const ResourceRequest& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto primitives = primitives_in(known->state, request.resource);
  if (primitives.empty()) {
    return run.print_error(no_resource(request.resource));
  }
  const auto places = whereabouts(known->state, primitives);
  if (run.as_xml()) {
    run.xml().open("nodes", {{"resource", request.resource}});
    for (const Whereabouts& place : places) {
      run.xml().add_text("node", place.node,
                         place.promoted ? Attributes{{"state", "promoted"}} : Attributes{});
    }
    run.xml().close();
    return kOk;
  }
  for (const Whereabouts& place : places) {
    run.print(run.quiet ? place.node + "\n"
                        : formatted("resource {} is running on: {}{}\n", request.resource,
                                    place.node, place.promoted ? " Promoted" : ""));
  }
  if (places.empty() && !run.quiet) {
    print_to(stderr, "resource {} is NOT running\n", request.resource);
  }
  return kOk;
}

/// The resources and their nodes, without headings, or a note that none runs.
std::string state_text(const ClusterState& state, const std::string& id) {
  report::StatusOptions options;
  options.only.resources = {id};
  options.show_inactive = false;
  Strings lines = report::resource_lines(state, options);
  if (lines.empty()) {
    options.show_inactive = true;
    lines = report::resource_lines(state, options);
  }
  std::string text;
  for (const std::string& line : lines) {
    if (!line.ends_with(':')) {
      text += line.substr(line.find("* ") + 2) + "\n";
    }
  }
  return text;
}

int show_xml(Run& run, const ResourceRequest& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const std::string base = request.resource.substr(0, request.resource.find(':'));
  const pugi::xml_node found = cib_edit::find_resource(known->snapshot.cib, base);
  if (!found) {
    return run.print_error(no_resource(request.resource));
  }
  std::string xml;
  cib::print(xml, found, 0);
  if (run.as_xml()) {
    run.xml().open("resource_config");
    const auto& all = known->state.resources;
    for (std::size_t index = 0; index < all.size(); ++index) {
      if (all[index].id == request.resource) {
        report::add_resource(run.xml(), known->state, static_cast<int>(index));
      }
    }
    run.xml().add_text("xml", xml);
    run.xml().close();
  }
  run.print(state_text(known->state, request.resource) + "Resource XML:\n" + xml);
  return kOk;
}

int show_constraints_of(Run& run, const ResourceRequest& request, bool recursive) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const ClusterState& state = known->state;
  const auto found =
      std::find_if(state.resources.begin(), state.resources.end(), [&](const auto& each) {
        return each.id == request.resource || each.base == request.resource;
      });
  if (found == state.resources.end()) {
    return run.print_error(no_resource(request.resource));
  }
  const int named = static_cast<int>(found - state.resources.begin());
  const int resource = request.force ? named : outermost(state, named);
  if (run.as_xml()) {
    add_constraints(run.xml(), state, resource, recursive);
  }
  run.print(constraints_text(state, resource, recursive));
  return kOk;
}
int show_constraints(Run& run, const ResourceRequest& request) {
  return show_constraints_of(run, request, request.recursive);
}
int show_stack(Run& run, const ResourceRequest& request) {
  return show_constraints_of(run, request, true);
}

void print_operation(Run& run, const ClusterState& state, const model::NodeState& node,
                     const model::HistoryResource& history, const model::HistoryEntry& entry) {
  const int index = history.resource;
  if (!run.as_xml()) {
    run.print(formatted("{}: {}\n", report::primitive_text(state, index),
                        report::operation_text(entry, node.name)));
    return;
  }
  const model::AgentName& agent = state.resource(index).agent;
  Attributes attributes = {
      {"op", std::string(entry.key.empty() ? entry.id : entry.key)},
      {"node", node.name},
      {"call", std::to_string(entry.call_id)},
      {"rc", std::to_string(entry.rc)},
      {"status", model::status_code_text(entry.status)},
      {"rsc", std::string(history.id)},
      {"agent", formatted("{}:{}:{}", agent.standard, agent.provider, agent.type)}};
  if (entry.last_change > 0) {
    attributes.emplace_back("last-rc-change", report::clock_text(entry.last_change));
  }
  if (entry.exec_time >= 0) {
    attributes.emplace_back("exec-time", std::to_string(entry.exec_time));
  }
  run.xml().add("operation", attributes);
}

/// Also checks that the requested node exists.
Result<KnownState> state_for(const Run& run, const ResourceRequest& request) {
  auto known = run.state();
  if (known && !request.node.empty() && known->state.find_node(request.node) < 0) {
    return fail(Errc::not_found, "Node '" + request.node + "' not found");
  }
  return known;
}

int list_operations(Run& run, const ResourceRequest& request) {
  const auto known = state_for(run, request);
  if (!known) {
    return run.print_error(known.error());
  }
  const ClusterState& state = known->state;
  if (run.as_xml()) {
    run.xml().open("operations");
  }
  for (const model::NodeState& node : state.nodes) {
    for (const model::HistoryResource& history : node.history) {
      const bool is_wanted = (request.node.empty() || request.node == node.name) &&
                             (request.resource.empty() || request.resource == history.id);
      for (const model::HistoryEntry& entry : history.entries) {
        if (is_wanted) {
          print_operation(run, state, node, history, entry);
        }
      }
    }
  }
  if (run.as_xml()) {
    run.xml().close();
  }
  return kOk;
}

/// Whether a resource runs, optionally on a given node.
struct Query {
  int resource = -1;
  std::string node;
  bool runs = false;
};

void answer(Run& run, const ClusterState& state, const Query& query) {
  const std::string& id = state.resource(query.resource).id;
  const std::string where = query.node.empty() ? "" : " on host " + query.node;
  run.print(formatted("Resource {} is {}running{}\n", id, query.runs ? "" : "not ", where));
  for (const std::string& line : obstacles(state, query.resource)) {
    run.print(line + "\n");
  }
}

/// Of one resource, or of all: those of a node are the primitives that run there.
std::vector<Query> queries(const ClusterState& state, const ResourceRequest& request) {
  std::vector<Query> all;
  const int node = request.node.empty() ? -1 : state.find_node(request.node);
  if (node >= 0 && request.resource.empty()) {
    for (const int index : state.nodes[static_cast<std::size_t>(node)].running) {
      all.push_back({index, request.node, true});
    }
    return all;
  }
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resource(index);
    const bool is_named = resource.id == request.resource || resource.base == request.resource;
    if (request.resource.empty() ? resource.parent >= 0 : !is_named) {
      continue;
    }
    const auto places = whereabouts(state, primitives_in(state, resource.id));
    const bool runs = std::any_of(places.begin(), places.end(), [&](const auto& place) {
      return request.node.empty() || place.node == request.node;
    });
    all.push_back({index, request.node, runs});
    if (!request.resource.empty()) {
      break;
    }
  }
  return all;
}

int explain(Run& run, const ResourceRequest& request) {
  const auto known = state_for(run, request);
  if (!known) {
    return run.print_error(known.error());
  }
  const ClusterState& state = known->state;
  const auto all = queries(state, request);
  if (all.empty() && !request.resource.empty()) {
    return run.print_error(no_resource(request.resource));
  }
  if (!run.as_xml()) {
    for (const Query& each : all) {
      answer(run, state, each);
    }
    return kOk;
  }
  report::XmlLines& xml = run.xml();
  if (!request.resource.empty()) {
    const Query& one = all.front();
    xml.open("reason", request.node.empty() ? Attributes{{"running", report::yes_no(one.runs)}}
                       : one.runs           ? Attributes{{"running_on", request.node}}
                                            : Attributes{});
    add_check(xml, state, one.resource);
    xml.close();
    return kOk;
  }
  xml.open("reason");
  xml.open("resources");
  for (const Query& each : all) {
    Attributes attributes = {{"id", state.resource(each.resource).id},
                             {"running", report::yes_no(each.runs)}};
    if (!each.node.empty()) {
      attributes.emplace_back("host", each.node);
    }
    xml.open("resource", attributes);
    add_check(xml, state, each.resource);
    xml.close();
  }
  xml.close();
  xml.close();
  return kOk;
}

void print_digest(Run& run, const char* type, const char* text, const model::Values& parameters) {
  const std::string digest = cib::parameters_digest(parameters, Duration{0}, Duration{0});
  run.print(formatted("{} ({} parameters)\n", digest, text));
  if (run.as_xml()) {
    run.xml().open("digest", {{"type", type}, {"hash", digest}});
    Attributes attributes;
    for (const auto& [name, value] : parameters) {
      attributes.emplace_back(name, value);
    }
    run.xml().add("parameters", attributes);
    run.xml().close();
  }
}

/// Names of parameters that the history of the resource there keeps secret.
Strings secret_names(const model::NodeState& node, const std::string& id) {
  for (const model::HistoryResource& history : node.history) {
    for (const model::HistoryEntry& entry : history.entries) {
      if (history.id == id && !entry.secure_parameters.empty()) {
        std::istringstream names{std::string(entry.secure_parameters)};
        return {std::istream_iterator<std::string>(names), {}};
      }
    }
  }
  return {};
}

/// The cluster detects changed parameters by these digests.
int print_digests(Run& run, const ResourceRequest& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const ClusterState& state = known->state;
  const int node = state.find_node(request.node);
  const auto primitives = primitives_in(state, request.resource);
  if (node < 0 || primitives.size() != 1) {
    return run.print_error(
        fail(Errc::invalid_input, "--digests requires a primitive resource and a valid --node"));
  }
  const model::Resource& resource = state.resource(primitives.front());
  model::Values parameters = resource.parameters.on(node);
  for (const std::string& word : request.args) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos) {
      return run.print_error(
          fail(Errc::invalid_input, "'" + word + "' is not in the form NAME=VALUE"));
    }
    parameters[word.substr(0, equals)] = word.substr(equals + 1);
  }
  model::Values open = parameters;
  for (const std::string& name :
       secret_names(state.nodes[static_cast<std::size_t>(node)], resource.id)) {
    open.erase(name);
  }
  if (run.as_xml()) {
    run.xml().open("digests", {{"resource", resource.id},
                               {"node", request.node},
                               {"task", "start"},
                               {"interval", "0ms"}});
  }
  print_digest(run, "all", "all", parameters);
  print_digest(run, "nonprivate", "non-private", open);
  if (run.as_xml()) {
    run.xml().close();
  }
  return kOk;
}

}  // namespace

std::span<const ResourceAction> query_actions() {
  static constexpr auto kActions = std::to_array<ResourceAction>(
      {{"-L,--list", "List all resources with their status", list_resources},
       {"-l,--list-raw", "List the IDs of all resource instances", list_instances},
       {"-c,--list-cts", "List the resources and colocations in a form for test scripts",
        list_for_cts},
       {"-O,-o,--list-operations,--list-all-operations",
        "List completed and pending operations, optionally only for --resource or --node",
        list_operations},
       {"-W,--locate", "Show the nodes on which the resource is running", locate, false, true},
       {"-q,-w,--query-xml,--query-xml-raw", "Show the XML configuration of the resource", show_xml,
        false, true},
       {"-a,--constraints", "Show the location and colocation constraints of the resource",
        show_constraints, false, true},
       {"-A,--stack", "Like --constraints, including those of colocated resources", show_stack,
        false, true},
       {"-Y,--why", "Show whether resources are running, and any settings that prevent it",
        explain},
       {"--digests",
        "Show the parameter digests that the cluster uses to detect configuration changes",
        print_digests, false, true}});
  return kActions;
}

}  // namespace mainstay::cli::crm
