// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/operations.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/mistakes.h"
#include "core/cib_edit/option_check.h"

namespace mainstay::cib_edit {
namespace {

constexpr const char* kCheckLevel = "OCF_CHECK_LEVEL";

/// Mistyped names would be written and never run. pcs accepts any name, and scripts rely on that.
Status check_operation(CibChange& change, const OperationArguments& operation, bool force) {
  const Strings known = {"start",  "stop",       "monitor",      "promote", "demote",
                         "notify", "migrate_to", "migrate_from", "reload",  "reload-agent"};
  const bool is_known = std::ranges::count(known, operation.name) > 0;
  Strings errors = operation_errors(operation);
  if (!force && operation.name.contains('=')) {
    errors.push_back(formatted("the name of the operation is missing. Did you mean 'monitor {}'?",
                               operation.name));
  } else if (!force && !is_known && !is_manual_action(operation.name) &&
             !likely_name(operation.name, known).empty()) {
    errors.push_back(
        formatted("'{}' is not a valid operation name value: the cluster never runs this "
                  "operation, use --force to override",
                  operation.name));
  } else if (!is_known && cib::parse_duration(interval_of(operation)) == Duration{0}) {
    change.warnings.push_back(formatted(
        "the operation '{}' has no effect, because the cluster never runs it", operation.name));
  }
  return errors.empty() ? Status(Done{}) : fail(Errc::invalid_input, join(errors, "\nError: "));
}

/// Operations of one name must have different intervals, regardless of their roles.
Status check_intervals(const std::string& resource, const std::vector<pugi::xml_node>& kept,
                       const std::vector<OperationArguments>& fresh) {
  std::set<std::pair<std::string, Duration>> taken;
  const auto is_free = [&](const std::string& name, const std::string& interval) {
    return taken.emplace(name, cib::parse_duration(interval).value_or(Duration(0))).second;
  };
  for (const pugi::xml_node& op : kept) {
    is_free(op.attribute("name").value(), op.attribute("interval").value());
  }
  for (const OperationArguments& operation : fresh) {
    if (!is_free(operation.name, interval_of(operation))) {
      return fail(Errc::already_exists,
                  formatted("operation {0} with interval {1} already specified for {2}. To change "
                            "it, run: mainstay resource update {2} op {0} interval={1} NAME=VALUE",
                            operation.name, interval_of(operation), resource));
    }
  }
  return Done{};
}

/// `next`: in front of which it goes; null: last.
void create_operation(CibChange& change, const cib::Document& cib, const pugi::xml_node& primitive,
                      const OperationArguments& operation, const pugi::xml_node& next = {}) {
  pugi::xml_document scratch;
  const pugi::xml_node operations = primitive.child("operations");
  const pugi::xml_node parent = operations ? scratch.root() : scratch.append_child("operations");
  append_operation(parent, operation,
                   free_id(cib, id_of(primitive) + "-" + operation.name + "-interval-" +
                                    interval_of(operation)));
  // Ids by which other tools find what `op add` has written.
  const pugi::xml_node op = operations ? scratch.first_child() : parent.first_child();
  if (pugi::xml_node level = op.child("instance_attributes")) {
    pugi::xml_node pair = level.first_child();
    level.attribute("id") = ("params-" + id_of(op)).c_str();
    pair.attribute("id") =
        formatted("{}-{}-{}", id_of(op), kCheckLevel, pair.attribute("value").value()).c_str();
  }
  cib::Edit edit;
  // The operations element has no id of its own, so it is named through its resource.
  edit.path = operations ? path_of(primitive) + "/operations" : path_of(primitive);
  edit.xml = xml_text(scratch.first_child());
  edit.before = id_of(next);
  change.edits.push_back(edit);
}

}  // namespace

std::string interval_of(const OperationArguments& operation) {
  const auto found = operation.options.find("interval");
  if (found != operation.options.end()) {
    return found->second;
  }
  return operation.name == "monitor" ? "60s" : "0s";
}

bool is_manual_action(const std::string& name) {
  return cib::is_one_of(name, {"restart", "try-restart", "force-reload", "status", "recover",
                               "validate-all", "meta-data"});
}

Strings operation_errors(const OperationArguments& operation) {
  Strings errors;
  for (const auto& [name, value] : operation.options) {
    const cib::Option* const option = cib::find_option(cib::OptionOwner::operation, name);
    const std::string problem = option == nullptr
                                    ? unknown_option_text(cib::OptionOwner::operation,
                                                          "resource operation option", name, value)
                                    : value_error(*option, name, value);
    if (!problem.empty()) {
      errors.push_back(problem);
    }
  }
  if (operation.options.contains("interval-origin") && operation.options.contains("start-delay")) {
    errors.emplace_back(
        "Only one of resource operation options 'interval-origin' and 'start-delay' can be used");
  }
  return errors;
}

void append_operation(pugi::xml_node operations, const OperationArguments& operation,
                      const std::string& id) {
  pugi::xml_node op = operations.append_child("op");
  op.append_attribute("name") = operation.name.c_str();
  op.append_attribute("interval") = interval_of(operation).c_str();
  for (const auto& [name, value] : operation.options) {
    if (name != "name" && name != "interval" && name != "id" && name != kCheckLevel) {
      op.append_attribute(name.c_str()) =
          (name == "role" && !role_word(value).empty() ? role_word(value) : value).c_str();
    }
  }
  const auto given = operation.options.find("id");
  const std::string& own = given == operation.options.end() ? id : given->second;
  op.append_attribute("id") = own.c_str();
  const auto level = operation.options.find(kCheckLevel);
  if (level != operation.options.end()) {
    append_nvpairs(op, "instance_attributes", own + "-instance_attributes",
                   {{kCheckLevel, level->second}});
  }
}

Status update_operations(CibChange& change, const cib::Document& cib,
                         const pugi::xml_node& primitive,
                         const std::vector<OperationArguments>& operations, bool force) {
  const auto present = primitive.child("operations").children("op");
  std::vector<pugi::xml_node> kept(present.begin(), present.end());
  std::vector<OperationArguments> written;
  for (const OperationArguments& operation : operations) {
    if (Status possible = check_operation(change, operation, force); !possible) {
      return possible;
    }
    const auto named = [&](const char* option) {
      const auto given = operation.options.find(option);
      return given == operation.options.end() ? std::string() : given->second;
    };
    const auto is_same = [&](const pugi::xml_node& op) {
      return operation.name == op.attribute("name").value() &&
             role_word(op.attribute("role").value()) == role_word(named("role"));
    };
    auto same = std::find_if(kept.begin(), kept.end(), [&](const pugi::xml_node& op) {
      return is_same(op) && named("interval") == op.attribute("interval").value();
    });
    if (same == kept.end()) {
      same = std::find_if(kept.begin(), kept.end(), is_same);
    }
    const pugi::xml_node target = same == kept.end() ? pugi::xml_node() : *same;
    OperationArguments fresh = operation;
    if (target) {
      kept.erase(same);
      remove_element(change.edits, target);
      fresh.options.try_emplace("interval", target.attribute("interval").value());
      const std::string wanted =
          formatted("{}-{}-interval-{}", id_of(primitive), fresh.name, interval_of(fresh));
      fresh.options.try_emplace("id", wanted == id_of(target) ? wanted : free_id(cib, wanted));
    }
    pugi::xml_node next = target.next_sibling("op");
    while (next && !std::ranges::contains(kept, next)) {
      next = next.next_sibling("op");  // replaced, too
    }
    create_operation(change, cib, primitive, fresh, next);
    written.push_back(std::move(fresh));
  }
  return check_intervals(id_of(primitive), kept, written);
}

Result<CibChange> add_operation(const cib::Document& cib, const std::string& id,
                                const OperationArguments& operation, bool force) {
  const pugi::xml_node primitive = find_resource(cib, id);
  if (!primitive || std::string_view(primitive.name()) != "primitive") {
    return no_such_resource(id);
  }
  CibChange change;
  if (const Status possible = check_operation(change, operation, force); !possible) {
    return possible.error();
  }
  const auto present = primitive.child("operations").children("op");
  if (const Status possible = check_intervals(id, {present.begin(), present.end()}, {operation});
      !possible) {
    return possible.error();
  }
  create_operation(change, cib, primitive, operation);
  return change;
}

Result<CibChange> remove_operation(const cib::Document& cib, const std::string& id) {
  const pugi::xml_node operation = find_by_id(cib, id);
  if (std::string_view(operation.name()) != "op") {
    return fail(Errc::not_found, "unable to find operation id: " + id);
  }
  CibChange change;
  remove_element(change.edits, operation);
  return change;
}

Result<CibChange> remove_operation(const cib::Document& cib, const std::string& id,
                                   const OperationArguments& operation) {
  const pugi::xml_node primitive = find_resource(cib, id);
  if (!primitive || std::string_view(primitive.name()) != "primitive") {
    return no_such_resource(id);
  }
  CibChange change;
  Strings present;
  for (const pugi::xml_node op : primitive.child("operations").children("op")) {
    present.push_back(formatted("{} interval={}", op.attribute("name").value(),
                                op.attribute("interval").value()));
    const bool fits =
        std::all_of(operation.options.begin(), operation.options.end(), [&](const auto& option) {
          return option.second == op.attribute(option.first.c_str()).value();
        });
    if (operation.name == op.attribute("name").value() && fits) {
      remove_element(change.edits, op);
    }
  }
  if (change.edits.empty()) {
    return fail(Errc::not_found,
                formatted("Unable to find operation matching: {} of {}. It has {}", operation.name,
                          id, present.empty() ? "none" : quoted_list(present)));
  }
  return change;
}

}  // namespace mainstay::cib_edit
