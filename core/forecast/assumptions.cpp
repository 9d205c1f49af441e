// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/assumptions.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/failures.h"
#include "core/cib/node_state.h"
#include "core/cib/remote_nodes.h"
#include "core/cib_edit/cib_index.h"
#include "core/forecast/xml_edits.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

pugi::xml_node node_entry(pugi::xml_node cib, const std::string& name) {
  return cib.child("configuration")
      .child("nodes")
      .find_child_by_attribute("node", "uname", name.c_str());
}

Result<pugi::xml_node> node_state_named(pugi::xml_node cib, const std::string& name) {
  const pugi::xml_node state =
      cib.child("status").find_child_by_attribute("node_state", "uname", name.c_str());
  if (!state) {
    return fail(Errc::not_found,
                "node '" + name + "' has no status: it has never joined the cluster");
  }
  return state;
}

bool is_remote_node(pugi::xml_node cib, const std::string& name) {
  return node_state_named(cib, name).value_or({}).attribute("remote_node").as_bool();
}

Status assume_standby(pugi::xml_node cib, const std::string& name) {
  pugi::xml_node node = node_entry(cib, name);
  if (!node && is_remote_node(cib, name)) {
    node = cib.child("configuration").child("nodes").append_child("node");
    set_attribute(node, "id", name);
    set_attribute(node, "uname", name);
    set_attribute(node, "type", "remote");
  }
  if (!node) {
    return fail(Errc::not_found, "node '" + name + "' does not exist");
  }
  set_pair(child_of(node, "instance_attributes"), "standby", "on");
  if (const auto state = node_state_named(cib, name)) {  // This overrides all permanent sets.
    set_pair(child_of(child_of(*state, "transient_attributes"), "instance_attributes"), "standby",
             "on");
  }
  return Done{};
}

Status assume_down(pugi::xml_node cib, const std::string& name) {
  auto state = node_state_named(cib, name);
  if (!state) {
    return state.error();
  }
  cib::write_as_lost(*state);
  return Done{};
}

/// The scheduler reads requests to shut down or fence a node from its transient attributes.
Status assume_request(pugi::xml_node cib, const std::string& name, const char* request) {
  if (!node_entry(cib, name) && !is_remote_node(cib, name)) {
    return cib_edit::no_such_node(name);
  }
  auto state = node_state_named(cib, name);
  if (!state) {
    return state.error();
  }
  set_pair(child_of(child_of(*state, "transient_attributes"), "instance_attributes"), request, "1");
  return Done{};
}

/// The interval of the resource's recurring monitor, in milliseconds; 0: it has none.
std::string monitor_interval(pugi::xml_node history) {
  for (const pugi::xml_node op : history.children("lrm_rsc_op")) {
    std::string interval = op.attribute("interval").value();
    if (std::string(op.attribute("operation").value()) == "monitor" && interval != "0") {
      return interval;
    }
  }
  return "0";
}

struct Failure {
  std::string resource;
  std::string node;
  std::string code = "7";
};

Result<Failure> parse_failure(const std::string& text) {
  Failure failure;
  const auto separator = text.find('@');
  const auto equals = text.find('=', separator == std::string::npos ? 0 : separator);
  if (separator == std::string::npos || separator == 0) {
    return fail(
        Errc::invalid_input,
        "'" + text +
            "' is not a valid failure. Use RESOURCE@NODE[=EXIT_CODE], for example Web@node2=7");
  }
  failure.resource = text.substr(0, separator);
  failure.node = text.substr(
      separator + 1, equals == std::string::npos ? std::string::npos : equals - separator - 1);
  if (equals != std::string::npos) {
    failure.code = text.substr(equals + 1);
  }
  const bool number = !failure.code.empty() && failure.code.size() < 4 &&
                      failure.code.find_first_not_of("0123456789") == std::string::npos;
  if (!number || failure.node.empty()) {
    return fail(
        Errc::invalid_input,
        "'" + text +
            "' is not a valid failure. Use RESOURCE@NODE[=EXIT_CODE], for example Web@node2=7");
  }
  return failure;
}

void add_failed_monitor(pugi::xml_node history, const Failure& failure,
                        const std::string& interval) {
  int newest = 0;
  for (const pugi::xml_node op : history.children("lrm_rsc_op")) {
    newest = std::max(newest, op.attribute("call-id").as_int());
  }
  pugi::xml_node op = history.append_child("lrm_rsc_op");
  set_attribute(op, "id", failure.resource + "_last_failure_0");
  set_attribute(op, "operation", "monitor");
  set_attribute(op, "interval", interval);
  set_attribute(op, "rc-code", failure.code);
  set_attribute(op, "op-status", "0");
  set_attribute(op, "call-id", std::to_string(newest + 1));
  set_attribute(op, "transition-key", "0:0:0:plan");
  set_attribute(op, "transition-magic", "0:" + failure.code + ";0:0:0:plan");
}

Status assume_failure(pugi::xml_node cib, const std::string& text) {
  const auto failure = parse_failure(text);
  if (!failure) {
    return failure.error();
  }
  auto state = node_state_named(cib, failure->node);
  if (!state) {
    return state.error();
  }
  const pugi::xml_node histories = state->child("lrm").child("lrm_resources");
  const pugi::xml_node history =
      histories.find_child_by_attribute("lrm_resource", "id", failure->resource.c_str());
  if (!history) {
    return fail(Errc::not_found, "resource '" + failure->resource +
                                     "' has no operation history on " + failure->node);
  }
  const std::string interval = monitor_interval(history);
  add_failed_monitor(history, *failure, interval);
  pugi::xml_node block = child_of(child_of(*state, "transient_attributes"), "instance_attributes");
  const std::string name = cib::fail_count_name(failure->resource + "#monitor_" + interval);
  const pugi::xml_node count = pair_in(block, name);
  set_pair(block, name, std::to_string(count.attribute("value").as_int() + 1));
  return Done{};
}

void mark_remote_down(pugi::xml_node state) {
  set_attribute(state, cib::kRemoteMark, std::string(cib::kRemoteDown));
}

bool tolerates_failure(const model::Operation& operation) {
  const auto on_fail = operation.meta.find("on-fail");
  return operation.name == "monitor" && operation.enabled && on_fail != operation.meta.end() &&
         (on_fail->second == "ignore" || on_fail->second == "block");
}

void unmanage(pugi::xml_node cib, const std::string& id) {
  const pugi::xml_node primitive = cib.child("configuration").find_node([&id](pugi::xml_node node) {
    return std::string_view(node.name()) == "primitive" && id == node.attribute("id").value();
  });
  set_pair(child_of(primitive, "meta_attributes"), "is-managed", "false");
}

/// The cluster detects the loss of a remote or guest node as a failure of its connection. Without
/// fencing, it assumes that a remote node is off, unless that is unmanaged or in maintenance mode.
/// A connection whose monitor tolerates failures is treated like an unmanaged one.
Status assume_lost(pugi::xml_node cib, const std::string& name) {
  if (!is_remote_node(cib, name)) {
    return assume_down(cib, name);
  }
  const auto state = scheduler::read_cluster_state(cib, LocalTime{});
  const int connection = state ? state->find_resource(name) : -1;
  if (connection < 0 || state->resource(connection).running_on.empty()) {
    return Done{};
  }
  const std::string& holder =
      state->nodes[static_cast<std::size_t>(state->resource(connection).running_on[0])].name;
  const model::Resource& link = state->resource(connection);
  const bool is_tolerated = std::ranges::any_of(link.operations, tolerates_failure);
  if (is_tolerated) {
    unmanage(cib, name);
  }
  const bool is_left_alone = is_tolerated || !link.managed ||
                             (link.remote_node >= 0 &&
                              state->nodes[static_cast<std::size_t>(link.remote_node)].maintenance);
  if (state->options.fencing_enabled || link.container_index >= 0 || is_left_alone) {
    return assume_failure(cib, name + "@" + holder + "=1");
  }
  pugi::xml_node histories =
      node_state_named(cib, holder).value_or({}).child("lrm").child("lrm_resources");
  histories.remove_child(histories.find_child_by_attribute("lrm_resource", "id", name.c_str()));
  const pugi::xml_node lost = *node_state_named(cib, name);
  cib::write_as_down(lost);
  mark_remote_down(lost);
  return Done{};
}

Status assume_quorum(pugi::xml_node cib, const std::string& text) {
  if (text != "yes" && text != "no") {
    return fail(Errc::invalid_input, "--quorum requires yes or no, not '" + text + "'");
  }
  set_attribute(cib, "have-quorum", text == "yes" ? "1" : "0");
  return Done{};
}

}  // namespace

Status assume(pugi::xml_node cib, const Assumptions& assumptions) {
  using Step = std::pair<const std::string&, Status (*)(pugi::xml_node, const std::string&)>;
  const std::array<Step, 4> steps = {Step{assumptions.standby, assume_standby},
                                     {assumptions.node_down, assume_lost},
                                     {assumptions.failure, assume_failure},
                                     {assumptions.quorum, assume_quorum}};
  for (const auto& [value, step] : steps) {
    if (!value.empty()) {
      if (Status done = step(cib, value); !done) {
        return done;
      }
    }
  }
  for (const std::string& node : assumptions.stopped) {
    if (Status done = assume_request(cib, node, "shutdown"); !done) {
      return done;
    }
  }
  return assumptions.fenced.empty() ? Done{} : assume_request(cib, assumptions.fenced, "terminate");
}

void keep_lost_node_down(pugi::xml_node cib, const Assumptions& assumptions) {
  if (is_remote_node(cib, assumptions.node_down)) {
    mark_remote_down(*node_state_named(cib, assumptions.node_down));
  }
}

}  // namespace mainstay::forecast
