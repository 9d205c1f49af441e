// SPDX-License-Identifier: Apache-2.0
// crm_attribute and crm_master: attributes of nodes, options of the cluster, scores for promotion.

#include <cstdlib>
#include <optional>
#include <string>

#include "core/base/format.h"
#include "core/cib_edit/attributes.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/attribute_target.h"
#include "core/crm_tools/name_pattern.h"
#include "core/crm_tools/option_lists.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

using Section = cib_edit::AttributePlace::Section;

struct AttributeOptions {
  std::string name;
  std::string pattern;
  std::optional<std::string> promotion;  ///< a resource; empty: the agent's own
  std::optional<std::string> value;
  std::optional<std::string> fallback;
  std::string type;
  std::string lifetime;
  std::string node;
  std::string set_id;
  std::string id;
  bool remove = false;
  bool query = false;
  bool utilization = false;
};

void add_options(Run& run, AttributeOptions& request) {
  const Grammar app = run.grammar();
  app.add_option("-n,--name,--attr-name", request.name, "Name of the attribute or option");
  app.add_option("-v,--update,--attr-value", request.value, "Set the attribute to this value");
  app.add_flag("-D,--delete,--delete-attr", request.remove, "Delete the attribute");
  app.add_flag("-G,--query,--get-value", request.query, "Show the attribute's value");
  app.add_flag("-q,-Q,--quiet", run.quiet, "Print only the value");
  app.add_option("-N,-U,--node,--uname,--node-uname", request.node,
                 "Node that the attribute belongs to");
  app.add_option("-l,--lifetime", request.lifetime,
                 "Lifetime of the node attribute: reboot or forever");
  app.add_option("-d,--default", request.fallback, "Value to show if the attribute is not set");
  app.add_option("-s,--set-name", request.set_id, "ID of the attribute set");
  app.add_option("-i,--id,--attr-id", request.id, "ID of the attribute (nvpair)");
}

/// The one of this agent's resource; empty: there is none.
std::string own_resource() {
  const char* resource = std::getenv("OCF_RESOURCE_INSTANCE");  // NOLINT(concurrency-mt-unsafe)
  return resource == nullptr ? "" : resource;
}

/// Nothing: there is no such section.
std::optional<Section> section_of(const AttributeOptions& request) {
  if (request.utilization) {
    return Section::utilization;
  }
  if (request.lifetime == "reboot" || request.type == "status") {
    return Section::status;
  }
  if (request.lifetime == "forever" || request.type == "nodes") {
    return Section::nodes;
  }
  if (!request.lifetime.empty()) {
    return std::nullopt;
  }
  if (request.type.empty()) {
    return request.promotion ? Section::status
                             : (request.node.empty() ? Section::crm_config : Section::nodes);
  }
  for (const Section section : {Section::crm_config, Section::rsc_defaults, Section::op_defaults}) {
    if (request.type == cib_edit::section_name(section)) {
      return section;
    }
  }
  return std::nullopt;
}

void tell(Run& run, const char* scope, const cib_edit::StoredAttribute& found, bool with_id) {
  if (run.as_xml()) {
    report::XmlLines::Attributes attributes = {
        {"scope", scope}, {"name", found.name}, {"value", found.value}};
    if (with_id) {
      attributes.emplace_back("id", found.id);
    }
    run.xml().add("attribute", attributes);
  } else if (run.quiet) {
    run.print(found.value + "\n");
  } else {
    run.print(formatted("scope={} {} name={} value={}\n", scope,
                        with_id ? "id=" + found.id : std::string(), found.name, found.value));
  }
}

/// Those that the options name: by an id, or by names like a pattern.
Result<std::vector<cib_edit::StoredAttribute>> find(const AttributeOptions& request,
                                                    const Snapshot& snapshot,
                                                    const cib_edit::AttributePlace& place) {
  auto found = cib_edit::stored_attributes(snapshot.cib, place, request.name);
  std::erase_if(found,
                [&](const auto& each) { return !request.id.empty() && each.id != request.id; });
  if (request.pattern.empty()) {
    return found;
  }
  const auto matches = name_pattern(request.pattern);
  if (!matches) {
    return matches.error();
  }
  std::erase_if(found, [&](const auto& each) { return !(*matches)(each.name); });
  return found;
}

int show(Run& run, const AttributeOptions& request, const Snapshot& snapshot,
         const cib_edit::AttributePlace& place) {
  auto found = find(request, snapshot, place);
  if (!found) {
    return run.print_error(found.error());
  }
  if (found->empty() && request.fallback) {
    found->push_back({"", "", request.name, *request.fallback});
  }
  if (found->empty()) {
    return run.nothing_there();
  }
  for (const auto& each : *found) {
    tell(run, cib_edit::section_name(place.section), each, !request.id.empty());
  }
  return kOk;
}

int change_transient(Run& run, const AttributeOptions& request, const Strings& names,
                     const std::string& node) {
  for (const std::string& name : names) {
    const int code = run.set_transient(
        node, {.name = name, .value = request.remove ? std::nullopt : request.value});
    if (code != kOk) {
      return code;
    }
  }
  return kOk;
}

int refuse_ambiguous(Run& run, const std::vector<cib_edit::StoredAttribute>& found) {
  Strings ids;
  for (const auto& each : found) {
    ids.push_back(each.id);
  }
  return run.print_error(
      kMultiple,
      formatted("cannot change '{}': it is set more than once ({}). Select one with --id",
                found.front().name, join(ids, ", ")));
}

int change(Run& run, const AttributeOptions& request, const Snapshot& snapshot,
           cib_edit::AttributePlace place) {
  const auto found = find(request, snapshot, place);
  if (!found) {
    return run.print_error(found.error());
  }
  Strings names;
  Options values;
  for (const auto& each : *found) {
    names.push_back(each.name);
  }
  if (!request.name.empty()) {
    names = {request.name};
  }
  if (place.section == Section::status) {
    return change_transient(run, request, names, place.owner);
  }
  if (request.pattern.empty() && !found->empty()) {
    if (found->size() > 1) {
      return refuse_ambiguous(run, *found);
    }
    place.set_id = found->front().set_id;
  }
  for (const std::string& name : names) {
    values[name] = request.remove ? "" : *request.value;
  }
  const int code = run.perform(snapshot, [&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, place, values);
  });
  const bool is_of_node = !place.owner.empty();
  for (const auto& each : *found) {
    if (code == kOk && request.remove) {
      run.print(formatted("Deleted {} {}: id={} name={}\n", cib_edit::section_name(place.section),
                          is_of_node ? "attribute" : "option", each.id, each.name));
    }
  }
  return code;
}

int serve(Run& run, AttributeOptions& request) {
  if (request.promotion) {
    const std::string resource = request.promotion->empty() ? own_resource() : *request.promotion;
    if (resource.empty()) {
      return run.print_error(
          fail(Errc::invalid_input,
               "no resource specified. Give a resource ID or set OCF_RESOURCE_INSTANCE"));
    }
    request.name = "master-" + resource;
  }
  const auto section = section_of(request);
  if (!section) {
    return run.print_error(fail(Errc::invalid_input, "invalid combination of attribute type '" +
                                                         request.type + "' and lifetime '" +
                                                         request.lifetime + "'"));
  }
  const bool changes = request.remove || request.value;
  if (changes && request.name.empty() && request.id.empty() && request.pattern.empty()) {
    return run.print_error(fail(Errc::invalid_input, "no attribute name specified. Use --name"));
  }
  request.node = attribute_target(request.node);
  if (changes && *section == Section::status && !request.name.empty() && request.pattern.empty()) {
    // On a remote node, a query may have to wait for the cluster.
    return change_transient(run, request, {request.name}, request.node);
  }
  using Scope = ipc::QueryStatus::Scope;
  const bool is_narrow =
      *section == Section::status ||
      (!changes && *section != Section::rsc_defaults && *section != Section::op_defaults);
  const auto snapshot =
      run.cib().load({is_narrow ? Scope::node_attributes : Scope::everything, request.node});
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  cib_edit::AttributePlace place{*section, "", request.set_id, request.id};
  if (*section == Section::status || *section == Section::nodes ||
      *section == Section::utilization) {
    place.owner = request.node.empty() ? local_node(*snapshot) : request.node;
  }
  return changes ? change(run, request, *snapshot, place) : show(run, request, *snapshot, place);
}

}  // namespace

int crm_attribute(int argc, char** argv) {
  Run run("crm_attribute");
  AttributeOptions request;
  add_options(run, request);
  run.grammar().add_option("-t,--type", request.type,
                           "CIB section: crm_config, nodes, status, rsc_defaults or op_defaults");
  run.grammar().add_flag("-z,--utilization", request.utilization,
                         "Operate on a utilization attribute of the node");
  run.grammar().add_option("-P,--pattern", request.pattern,
                           "Operate on all attributes whose names match this regular expression");
  std::string listed;
  bool of_no_effect = false;
  run.grammar()
      .add_option("-L,--list-options", listed, "List the options of this type: cluster")
      .one_of({"cluster"});
  run.grammar().add_flag("-a,--all,--score", of_no_effect,
                         "Accepted for compatibility; has no effect");
  run.offer_wait();
  run.offer_xml();
  const OptionRule promotion =
      run.grammar()
          .add_option(
              "-p,--promotion", request.promotion,
              "Operate on the promotion score of this resource (default: OCF_RESOURCE_INSTANCE)")
          .value_is_optional();
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (!listed.empty()) {
    print_options(run, OptionList::cluster);
    return run.end(kOk);
  }
  if (promotion.was_given() && !request.promotion) {
    request.promotion.emplace();
  }
  return run.end(serve(run, request));
}

int crm_master(int argc, char** argv) {
  Run run("crm_master");
  AttributeOptions request;
  request.promotion.emplace();
  add_options(run, request);
  run.grammar().add_option("-r,--resource", *request.promotion,
                           "Resource ID (default: OCF_RESOURCE_INSTANCE)");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (request.lifetime.empty()) {
    request.lifetime = "forever";  // unlike crm_attribute --promotion
  }
  return serve(run, request);
}

}  // namespace mainstay::cli::crm
