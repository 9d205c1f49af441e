// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/injections.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <optional>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/failures.h"
#include "core/cib/node_state.h"

namespace mainstay::cli::crm {
namespace {

using Reported = std::vector<Injected>;

constexpr const char* kKeyTail = ":-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

void set(pugi::xml_node node, const char* name, const std::string& value) {
  pugi::xml_attribute attribute = node.attribute(name);
  (attribute ? attribute : node.append_attribute(name)) = value.c_str();
}

pugi::xml_node child(pugi::xml_node node, const char* name) {
  const pugi::xml_node found = node.child(name);
  return found ? found : node.append_child(name);
}

/// The child with that id, made if need be.
pugi::xml_node child_with_id(pugi::xml_node node, const char* name, const std::string& id) {
  pugi::xml_node found = node.find_child_by_attribute(name, "id", id.c_str());
  if (!found) {
    found = node.append_child(name);
    set(found, "id", id);
  }
  return found;
}

bool is_yes(const std::string& value) {
  return value == "1" || value == "true" || value == "yes" || value == "on" || value == "y";
}

enum class Fate { up, down, failed };

/// The state of the node, which is in the configuration.
Result<pugi::xml_node> state_of(pugi::xml_node cib, const model::ClusterState& state,
                                const std::string& name) {
  const int known = state.find_node(name);
  if (known < 0) {
    const pugi::xml_node added =
        cib.child("status").find_child_by_attribute("node_state", "id", name.c_str());
    if (added.attribute("uname").value() == name) {
      return added;
    }
    return fail(Errc::not_found, "Node '" + name + "' not found");
  }
  const std::string& id = state.nodes[static_cast<std::size_t>(known)].id;
  const pugi::xml_node found = child_with_id(child(cib, "status"), "node_state", id);
  set(found, "uname", name);
  return found;
}

/// Adds a node to the configuration, with its name as its id. Returns its state.
pugi::xml_node add_new_node(pugi::xml_node cib, const std::string& name) {
  set(child_with_id(child(child(cib, "configuration"), "nodes"), "node", name), "uname", name);
  const pugi::xml_node state = child_with_id(child(cib, "status"), "node_state", name);
  set(state, "uname", name);
  return state;
}

Status change_node(pugi::xml_node cib, const model::ClusterState& state, const std::string& name,
                   Fate fate) {
  auto node = state_of(cib, state, name);
  if (!node && fate == Fate::up) {
    node = add_new_node(cib, name);
  }
  if (!node) {
    return node.error();
  }
  if (fate == Fate::down) {
    cib::write_as_down(*node);
    return Done{};
  }
  set(*node, "in_ccm", fate == Fate::up ? "true" : "false");
  set(*node, "crmd", "online");
  set(*node, "join", "member");
  set(*node, "expected", "member");
  return Done{};
}

void change_ticket(pugi::xml_node cib, const std::string& id, const char* name, const char* value) {
  set(child_with_id(child(child(cib, "status"), "tickets"), "ticket_state", id), name, value);
}

struct Operation {
  std::string resource;
  std::string task;
  std::string interval;
  std::string node;
  std::string code;

  std::string key() const { return resource + "_" + task + "_" + interval; }
};

/// RESOURCE_TASK_INTERVAL@NODE=CODE; a resource's name may hold "_", too.
std::optional<Operation> parse(const std::string& text) {
  const std::size_t at = text.find('@');
  const std::size_t equals = text.rfind('=');
  if (at == std::string::npos || equals == std::string::npos || equals < at) {
    return std::nullopt;
  }
  const std::string key = text.substr(0, at);
  const std::size_t second = key.rfind('_');
  const std::size_t first =
      second == std::string::npos || second == 0 ? std::string::npos : key.rfind('_', second - 1);
  if (first == std::string::npos || first == 0) {
    return std::nullopt;
  }
  Operation operation{.resource = key.substr(0, first),
                      .task = key.substr(first + 1, second - first - 1),
                      .interval = key.substr(second + 1),
                      .node = text.substr(at + 1, equals - at - 1),
                      .code = text.substr(equals + 1)};
  const auto is_number = [](const std::string& word) {
    return !word.empty() && word.size() < 10 &&
           word.find_first_not_of("0123456789") == std::string::npos;
  };
  return is_number(operation.interval) && is_number(operation.code) && !operation.task.empty()
             ? std::optional(std::move(operation))
             : std::nullopt;
}

void count_failure(pugi::xml_node node, const Operation& operation, WallTime now,
                   Reported& reported) {
  const std::string id = node.attribute("id").value();
  pugi::xml_node attributes =
      child(child_with_id(node, "transient_attributes", id), "instance_attributes");
  set(attributes, "id", "status-" + id);
  const auto change = [&](const std::string& name, const std::string& value,
                          const std::string& shown) {
    pugi::xml_node pair = attributes.find_child_by_attribute("nvpair", "name", name.c_str());
    if (!pair) {
      pair = attributes.append_child("nvpair");
      set(pair, "id", "status-" + id + "-" + name);
      set(pair, "name", name);
    }
    set(pair, "value", value);
    reported.push_back(
        {formatted("Injecting attribute {}={} into /node_state '{}'", name, shown, id),
         "inject_attr",
         {{"name", name}, {"value", shown}, {"node_path", "/node_state"}, {"cib_node", id}}});
  };
  const std::string suffix =
      formatted("{}#{}_{}", operation.resource, operation.task, operation.interval);
  const pugi::xml_node count =
      attributes.find_child_by_attribute("nvpair", "name", cib::fail_count_name(suffix).c_str());
  change(cib::fail_count_name(suffix), std::to_string(count.attribute("value").as_int() + 1),
         "value++");
  const std::string when = std::to_string(to_unix_seconds(now));
  change(cib::last_failure_name(suffix), when, when);
}

void record(pugi::xml_node history, const Operation& operation, WallTime now) {
  int newest = 0;
  for (const pugi::xml_node op : history.children("lrm_rsc_op")) {
    newest = std::max(newest, op.attribute("call-id").as_int());
  }
  const std::string call = std::to_string(newest + 1);
  const bool failed = operation.code != "0";
  const std::string id = failed                      ? operation.resource + "_last_failure_0"
                         : operation.interval == "0" ? operation.resource + "_last_0"
                                                     : operation.key();
  history.remove_child(history.find_child_by_attribute("lrm_rsc_op", "id", id.c_str()));
  const pugi::xml_node entry = child_with_id(history, "lrm_rsc_op", id);
  set(entry, "operation_key", operation.key());
  set(entry, "operation", operation.task);
  set(entry, "transition-key", call + kKeyTail);
  set(entry, "transition-magic", formatted("0:{};{}{}", operation.code, call, kKeyTail));
  set(entry, "exit-reason", failed ? "Simulated action result" : "");
  set(entry, "call-id", call);
  set(entry, "rc-code", operation.code);
  set(entry, "op-status", "0");
  set(entry, "interval", operation.interval);
  set(entry, "last-rc-change", std::to_string(to_unix_seconds(now)));
  set(entry, "exec-time", "0");
  set(entry, "queue-time", "0");
}

Status inject_operation(pugi::xml_node cib, const model::ClusterState& state,
                        const std::string& text, WallTime now, Reported& reported) {
  const auto operation = parse(text);
  if (!operation) {
    return fail(
        Errc::invalid_input,
        "'" + text + "' is not a valid operation result. Use the form VIP_monitor_10000@node1=7");
  }
  reported.push_back(
      {formatted("Injecting {} into the configuration", text), "inject_spec", {{"spec", text}}});
  auto node = state_of(cib, state, operation->node);
  if (!node) {
    return node.error();
  }
  const auto resource = std::find_if(
      state.resources.begin(), state.resources.end(), [&](const model::Resource& each) {
        return each.id == operation->resource || each.base == operation->resource;
      });
  if (resource == state.resources.end() || resource->variant != model::Variant::primitive) {
    return fail(Errc::not_found, "Invalid resource name: " + operation->resource);
  }
  if (operation->code != "0" && !(operation->code == "7" && operation->interval == "0")) {
    count_failure(*node, *operation, now, reported);
  }
  const std::string name = resource->unique ? resource->id : resource->base;
  const pugi::xml_node history = child_with_id(child(child(*node, "lrm"), "lrm_resources"),
                                               "lrm_resource", name.empty() ? resource->id : name);
  set(history, "class", resource->agent.standard);
  if (!resource->agent.provider.empty()) {
    set(history, "provider", resource->agent.provider);
  }
  set(history, "type", resource->agent.type);
  record(history, *operation, now);
  return Done{};
}

Status inject_nodes(pugi::xml_node cib, const Injections& injections,
                    const model::ClusterState& state, Reported& reported) {
  struct Row {
    const Strings& nodes;
    Fate fate;
    const char* sentence;
    const char* action;
  };
  const std::array<Row, 3> rows = {
      Row{injections.nodes_up, Fate::up, "Bringing node {} online", "Online"},
      Row{injections.nodes_down, Fate::down, "Taking node {} offline", "Offline"},
      Row{injections.nodes_failed, Fate::failed, "Failing node {}", "Failing"}};
  for (const Row& row : rows) {
    for (const std::string& name : row.nodes) {
      if (Status done = change_node(cib, state, name, row.fate); !done) {
        return done;
      }
      std::string sentence = row.sentence;
      sentence.replace(sentence.find("{}"), 2, name);
      reported.push_back({sentence, "modify_node", {{"action", row.action}, {"node", name}}});
    }
  }
  return Done{};
}

void inject_tickets(pugi::xml_node cib, const Injections& injections, Reported& reported) {
  const auto each = [&](const Strings& tickets, const char* name, const char* value,
                        const char* before, const char* after, const char* action) {
    for (const std::string& id : tickets) {
      change_ticket(cib, id, name, value);
      reported.push_back({formatted("{} ticket {}{}", before, id, after),
                          "modify_ticket",
                          {{"action", action}, {"ticket", id}}});
    }
  };
  each(injections.granted, "granted", "true", "Granting", "", "Granting");
  each(injections.revoked, "granted", "false", "Revoking", "", "Revoking");
  each(injections.standby, "standby", "true", "Making", " standby", "Standby");
  each(injections.activated, "standby", "false", "Activating", "", "Activating");
}

void set_watchdog(pugi::xml_node cib, const std::string& value) {
  pugi::xml_node options =
      child(child(child(cib, "configuration"), "crm_config"), "cluster_property_set");
  pugi::xml_node pair = options.find_child_by_attribute("nvpair", "name", "have-watchdog");
  if (!pair) {
    pair = options.append_child("nvpair");
    set(pair, "id", "simulated-have-watchdog");
    set(pair, "name", "have-watchdog");
  }
  set(pair, "value", is_yes(value) ? "true" : "false");
}

}  // namespace

bool Injections::any() const {
  const auto lists = {&nodes_up, &nodes_down, &nodes_failed, &granted,
                      &revoked,  &standby,    &activated,    &operations};
  return !quorum.empty() || !watchdog.empty() ||
         std::any_of(lists.begin(), lists.end(),
                     [](const Strings* each) { return !each->empty(); });
}

Result<std::vector<Injected>> inject(pugi::xml_node cib, const Injections& injections,
                                     const model::ClusterState& state, WallTime now) {
  Reported reported;
  if (!injections.quorum.empty()) {
    set(cib, "have-quorum", is_yes(injections.quorum) ? "1" : "0");
    reported.push_back({"Setting quorum: " + injections.quorum});
  }
  if (!injections.watchdog.empty()) {
    set_watchdog(cib, injections.watchdog);
    reported.push_back({"Setting watchdog: " + injections.watchdog});
  }
  if (const Status done = inject_nodes(cib, injections, state, reported); !done) {
    return done.error();
  }
  inject_tickets(cib, injections, reported);
  for (const std::string& operation : injections.operations) {
    if (const Status done = inject_operation(cib, state, operation, now, reported); !done) {
      return done.error();
    }
  }
  return reported;
}

}  // namespace mainstay::cli::crm
