// SPDX-License-Identifier: Apache-2.0
// attrd_updater: transient attributes of nodes, dampened if wanted.

#include <optional>
#include <string>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/history.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/attribute_target.h"
#include "core/crm_tools/name_pattern.h"
#include "core/crm_tools/pacemaker_version.h"
#include "core/crm_tools/tool.h"
#include "core/model/attribute_delay.h"

namespace mainstay::cli::crm {
namespace {

struct UpdaterOptions {
  std::string name;
  std::optional<std::string> value;
  std::string pattern;
  std::string node;
  std::string delay;
  std::string ignored;
  bool query = false;
  bool remove = false;
  bool all = false;
  bool keeps_delay = false;
  bool utilization = false;
  bool refresh = false;
  bool is_private = false;
};

void add_options(Run& run, UpdaterOptions& request) {
  const Grammar app = run.grammar();
  run.offer_xml();
  app.add_option("-n,--name", request.name, "Name of the attribute");
  app.add_option("-U,-v,--update", request.value, "Set the attribute to this value");
  app.add_option("-P,--pattern", request.pattern,
                 "Update or delete all attributes whose names match this regular expression");
  app.add_option(
      "-B,--update-both",
      [&request](const std::string& value) {
        request.value = value;
        request.keeps_delay = true;
      },
      "Same as --update with --update-delay");
  app.add_flag("-Y,--update-delay", request.keeps_delay,
               "Apply --delay to later updates of the attribute that have no delay");
  app.add_flag("-z,--utilization", request.utilization,
               "Operate on a utilization attribute of the node, which is permanent");
  run.offer_wait();
  app.add_flag("-Q,--query", request.query, "Show the attribute's value");
  app.add_flag("-D,--delete", request.remove, "Delete the attribute");
  app.add_flag("-R,--refresh", request.refresh,
               "Has no effect: attribute values are always current");
  app.add_option("-d,--delay", request.delay,
                 "Dampening: time to wait for further changes before the value takes effect");
  app.add_option("-N,--node", request.node, "Node that the attribute belongs to");
  app.add_flag("-A,--all", request.all, "With --query: show the value on all nodes");
  app.add_flag("-p,--private", request.is_private,
               "Make the attribute private: it is not written to the CIB");
  app.add_option("-s,-S,--set,--section,-l,--lifetime", request.ignored,
                 "Accepted for compatibility; has no effect");
  app.add_flag("-q,--quiet", run.quiet, "Print only the values");
}

ipc::QueryStatus query_for(const UpdaterOptions& request) {
  using Scope = ipc::QueryStatus::Scope;
  return {request.all ? Scope::all_attributes : Scope::node_attributes, request.node};
}

std::string node_in(const Snapshot& snapshot, const UpdaterOptions& request) {
  return request.node.empty() ? local_node(snapshot) : request.node;
}

cib_edit::AttributePlace capacity_of(const std::string& node) {
  return {cib_edit::AttributePlace::Section::utilization, node, ""};
}

/// The latest values. A value that is private or still dampened goes before that of the CIB.
Options values_of(const Snapshot& snapshot, const std::string& node) {
  Options values;
  const auto& outside_cib = snapshot.cluster->private_attributes;
  if (const auto own = outside_cib.find(node); own != outside_cib.end()) {
    values.insert(own->second.begin(), own->second.end());
  }
  const cib_edit::AttributePlace status{cib_edit::AttributePlace::Section::status, node, ""};
  for (const cib_edit::AttributePlace& place : {status, capacity_of(node)}) {
    const auto stored = cib_edit::attributes_at(snapshot.cib, place, "");
    values.insert(stored.begin(), stored.end());
  }
  return values;
}

int show(Run& run, const UpdaterOptions& request) {
  const auto snapshot = run.cluster().load_now(query_for(request));
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  const Strings nodes =
      request.all ? cib_edit::node_names(snapshot->cib) : Strings{node_in(*snapshot, request)};
  bool found = false;
  for (const std::string& node : nodes) {
    const Options values = values_of(*snapshot, node);
    if (const auto value = values.find(request.name); value != values.end()) {
      found = true;
      if (run.as_xml()) {
        run.xml().add("attribute",
                      {{"name", request.name}, {"value", value->second}, {"host", node}});
      }
      run.print(run.quiet ? value->second + "\n"
                          : formatted("name=\"{}\" host=\"{}\" value=\"{}\"\n", request.name, node,
                                      value->second));
    }
  }
  if (found) {
    return kOk;
  }
  return run.print_error(pacemaker_version().major < 3 ? kNoSuch : kConfig,
                         "Could not query value of " + request.name + ": attribute does not exist");
}

/// The name, or the names that match the pattern. mainstay's own attributes start with "#".
Result<Strings> names_to_update(const Run& run, const UpdaterOptions& request) {
  if (request.pattern.empty()) {
    return Strings{request.name};
  }
  const auto matches = name_pattern(request.pattern);
  const auto snapshot = matches ? run.cluster().load(query_for(request)) : matches.error();
  if (!snapshot) {
    return snapshot.error();
  }
  const std::string node = node_in(*snapshot, request);
  Strings names;
  for (const auto& [name, value] : values_of(*snapshot, node)) {
    const bool is_internal =
        name.starts_with('#') && !cib::transient_attribute(snapshot->cib, node, name);
    const bool is_capacity =
        !cib_edit::attributes_at(snapshot->cib, capacity_of(node), name).empty();
    if ((*matches)(name) && !is_internal && is_capacity == request.utilization) {
      names.push_back(name);
    }
  }
  return names;
}

/// The value is permanent. A transient one would be lost, and resources would move, when mainstayd
/// restarts.
Status set_capacity(const Run& run, const UpdaterOptions& request, const std::string& name) {
  const auto done = run.cluster().change([&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, capacity_of(node_in(at, request)),
                                    {{name, request.remove ? "" : request.value.value_or("")}});
  });
  return done ? Status(Done{}) : done.error();
}

Status send_update(const Run& run, const std::string& node, const model::AttributeUpdate& update) {
  const std::string wrong = model::defect(update);
  return wrong.empty() ? run.cluster().set_attribute(node, update)
                       : fail(Errc::invalid_input, wrong);
}

Status update(const Run& run, const UpdaterOptions& request, const std::string& name,
              Duration delay) {
  if (request.utilization) {
    return set_capacity(run, request, name);
  }
  if (request.keeps_delay) {
    model::AttributeUpdate kept{
        .name = model::delay_attribute(name), .value = {}, .is_private = true};
    if (delay > Duration{0}) {
      kept.value = formatted("{}ms", delay.count());
    }
    if (Status done = send_update(run, request.node, kept); !done || !request.value) {
      return done;
    }
  }
  return send_update(run, request.node,
                     {.name = name,
                      .value = request.remove ? std::nullopt : request.value,
                      .dampening = delay,
                      .is_private = request.is_private});
}

int serve(Run& run, const UpdaterOptions& request) {
  if (request.refresh) {
    return kOk;
  }
  const bool changes = request.value || request.remove || request.keeps_delay;
  if (request.name.empty() && (request.pattern.empty() || !changes)) {
    return run.print_error(fail(Errc::invalid_input, "no attribute name specified. Use --name"));
  }
  if (!changes) {
    return show(run, request);
  }
  const auto delay = request.delay.empty() ? Duration{0} : cib::parse_duration(request.delay);
  if (!delay) {
    return run.print_error(fail(
        Errc::invalid_input, "invalid --delay: '" + request.delay + "' is not a valid duration"));
  }
  const auto names = names_to_update(run, request);
  if (!names) {
    return run.print_error(names.error());
  }
  for (const std::string& name : *names) {
    if (const Status done = update(run, request, name, *delay); !done) {
      return run.print_error(done.error());
    }
  }
  return kOk;
}

}  // namespace

int attrd_updater(int argc, char** argv) {
  Run run("attrd_updater");
  UpdaterOptions request;
  add_options(run, request);
  const auto ended = run.parse(argc, argv);
  request.node = attribute_target(request.node);
  return ended ? *ended : run.end(serve(run, request));
}

}  // namespace mainstay::cli::crm
