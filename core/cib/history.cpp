// SPDX-License-Identifier: Apache-2.0
// node_state and lrm history. Which entry an outcome goes to follows Pacemaker's
// pcmk__create_history_xml: a failure goes to RSC_last_failure_0 (and to RSC_last_0 if it was no
// recurring one), a success to RSC_last_0 or RSC_OP_INTERVAL; probes are one-off operations like
// any other.
#include "core/cib/history.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/digest.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib {
namespace {

std::string seconds_of(WallTime time) {
  return std::to_string(to_unix_seconds(time));
}

bool has_failed(const OperationRecord& record) {
  if (record.op_status == model::kOpPending || record.op_status == model::kOpCancelled) {
    return false;
  }
  const int expected = expected_rc(record.transition_key);
  return record.op_status != model::kOpDone || record.rc != (expected < 0 ? 0 : expected);
}

std::string meta_of(const OperationRecord& record, const std::string& name) {
  const auto found = record.meta.find(name);
  return found == record.meta.end() ? std::string() : found->second;
}

/// It has found the resource neither active nor inactive.
bool is_failed_probe(pugi::xml_node entry) {
  if (value_of(entry, "operation") != std::string_view("monitor") ||
      value_of(entry, "interval") != std::string_view("0")) {
    return false;
  }
  const int rc = entry.attribute("rc-code").as_int();
  const bool told = rc == model::kOcfOk || rc == model::kOcfNotRunning ||
                    rc == model::kOcfRunningPromoted || rc == model::kOcfDegraded ||
                    rc == model::kOcfDegradedPromoted;
  return !told || entry.attribute("op-status").as_int() != model::kOpDone;
}

/// A reload counts as the start that it stands for, a failed one as a monitor.
std::string recorded_task(const OperationRecord& record) {
  if (record.operation == "reload" || record.operation == "reload-agent") {
    return record.op_status == model::kOpDone ? "start" : "monitor";
  }
  return record.operation;
}

/// Whether the history shows the role of an instance once it has this record. A monitor that finds
/// the promoted role does not count, because its entry is removed when it is cancelled.
bool settles_role(const OperationRecord& record) {
  if (record.op_status == model::kOpPending || record.operation == "notify" ||
      record.operation.starts_with("reload")) {
    return false;
  }
  return record.operation != "monitor" ||
         (record.op_status == model::kOpDone &&
          (record.rc == model::kOcfOk || record.rc == model::kOcfDegraded ||
           record.rc == model::kOcfNotRunning));
}

/// Removes the marks that the record replaces. The entry of a recurring monitor replaces no
/// evidence, because it is removed when the monitor is cancelled.
void remove_marks(pugi::xml_node history, const OperationRecord& record) {
  if (record.interval == Duration{0} && record.op_status != model::kOpPending &&
      record.operation != "notify") {
    history.remove_attribute(kArrivingFrom);
    history.remove_attribute(kUnprobed);
    history.remove_attribute(kKeptRole);
    if (record.operation != "monitor") {
      history.remove_attribute(kKeptFailure);
    }
  }
  if (settles_role(record)) {
    history.remove_attribute(kMayBePromoted);
  }
}

/// A node without history gets no entry.
void index_histories(const Document::Tree& tree, const std::string& uname) {
  if (tree.histories.contains(uname)) {
    return;
  }
  const pugi::xml_node state = find_node_state(tree, uname);
  for (const pugi::xml_node& resource :
       state.child("lrm").child("lrm_resources").children("lrm_resource")) {
    if (!tree.histories[uname].emplace(value_of(resource, "id"), resource).second) {
      tree.has_duplicate_histories = true;
    }
  }
  for (pugi::xml_node other = state.next_sibling("node_state"); other;
       other = other.next_sibling("node_state")) {
    tree.has_duplicate_histories =
        tree.has_duplicate_histories || value_of(other, "uname") == uname;
  }
}

/// Creates the node_state if it is missing.
ResourceHistory& history_of(Document::Tree& tree, const std::string& uname) {
  if (!tree.histories.contains(uname)) {
    node_state(tree, uname);
    index_histories(tree, uname);
  }
  return tree.histories[uname];
}

void remove_history(Document::Tree& tree, const pugi::xml_node& state, pugi::xml_node history) {
  if (const auto index = tree.histories.find(state.attribute("uname").value());
      index != tree.histories.end()) {
    index->second.erase(history.attribute("id").value());
  }
  if (tree.has_duplicate_histories) {
    tree.forget_indexes();
  }
  history.parent().remove_child(history);
}

pugi::xml_node make_lrm_resource(Document::Tree& tree, const std::string& uname,
                                 const std::string& id) {
  const pugi::xml_node state = node_state(tree, uname);
  pugi::xml_node lrm = state.child("lrm");
  if (!lrm) {
    lrm = pugi::xml_node(state).append_child("lrm");
    set_attribute(lrm, "id", state.attribute("id").value());
  }
  pugi::xml_node resource = child_or_new(lrm, "lrm_resources").append_child("lrm_resource");
  set_attribute(resource, "id", id);
  return resource;
}

pugi::xml_node lrm_resource(Document::Tree& tree, const OperationRecord& record) {
  const pugi::xml_node resource = resource_history(tree, record.node, record.resource);
  write_agent(resource, record.agent);
  return resource;
}

/// What an entry has of its own kind of operation only.
constexpr std::array<std::string_view, 6> kDetails = {"migrate_source",   "migrate_target",
                                                      "op-force-restart", "op-restart-digest",
                                                      "op-secure-params", "op-secure-digest"};
bool is_detail(std::string_view name) {
  return std::find(kDetails.begin(), kDetails.end(), name) != kDetails.end();
}

void write_migration(pugi::xml_node entry, const OperationRecord& record) {
  if (record.operation != "migrate_to" && record.operation != "migrate_from") {
    return;
  }
  for (const char* name : {"migrate_source", "migrate_target"}) {
    if (const std::string value = meta_of(record, name); !value.empty()) {
      set_attribute(entry, name, value);
    }
  }
}

/// The parameters that are in a list of names (" a b "), or that are not.
Pairs chosen(const model::Values& parameters, const std::string& names, bool listed) {
  Pairs some;
  for (const auto& [name, value] : parameters) {
    if ((names.find(" " + name + " ") != std::string::npos) == listed) {
      some.emplace_back(name, value);
    }
  }
  return some;
}

/// By these the scheduler tells what a changed parameter needs.
void write_kinds(pugi::xml_node entry, const OperationRecord& record) {
  if (!record.kinds) {
    return;
  }
  const model::ParameterKinds& kinds = *record.kinds;
  if (kinds.restart && record.interval == Duration{0}) {
    set_attribute(entry, "op-force-restart", *kinds.restart);
    set_attribute(entry, "op-restart-digest",
                  parameters_digest(chosen(record.parameters, *kinds.restart, true), Duration{0},
                                    Duration{0}));
  }
  if (!kinds.secret.empty()) {
    set_attribute(entry, "op-secure-params", kinds.secret);
    set_attribute(entry, "op-secure-digest",
                  parameters_digest(chosen(record.parameters, kinds.secret, false), record.interval,
                                    record.timeout));
  }
}

void write_entry(pugi::xml_node resource, const std::string& id, const OperationRecord& record) {
  pugi::xml_node entry = child_with(resource, "lrm_rsc_op", "id", id);
  if (!entry) {
    entry = resource.append_child("lrm_rsc_op");
  }
  const std::string task = recorded_task(record);
  const bool has_reason = has_failed(record) && !record.exit_reason.empty();
  remove_attributes(entry, [&](std::string_view name) {
    return name == kWatched || (name == "exit-reason" && !has_reason) || is_detail(name);
  });
  AttributeWriter attributes(entry);
  attributes.set("id", id);
  attributes.set("operation_key", operation_key(record.resource, task, record.interval));
  attributes.set("operation", task);
  attributes.set("crm_feature_set", "3.16.2");
  attributes.set("transition-key", record.transition_key);
  attributes.set("transition-magic",
                 formatted("{}:{};{}", record.op_status, record.rc, record.transition_key));
  if (has_reason) {
    attributes.set("exit-reason", record.exit_reason);
  }
  attributes.set("on_node", record.node);
  attributes.set("call-id", std::to_string(record.call_id));
  attributes.set("rc-code", std::to_string(record.rc));
  attributes.set("op-status", std::to_string(record.op_status));
  attributes.set("interval", std::to_string(record.interval.count()));
  attributes.set("last-rc-change", seconds_of(record.last_rc_change));
  attributes.set("exec-time", std::to_string(record.exec_time.count()));
  attributes.set("queue-time", std::to_string(record.queue_time.count()));
  write_migration(entry, record);
  if (record.watched) {
    attributes.set(kWatched, "true");
  }
  attributes.set("op-digest",
                 parameters_digest(record.parameters, record.interval, record.timeout));
  write_kinds(entry, record);
}

bool is_good(pugi::xml_node entry) {
  return entry.attribute("op-status").as_int(-1) == model::kOpDone &&
         entry.attribute("rc-code").as_int(-1) == 0;
}

/// That a failure is over is said by the start or promotion after it, not by a demotion, which
/// would take its place: there it stays beside, as long as nothing else says so.
void keep_end_of_failure(pugi::xml_node resource, const OperationRecord& record) {
  const auto entry = [&](const char* name) {
    return child_with(resource, "lrm_rsc_op", "id", record.resource + name);
  };
  if (record.operation == "demote") {
    const pugi::xml_node last = entry("_last_0");
    const std::string_view task = value_of(last, "operation");
    if (entry("_last_failure_0") && (task == "start" || task == "promote") && is_good(last)) {
      resource.remove_child(entry("_recovered_0"));
      set_attribute(last, "id", record.resource + "_recovered_0");
    }
  } else if (record.interval == Duration{0} && record.op_status == model::kOpDone &&
             record.operation != "monitor" && record.operation != "notify") {
    resource.remove_child(entry("_recovered_0"));
  }
}

/// While its node is shut down in order, a resource may be kept for it.
void write_lock(pugi::xml_node resource, const OperationRecord& record) {
  if (record.op_status == model::kOpPending) {
    return;
  }
  const std::string since = meta_of(record, "shutdown-lock");
  if (record.operation == "stop" && !since.empty() && !has_failed(record)) {
    set_attribute(resource, kShutdownLock, since);
  } else if (record.operation == "start") {
    resource.remove_attribute(kShutdownLock);
  }
}

}  // namespace

pugi::xml_node find_history(const Document::Tree& tree, const std::string& uname,
                            const std::string& id) {
  index_histories(tree, uname);
  const auto of_node = tree.histories.find(uname);
  if (of_node == tree.histories.end()) {
    return {};
  }
  const auto found = of_node->second.find(id);
  return found == of_node->second.end() ? pugi::xml_node() : found->second;
}

pugi::xml_node resource_history(Document::Tree& tree, const std::string& uname,
                                const std::string& id) {
  pugi::xml_node& resource = history_of(tree, uname)[id];
  if (!resource) {
    resource = make_lrm_resource(tree, uname, id);
  }
  return resource;
}

void write_agent(pugi::xml_node history, const model::AgentName& agent) {
  AttributeWriter attributes(history);
  attributes.set("type", agent.type);
  attributes.set("class", agent.standard);
  if (agent.provider.empty()) {
    history.remove_attribute("provider");
  } else {
    attributes.set("provider", agent.provider);
  }
}

std::string operation_key(const std::string& resource, const std::string& operation,
                          Duration interval) {
  return formatted("{}_{}_{}", resource, operation, interval.count());
}

int expected_rc(const std::string& transition_key) {
  std::string_view rest = transition_key;
  for (int colons = 0; colons < 2; ++colons) {
    const auto colon = rest.find(':');
    if (colon == std::string_view::npos) {
      return -1;
    }
    rest.remove_prefix(colon + 1);
  }
  int rc = -1;
  const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), rc);
  const bool whole = end != rest.data() + rest.size() && *end == ':';
  return error == std::errc() && whole ? rc : -1;
}

void record_operation(Document& document, const OperationRecord& record) {
  const pugi::xml_node resource = lrm_resource(TreeAccess::of(document), record);
  keep_end_of_failure(resource, record);
  write_lock(resource, record);
  write_operation(resource, record);
  document.count_status_update();
}

void record_arrival(Document& document, const OperationRecord& migrate_to) {
  const OperationRecord there{.node = meta_of(migrate_to, "migrate_target"),
                              .resource = migrate_to.resource,
                              .agent = migrate_to.agent};
  set_attribute(lrm_resource(TreeAccess::of(document), there), kArrivingFrom, migrate_to.node);
  document.count_status_update();
}

void write_operation(pugi::xml_node resource, const OperationRecord& record) {
  remove_marks(resource, record);
  const bool recurring = record.interval.count() > 0;
  const std::string last = record.resource + "_last_0";
  if (record.operation == "notify") {
    // Pacemaker keeps nothing of it.
  } else if (has_failed(record)) {
    write_entry(resource, record.resource + "_last_failure_0", record);
    if (!recurring) {
      write_entry(resource, last, record);
    }
  } else {
    const std::string key = operation_key(record.resource, recorded_task(record), record.interval);
    write_entry(resource, recurring ? key : last, record);
  }
}

void forget_promoted_monitors(Document& document, const std::string& node,
                              const std::string& resource) {
  pugi::xml_node history = find_history(TreeAccess::of(document), node, resource);
  const auto shows_promoted = [](const pugi::xml_node& entry) {
    return entry.attribute("interval").as_llong() > 0 &&
           entry.attribute("rc-code").as_int() == model::kOcfRunningPromoted &&
           !value_of(entry, "id").ends_with("_last_failure_0");
  };
  while (history.remove_child(history.find_child(shows_promoted))) {
    document.count_status_update();
  }
}

void forget_operation(Document& document, const std::string& node, const std::string& resource,
                      const std::string& operation, Duration interval) {
  ResourceHistory& history = history_of(TreeAccess::of(document), node);
  if (const auto found = history.find(resource); found != history.end()) {
    const std::string id = operation_key(resource, operation, interval);
    found->second.remove_child(child_with(found->second, "lrm_rsc_op", "id", id));
  }
  document.count_status_update();
}

void forget_failure(Document& document, const std::string& node, const std::string& resource) {
  Document::Tree& tree = TreeAccess::of(document);
  for_each_node_state(tree, node, [&](const pugi::xml_node& state) {
    const pugi::xml_node resources = state.child("lrm").child("lrm_resources");
    pugi::xml_node next;
    for (pugi::xml_node history = resources.child("lrm_resource"); history; history = next) {
      next = history.next_sibling("lrm_resource");
      const std::string id(value_of(history, "id"));
      if (id != resource && !id.starts_with(resource + ":")) {
        continue;
      }
      history.remove_child(child_with(history, "lrm_rsc_op", "id", id + "_last_failure_0"));
      const pugi::xml_node last = child_with(history, "lrm_rsc_op", "id", id + "_last_0");
      if (is_failed_probe(last)) {
        history.remove_child(last);
      }
      if (!history.first_child() && !history.attribute(kShutdownLock) &&
          !history.attribute(kArrivingFrom) && !history.attribute(kUnprobed)) {
        remove_history(tree, state, history);
      }
    }
  });
  document.count_status_update();
}

void forget_resource(Document& document, const std::string& node, const std::string& resource) {
  Document::Tree& tree = TreeAccess::of(document);
  for_each_node_state(tree, node, [&](const pugi::xml_node& state) {
    const auto next = [&] {
      const pugi::xml_node indexed =
          node.empty() ? pugi::xml_node() : find_history(tree, node, resource);
      return node.empty() || tree.has_duplicate_histories
                 ? child_with(state.child("lrm").child("lrm_resources"), "lrm_resource", "id",
                              resource)
                 : indexed;
    };
    while (const pugi::xml_node history = next()) {
      remove_history(tree, state, history);
    }
  });
  document.count_status_update();
}

void update_node_state(Document& document, const NodeStateUpdate& update) {
  pugi::xml_node state = node_state(TreeAccess::of(document), update.uname, update.id);
  if (!update.id.empty()) {
    set_attribute(state, "id", update.id);
  }
  if (update.in_ccm) {
    const bool comes = *update.in_ccm && value_of(state, "in_ccm") != std::string_view("true");
    set_attribute(state, "in_ccm", *update.in_ccm ? "true" : "false");
    if (comes && update.seen) {
      set_attribute(state, kPendingSince, seconds_of(*update.seen));
    }
  }
  if (!update.in_ccm.value_or(true) || update.crmd_online.value_or(false)) {
    state.remove_attribute(kPendingSince);
  }
  if (update.crmd_online) {
    state.remove_attribute(kAbsent);
    set_attribute(state, "crmd", *update.crmd_online ? "online" : "offline");
  }
  set_attribute(state, "crm-debug-origin", kDebugOrigin);
  if (update.join) {
    set_attribute(state, "join", *update.join);
  }
  if (update.expected) {
    set_attribute(state, "expected", *update.expected);
  }
  document.count_status_update();
}

void forget_node_history(Document& document, const std::string& uname) {
  Document::Tree& tree = TreeAccess::of(document);
  tree.forget_indexes();
  if (pugi::xml_node state = find_node_state(tree, uname)) {
    pugi::xml_node resources = state.child("lrm").child("lrm_resources");
    pugi::xml_node next;
    for (pugi::xml_node history = resources.first_child(); history; history = next) {
      next = history.next_sibling();
      if (history.attribute(kShutdownLock)) {
        history.remove_children();
        history.remove_attribute(kArrivingFrom);
        history.remove_attribute(kUnprobed);
        history.remove_attribute(kMayBePromoted);
      } else {
        resources.remove_child(history);
      }
    }
    if (!resources.first_child()) {
      state.remove_child("lrm");
    }
    state.remove_child("transient_attributes");
  }
  document.count_status_update();
}

}  // namespace mainstay::cib
