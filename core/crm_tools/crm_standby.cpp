// SPDX-License-Identifier: Apache-2.0
// crm_standby and crm_failcount: what is kept as attributes, under names of its own.

#include <map>
#include <optional>
#include <string>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/failures.h"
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

void add_common_options(Run& run, StandbyOptions& request) {
  const Grammar app = run.grammar();
  app.add_flag("-G,--query,--get-value", request.query, "Show the current value");
  app.add_flag("-D,--delete,--delete-attr", request.remove, "Delete the value");
  app.add_option("-N,-U,--node,--uname", request.node, "Node name (default: the local node)");
  app.add_option("-i,--id,--attr-id", request.ignored, "Accepted for compatibility; has no effect");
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

/// The permanent attribute takes precedence over the transient one.
int show_standby(Run& run, const StandbyOptions& request, const cib::Document& cib) {
  const auto lasting = cib_edit::attributes_at(cib, for_good(request.node), kStandby);
  if (!lasting.empty() && request.lifetime != "reboot") {
    return tell(run, "nodes", kStandby, lasting.front().second);
  }
  if (request.lifetime == "forever") {
    return run.nothing_there();
  }
  return tell(run, "status", kStandby,
              cib::transient_attribute(cib, request.node, kStandby).value_or("off"));
}

int set_standby(Run& run, const StandbyOptions& request, const Snapshot& read) {
  const auto value = request.remove ? std::nullopt : request.value;
  const bool both = request.remove && request.lifetime.empty();
  const auto stored = cib_edit::stored_attributes(read.cib, for_good(request.node), kStandby);
  if ((both && !run.cib().is_file()) || request.lifetime == "reboot") {
    const int done = run.set_transient(request.node, {.name = kStandby, .value = value});
    if (done != kOk || !both) {
      return done;
    }
  }
  const int code = run.perform(read, [&](const Snapshot& at) {
    return cib_edit::set_attributes(at.cib, for_good(request.node),
                                    {{kStandby, value.value_or("")}});
  });
  if (code == kOk && request.remove && !stored.empty()) {
    run.print(formatted("Deleted nodes attribute: id={} name={}\n", stored.front().id, kStandby));
  }
  return code;
}

/// "Mail", or "Mail#monitor_10000".
std::string failures_of(const StandbyOptions& request) {
  const auto interval = cib::parse_duration(request.interval.empty() ? "0" : request.interval);
  return request.operation.empty() ? request.resource
                                   : cib::failure_key(request.resource, request.operation,
                                                      interval.value_or(Duration{0}));
}

int show_failures(Run& run, const StandbyOptions& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const int node = known->state.find_node(request.node);
  const auto& nodes = known->state.nodes;
  const std::string key = failures_of(request);
  const auto of_key = [&](const std::map<std::string, int>& counts) {
    const auto found = counts.find(key);
    return found == counts.end() ? 0 : found->second;
  };
  const int count =
      node < 0 ? 0
      : request.operation.empty()
          ? report::fail_count(nodes[static_cast<std::size_t>(node)], request.resource)
          : of_key(nodes[static_cast<std::size_t>(node)].fail_counts);
  return tell(run, "status", cib::fail_count_name(key),
              count >= model::kInfinity ? "INFINITY" : std::to_string(count));
}

/// The CIB, with the node filled in.
Result<Snapshot> load(Run& run, StandbyOptions& request) {
  auto snapshot = run.cib().load();
  if (snapshot && request.node.empty()) {
    request.node = local_node(*snapshot);
  }
  return snapshot;
}

}  // namespace

int crm_standby(int argc, char** argv) {
  Run run("crm_standby");
  StandbyOptions request;
  add_common_options(run, request);
  run.grammar().add_option("-v,--update,--attr-value", request.value,
                           "Set standby mode: on or off");
  run.grammar()
      .add_option("-l,--lifetime", request.lifetime,
                  "Lifetime of the node attribute: reboot or forever")
      .one_of({"reboot", "forever"});
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  const auto snapshot = load(run, request);
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return request.value || request.remove ? set_standby(run, request, *snapshot)
                                         : show_standby(run, request, snapshot->cib);
}

int crm_failcount(int argc, char** argv) {
  Run run("crm_failcount");
  StandbyOptions request;
  add_common_options(run, request);
  run.grammar()
      .add_option("-r,--resource,--resource-id", request.resource, "Resource ID")
      .required();
  run.grammar().add_option("-n,--operation", request.operation,
                           "Apply only to failures of this operation");
  run.grammar().add_option("-I,--interval", request.interval, "Interval of the operation");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (request.query == request.remove) {
    return run.print_error(
        fail(Errc::invalid_input, "specify exactly one of --query and --delete"));
  }
  const auto snapshot = load(run, request);
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  if (request.remove && !request.operation.empty()) {
    const int code = run.set_transient(
        request.node, {.name = cib::fail_count_name(failures_of(request)), .value = std::nullopt});
    return code == kOk ? run.set_transient(request.node,
                                           {.name = cib::last_failure_name(failures_of(request)),
                                            .value = std::nullopt})
                       : code;
  }
  const auto forget = [&request](const Snapshot& at) {
    return cib_edit::forget_history(at.cib, {request.resource, request.node},
                                    cib_edit::Forget::failures);
  };
  return request.query ? show_failures(run, request) : run.perform(*snapshot, forget);
}

}  // namespace mainstay::cli::crm
