// SPDX-License-Identifier: Apache-2.0
// crm_standby and crm_failcount: what is kept as attributes, under names of its own.

#include <map>
#include <optional>
#include <string>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/history.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/history.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/report/status/history_view.h"

namespace mainstay::cli::crm {
namespace {

constexpr const char* kStandby = "standby";

struct StandbyOptions {
  std::optional<std::string> value;
  std::string node;
  std::string lifetime;
  std::string resource;
  std::string operation;  ///< of the failures; empty: all
  std::string interval;
  std::string ignored;
  bool query = false;
  bool remove = false;
};

void add_common_options(Run& run, StandbyOptions& asked) {
  const Grammar app = run.grammar();
  app.add_flag("-G,--query,--get-value", asked.query, "Show the current value");
  app.add_flag("-D,--delete,--delete-attr", asked.remove, "Delete the value");
  app.add_option("-N,-U,--node,--uname", asked.node, "Node name (default: the local node)");
  app.add_option("-i,--id,--attr-id", asked.ignored, "Accepted for compatibility; has no effect");
  app.add_flag("-q,-Q,--quiet", run.quiet, "Print only the value");
}

int tell(Run& run, const char* scope, const std::string& name, const std::string& value) {
  if (run.quiet) {
    print_to(stdout, "{}\n", value);
  } else {
    print_to(stdout, "scope={}  name={} value={}\n", scope, name, value);
  }
  return kOk;
}

cib_edit::AttributePlace for_good(const std::string& node) {
  return {cib_edit::AttributePlace::Section::nodes, node, ""};
}

/// What is set for good goes before what is set until the node leaves.
int show_standby(Run& run, const StandbyOptions& asked, const cib::Document& cib) {
  const auto lasting = cib_edit::attributes_at(cib, for_good(asked.node), kStandby);
  if (!lasting.empty() && asked.lifetime != "reboot") {
    return tell(run, "nodes", kStandby, lasting.front().second);
  }
  if (asked.lifetime == "forever") {
    return run.nothing_there();
  }
  return tell(run, "status", kStandby,
              cib::transient_attribute(cib, asked.node, kStandby).value_or("off"));
}

int set_standby(Run& run, const StandbyOptions& asked, const Snapshot& read) {
  const auto value = asked.remove ? std::nullopt : asked.value;
  const bool both = asked.remove && asked.lifetime.empty();
  const auto stored = cib_edit::stored_attributes(read.cib, for_good(asked.node), kStandby);
  if ((both && !run.cib().is_file()) || asked.lifetime == "reboot") {
    const int done = run.set_transient(asked.node, {.name = kStandby, .value = value});
    if (done != kOk || !both) {
      return done;
    }
  }
  const int code = run.carry_out(read, [&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, for_good(asked.node), {{kStandby, value.value_or("")}});
  });
  if (code == kOk && asked.remove && !stored.empty()) {
    run.print(formatted("Deleted nodes attribute: id={} name={}\n", stored.front().id, kStandby));
  }
  return code;
}

/// "Mail", or "Mail#monitor_10000".
std::string failures_of(const StandbyOptions& asked) {
  const auto interval = cib::parse_duration(asked.interval.empty() ? "0" : asked.interval);
  return asked.operation.empty() ? asked.resource
                                 : formatted("{}#{}_{}", asked.resource, asked.operation,
                                             interval.value_or(Duration{0}).count());
}

int show_failures(Run& run, const StandbyOptions& asked) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const int node = known->state.find_node(asked.node);
  const auto& nodes = known->state.nodes;
  const std::string key = failures_of(asked);
  const auto of_key = [&](const std::map<std::string, int>& counts) {
    const auto found = counts.find(key);
    return found == counts.end() ? 0 : found->second;
  };
  const int count = node < 0 ? 0
                    : asked.operation.empty()
                        ? report::fail_count(nodes[static_cast<std::size_t>(node)], asked.resource)
                        : of_key(nodes[static_cast<std::size_t>(node)].fail_counts);
  return tell(run, "status", "fail-count-" + key,
              count >= model::kInfinity ? "INFINITY" : std::to_string(count));
}

/// The CIB, with the node filled in.
Result<Snapshot> load(Run& run, StandbyOptions& asked) {
  auto snapshot = run.cib().load();
  if (snapshot && asked.node.empty()) {
    asked.node = local_node(*snapshot);
  }
  return snapshot;
}

}  // namespace

int crm_standby(int argc, char** argv) {
  Run run("crm_standby");
  StandbyOptions asked;
  add_common_options(run, asked);
  run.grammar().add_option("-v,--update,--attr-value", asked.value, "Set standby mode: on or off");
  run.grammar()
      .add_option("-l,--lifetime", asked.lifetime,
                  "Lifetime of the node attribute: reboot or forever")
      .one_of({"reboot", "forever"});
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  const auto snapshot = load(run, asked);
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return asked.value || asked.remove ? set_standby(run, asked, *snapshot)
                                     : show_standby(run, asked, snapshot->cib);
}

int crm_failcount(int argc, char** argv) {
  Run run("crm_failcount");
  StandbyOptions asked;
  add_common_options(run, asked);
  run.grammar().add_option("-r,--resource,--resource-id", asked.resource, "Resource ID").required();
  run.grammar().add_option("-n,--operation", asked.operation,
                           "Apply only to failures of this operation");
  run.grammar().add_option("-I,--interval", asked.interval, "Interval of the operation");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (asked.query == asked.remove) {
    return run.print_error(
        fail(Errc::invalid_input, "specify exactly one of --query and --delete"));
  }
  const auto snapshot = load(run, asked);
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  if (asked.remove && !asked.operation.empty()) {
    const int code = run.set_transient(
        asked.node, {.name = "fail-count-" + failures_of(asked), .value = std::nullopt});
    return code == kOk
               ? run.set_transient(asked.node, {.name = "last-failure-" + failures_of(asked),
                                                .value = std::nullopt})
               : code;
  }
  const auto forget = [&asked](const Snapshot& at) {
    return cib_edit::forget_history(at.cib, {asked.resource, asked.node},
                                    cib_edit::Forget::failures);
  };
  return asked.query ? show_failures(run, asked) : run.carry_out(*snapshot, forget);
}

}  // namespace mainstay::cli::crm
