// SPDX-License-Identifier: Apache-2.0
#include "core/cib/kept_failures.h"

#include <algorithm>
#include <set>
#include <sstream>

#include <pugixml.hpp>

#include "core/cib/evidence.h"
#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/cib/unfinished.h"
#include "core/model/healing_step.h"
#include "core/model/operation_codes.h"
#include "core/model/setback.h"

namespace mainstay::cib {
namespace {

/// Without the marks of its cause, a fail count that would end by itself would last.
bool describes_failure(std::string_view attribute) {
  return !failed_resource(attribute).empty() || attribute.starts_with(model::kOutagePrefix) ||
         attribute.starts_with(model::kEarlyFailurePrefix) ||
         attribute.starts_with(model::kHealingPrefix);
}

pugi::xml_node failure_entry_of(const pugi::xml_node& history) {
  return child_with(history, "lrm_rsc_op", "id",
                    std::string(value_of(history, "id")) + "_last_failure_0");
}

/// Empty if the entry is that of a probe, which is repeated.
std::string failure_text(const pugi::xml_node& history) {
  const pugi::xml_node failure = failure_entry_of(history);
  if (!failure || (value_of(failure, "operation") == "monitor" &&
                   failure.attribute("interval").as_llong() == 0)) {
    return {};
  }
  const bool is_recovered = history.find_child([&](const pugi::xml_node& entry) {
    const std::string_view task = value_of(entry, "operation");
    // A pending start has replaced the entry of the stop.
    return entry.attribute("op-status").as_int() == model::kOpPending
               ? task == "start" || task == "promote"
               : task != "notify" && entry.attribute("call-id").as_llong() >
                                         failure.attribute("call-id").as_llong();
  });
  pugi::xml_document copy;
  copy.append_copy(failure).attribute("call-id") = is_recovered ? 0 : 1;
  std::ostringstream text;
  copy.first_child().print(text, "", pugi::format_raw);
  return text.str();
}

/// Makes the entry that of a successful stop.
void write_stop(pugi::xml_node entry) {
  const std::string transition = "0:0:0:" + std::string(36, '0');
  entry.remove_attribute("exit-reason");
  set_attribute(entry, "operation_key", std::string(value_of(entry.parent(), "id")) + "_stop_0");
  set_attribute(entry, "operation", "stop");
  set_attribute(entry, "transition-key", transition);
  set_attribute(entry, "transition-magic", "0:0;" + transition);
  for (const char* name : {"interval", "rc-code", "op-status"}) {
    set_attribute(entry, name, "0");
  }
}

/// For the scheduler, only a stop ends a failure as its recovery did. A probe that finds the
/// resource active does not end it, and one that does not find it also lifts on-fail=standby.
void add_recovery(pugi::xml_node history, const pugi::xml_node& failure, pugi::xml_node probe) {
  probe.attribute("call-id") = std::max(probe.attribute("call-id").as_llong(), 2LL);
  if (probe.attribute("rc-code").as_int() == model::kOcfNotRunning) {
    write_stop(probe);
    return;
  }
  const pugi::xml_node stop = history.append_copy(failure);
  set_attribute(stop, "id", std::string(value_of(history, "id")) + "_recovery_0");
  set_attribute(stop, "call-id", "1");
  write_stop(stop);
}

/// A probe reports a generic error while the last action has not succeeded. That is the same
/// failure, so the status shows it only once.
void record_as_active(pugi::xml_node probe) {
  if (probe.attribute("rc-code").as_int() == model::kOcfErrGeneric &&
      probe.attribute("op-status").as_int() == 0) {
    probe.remove_attribute("exit-reason");
    set_attribute(probe, "rc-code", "0");
    set_attribute(probe, "transition-magic",
                  "0:0;" + std::string(value_of(probe, "transition-key")));
  }
}

std::optional<int> monitored_role(const pugi::xml_node& history) {
  if (const pugi::xml_attribute kept = history.attribute(kKeptRole)) {
    return kept.as_int();
  }
  pugi::xml_node latest;
  for (const pugi::xml_node& entry : history.children("lrm_rsc_op")) {
    if (value_of(entry, "operation") == "notify") {
      continue;
    }
    if (entry.attribute("op-status").as_int() == model::kOpPending &&
        value_of(entry, "operation") != "monitor") {
      return std::nullopt;
    }
    if (entry.attribute("call-id").as_llong() >= latest.attribute("call-id").as_llong()) {
      latest = entry;
    }
  }
  const int rc = expected_rc(std::string(value_of(latest, "transition-key")));
  const bool is_monitored = value_of(latest, "operation") == "monitor" &&
                            latest.attribute("interval").as_llong() > 0 &&
                            (rc == model::kOcfOk || rc == model::kOcfRunningPromoted);
  return is_monitored ? std::optional(rc) : std::nullopt;
}

}  // namespace

std::map<std::string, FailureAttributes> failure_attributes(const Document& document) {
  std::map<std::string, FailureAttributes> found;
  for_each_node_state(TreeAccess::of(document), "", [&found](const pugi::xml_node& state) {
    for (const pugi::xml_node& pair :
         state.child("transient_attributes").child("instance_attributes")) {
      if (const std::string_view name = value_of(pair, "name"); describes_failure(name)) {
        found[std::string(value_of(state, "uname"))].emplace(name, value_of(pair, "value"));
      }
    }
  });
  return found;
}

Failures counted_failures(const Document& document, const std::string& node) {
  std::set<std::string, std::less<>> counted;
  for (const auto& [name, value] : transient_attributes(document, node)) {
    if (const std::string_view resource = failed_resource(name); !resource.empty()) {
      counted.emplace(resource);
    }
  }
  Failures failures;
  const pugi::xml_node state =
      counted.empty() ? pugi::xml_node() : find_node_state(TreeAccess::of(document), node);
  for (const pugi::xml_node& history : state.child("lrm").child("lrm_resources")) {
    // The replica itself writes the history of a connection.
    if (!counted.contains(value_of(history, "id")) || value_of(history, "type") == "remote") {
      continue;
    }
    std::string text(value_of(history, kKeptFailure));
    if (text = text.empty() ? failure_text(history) : text; !text.empty()) {
      failures.emplace(value_of(history, "id"), std::move(text));
    }
  }
  return failures;
}

void keep_failures(Document& document, const std::string& node, const Failures& failures) {
  for (const auto& [resource, text] : failures) {
    mark_unprobed(document, {{.node = node, .resource = resource, .may_be_promoted = false}},
                  model::Erasure::join);
    set_attribute(resource_history(TreeAccess::of(document), node, resource), kKeptFailure, text);
  }
}

bool has_kept_failure(const Document& document, const std::string& node,
                      const std::string& resource) {
  return !find_history(TreeAccess::of(document), node, resource).attribute(kKeptFailure).empty();
}

bool restore_failure(Document& document, const std::string& node, const std::string& resource) {
  pugi::xml_node history = find_history(TreeAccess::of(document), node, resource);
  if (!history.attribute(kKeptFailure)) {
    return false;
  }
  pugi::xml_document kept;
  kept.load_string(history.attribute(kKeptFailure).value());
  history.remove_attribute(kKeptFailure);
  const pugi::xml_node probe = last_action_of(history);
  const int rc = probe.attribute("rc-code").as_int(model::kOcfUnknown);
  const bool has_state =
      rc == model::kOcfOk || rc == model::kOcfNotRunning || rc == model::kOcfRunningPromoted;
  // The probe after a failed start or stop often fails too, and must not end its on-fail policy.
  const bool is_recovered = kept.first_child().attribute("call-id").as_int() == 0;
  // A probe that has run disproves that the agent is missing.
  if (kept.first_child().name() != std::string_view("lrm_rsc_op") ||
      kept.first_child().attribute("op-status").as_int() == model::kOpNotInstalled || !probe ||
      (is_recovered && !has_state)) {
    return false;
  }
  history.remove_child(failure_entry_of(history));
  const pugi::xml_node failure = history.append_copy(kept.first_child());
  const long long call = probe.attribute("call-id").as_llong();
  if (!is_recovered) {
    failure.attribute("call-id") = call;
    probe.attribute("call-id") = call - 1;
    record_as_active(probe);
  } else {
    add_recovery(history, failure, probe);
  }
  document.count_status_update();
  return true;
}

std::string no_answer_from(const std::string& node) {
  return "no answer from " + node;
}

bool forget_unanswered(Document& document, const std::string& node) {
  const auto is_unanswered = [reason = no_answer_from(node)](const pugi::xml_node& entry) {
    return entry.attribute("op-status").as_int() ==
               static_cast<int>(model::OperationStatus::timed_out) &&
           value_of(entry, "exit-reason") == reason;
  };
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  bool has_any = false;
  for (pugi::xml_node history : state.child("lrm").child("lrm_resources")) {
    if (const pugi::xml_node failure = failure_entry_of(history); is_unanswered(failure)) {
      clear_failures(document, node, std::string(value_of(history, "id")),
                     std::string(value_of(failure, "operation")),
                     Duration{failure.attribute("interval").as_llong()});
      history.remove_child(failure);
      has_any = true;
    }
    if (const pugi::xml_node last = last_action_of(history); is_unanswered(last)) {
      last.attribute("op-status") = model::kOpPending;
    }
  }
  return has_any;
}

MonitoredRoles monitored_roles(const Document& document, const std::string& node) {
  MonitoredRoles roles;
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  for (const pugi::xml_node& history : state.child("lrm").child("lrm_resources")) {
    if (const std::optional<int> rc = monitored_role(history);
        rc && value_of(history, "type") != "remote") {
      roles.emplace(value_of(history, "id"), *rc);
    }
  }
  return roles;
}

void keep_roles(Document& document, const std::string& node, const MonitoredRoles& roles) {
  for (const auto& [resource, rc] : roles) {
    set_attribute(resource_history(TreeAccess::of(document), node, resource), kKeptRole,
                  std::to_string(rc));
  }
}

std::optional<int> kept_role(const Document& document, const std::string& node,
                             const std::string& resource) {
  const pugi::xml_attribute kept =
      find_history(TreeAccess::of(document), node, resource).attribute(kKeptRole);
  return kept ? std::optional(kept.as_int()) : std::nullopt;
}

}  // namespace mainstay::cib
