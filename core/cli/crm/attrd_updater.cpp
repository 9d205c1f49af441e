// SPDX-License-Identifier: Apache-2.0
// attrd_updater: transient attributes of nodes, dampened if wanted.

#include <optional>
#include <string>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cli/crm/answer.h"
#include "core/cli/crm/tool.h"

namespace mainstay::cli::crm {
namespace {

struct UpdaterOptions {
  std::string name;
  std::optional<std::string> value;
  std::optional<std::string> value_and_delay;
  std::string node;
  std::string delay;
  std::string ignored;
  bool query = false;
  bool remove = false;
  bool all = false;
  bool delay_only = false;
  bool refresh = false;
  bool is_private = false;
};

void add_options(Run& run, UpdaterOptions& asked) {
  const Grammar app = run.grammar();
  run.offer_xml();
  app.add_option("-n,--name", asked.name, "Name of the attribute");
  app.add_option("-U,-v,--update", asked.value, "Set the attribute to this value");
  app.add_option("-B,--update-both", asked.value_and_delay,
                 "Set the attribute to this value, with the delay given by --delay");
  app.add_flag("-Y,--update-delay", asked.delay_only,
               "Has no effect: each update carries its own delay");
  app.add_flag("-Q,--query", asked.query, "Show the attribute's value");
  app.add_flag("-D,--delete", asked.remove, "Delete the attribute");
  app.add_flag("-R,--refresh", asked.refresh, "Has no effect: attribute values are always current");
  app.add_option("-d,--delay", asked.delay,
                 "Dampening: time to wait for further changes before the value takes effect");
  app.add_option("-N,--node", asked.node, "Node that the attribute belongs to");
  app.add_flag("-A,--all", asked.all, "With --query: show the value on all nodes");
  app.add_flag("-p,--private", asked.is_private,
               "Make the attribute private: it is not written to the CIB");
  app.add_option("-s,-S,--set,-l,--lifetime", asked.ignored,
                 "Accepted for compatibility; has no effect");
  app.add_flag("-q,--quiet", run.quiet, "Print only the values");
}

/// A private one, or one of the CIB.
std::optional<std::string> value_of(const Snapshot& snapshot, const std::string& node,
                                    const std::string& name) {
  if (snapshot.cluster) {
    const auto& by_node = snapshot.cluster->private_attributes;
    const auto own = by_node.find(node);
    if (own != by_node.end() && own->second.contains(name)) {
      return own->second.at(name);
    }
  }
  const auto found = cib_edit::attributes_at(
      snapshot.cib, {cib_edit::AttributePlace::Section::status, node, ""}, name);
  return found.empty() ? std::nullopt : std::optional(found.front().second);
}

int show(Run& run, const UpdaterOptions& asked) {
  const auto snapshot = run.cluster().load_now();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  Words nodes{asked.node.empty() ? local_node(*snapshot) : asked.node};
  if (asked.all) {
    nodes = cib_edit::node_names(snapshot->cib);
  }
  bool found = false;
  for (const std::string& node : nodes) {
    if (const auto value = value_of(*snapshot, node, asked.name)) {
      found = true;
      if (run.as_xml()) {
        run.xml().add("attribute", {{"name", asked.name}, {"value", *value}, {"host", node}});
      }
      run.print(run.quiet ? *value + "\n"
                          : formatted("name=\"{}\" host=\"{}\" value=\"{}\"\n", asked.name, node,
                                      *value));
    }
  }
  if (found) {
    return kOk;
  }
  return run.print_error(fail(
      Errc::not_found, "Could not query value of " + asked.name + ": attribute does not exist"));
}

int serve(Run& run, const UpdaterOptions& asked) {
  if (asked.refresh || asked.delay_only) {
    return kOk;
  }
  if (asked.name.empty()) {
    return run.print_error(fail(Errc::invalid_input, "no attribute name specified. Use --name"));
  }
  const auto value = asked.value_and_delay ? asked.value_and_delay : asked.value;
  if (!value && !asked.remove) {
    return show(run, asked);
  }
  const auto delay = asked.delay.empty() ? Duration{0} : cib::parse_duration(asked.delay);
  if (!delay) {
    return run.print_error(fail(Errc::invalid_input,
                                "invalid --delay: '" + asked.delay + "' is not a valid duration"));
  }
  return run.set_transient(asked.node, {.name = asked.name,
                                        .value = asked.remove ? std::nullopt : value,
                                        .dampening = *delay,
                                        .is_private = asked.is_private});
}

}  // namespace

int attrd_updater(int argc, char** argv) {
  Run run("attrd_updater");
  UpdaterOptions asked;
  add_options(run, asked);
  const auto ended = run.parse(argc, argv);
  return ended ? *ended : run.end(serve(run, asked));
}

}  // namespace mainstay::cli::crm
