// SPDX-License-Identifier: Apache-2.0
// A resource's operations: reading them, and looking them up by name and interval.
#include <algorithm>

#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {

using model::Resource;
using model::Values;

namespace {

/// The defaults of each task, for resources of one agent.
std::shared_ptr<const model::OperationDefaults> read_operation_defaults(
    Reading& reading, const model::AgentName& agent) {
  model::OperationDefaults defaults;
  for (const char* task : {"start", "stop", "monitor", "promote", "demote", "notify", "migrate_to",
                           "migrate_from", "reload-agent"}) {
    RuleContext context = reading.rule_context();
    context.agent = &agent;
    context.operation = task;
    context.interval = Duration(0);
    Values meta;
    reading.operation_defaults.add(context, meta);
    if (!meta.empty()) {
      defaults[task] = std::move(meta);
    }
  }
  return std::make_shared<const model::OperationDefaults>(std::move(defaults));
}

/// A stop that failed leaves a resource that may still run: only some answers are one to that.
void check_on_fail(Reading& reading, const Resource& resource, const model::Operation& operation) {
  if (operation.name != "stop") {
    return;
  }
  const auto policy = operation.meta.find("on-fail");
  if (policy != operation.meta.end() &&
      (policy->second == "stop" || policy->second == "standby" || policy->second == "demote")) {
    const std::string problem = "Ignoring on-fail=" + policy->second +
                                " for the stop operation of " + resource.base +
                                ": this value is not allowed for stop";
    auto& known = reading.state.problems;  // instances say the same
    if (std::find(known.begin(), known.end(), problem) == known.end()) {
      known.push_back(problem);
    }
  }
}

/// interval-origin says when a recurring operation is to run, so how long its first run waits.
void read_origin(Reading& reading, model::Operation& operation) {
  if (operation.interval == Duration(0)) {
    return;
  }
  const auto origin = operation.meta.find("interval-origin");
  if (origin == operation.meta.end()) {
    return;
  }
  if (const auto delay = reading.clock.until_next(origin->second, operation.interval)) {
    operation.meta["start-delay"] = std::to_string(delay->count()) + "ms";
  } else {
    reading.state.problems.push_back("Ignoring interval-origin of operation " + operation.id +
                                     ": '" + origin->second + "' is not a valid date");
  }
}

}  // namespace

void read_operations(Reading& reading, pugi::xml_node xml, Resource& resource) {
  const cib::Defaults& defaults = reading.operation_defaults;
  for (const pugi::xml_node raw : reading.ids.resolve(xml.child("operations")).children("op")) {
    const pugi::xml_node op = reading.ids.resolve(raw);
    model::Operation operation;
    cib::add_attributes(op, {"id"}, operation.meta);
    // Of these only its own attributes count, not what op_defaults and blocks add below.
    const auto own = [&](std::string_view name) {
      const auto found = operation.meta.find(name);
      return found == operation.meta.end() ? std::string_view() : found->second;
    };
    operation.id = attr_view(op, "id");
    operation.name = own("name");
    operation.interval = parse_duration(own("interval")).value_or(Duration(0));
    operation.enabled = parse_bool(own("enabled")).value_or(true);
    RuleContext context = reading.rule_context();
    const bool has_blocks = !op.first_child().empty();  // few have, and there are many
    if (has_blocks) {
      read_blocks(op, "instance_attributes", reading.ids, context, operation.parameters);
    }
    context.agent = &resource.agent;
    context.operation = operation.name;
    context.interval = operation.interval;
    if (has_blocks) {
      read_blocks(op, "meta_attributes", reading.ids, context, operation.meta);
    }
    defaults.add(context, operation.meta);
    check_on_fail(reading, resource, operation);
    read_origin(reading, operation);
    resource.operations.push_back(std::move(operation));
  }
  if (defaults.has_rules()) {
    resource.operation_defaults = read_operation_defaults(reading, resource.agent);
  } else if (!defaults.empty()) {
    if (!reading.shared_operation_defaults) {
      reading.shared_operation_defaults = read_operation_defaults(reading, resource.agent);
    }
    resource.operation_defaults = reading.shared_operation_defaults;
  }
}

const model::Operation* find_operation(const Resource& resource, std::string_view task,
                                       Duration interval) {
  for (const bool enabled : {true, false}) {
    for (const model::Operation& operation : resource.operations) {
      if (operation.name == task && operation.interval == interval &&
          operation.enabled == enabled) {
        return &operation;
      }
    }
  }
  // One entry may speak of both halves of a migration.
  return task == "migrate_to" || task == "migrate_from"
             ? find_operation(resource, "migrate", Duration(0))
             : nullptr;
}

const std::string* probe_timeout(const Resource& resource) {
  const model::Operation* most_frequent = nullptr;
  for (const model::Operation& operation : resource.operations) {
    if (operation.name == "monitor" && operation.enabled && operation.interval > Duration(0) &&
        (most_frequent == nullptr || operation.interval < most_frequent->interval)) {
      most_frequent = &operation;
    }
  }
  if (most_frequent == nullptr || find_operation(resource, "monitor", Duration(0)) != nullptr) {
    return nullptr;
  }
  const auto timeout = most_frequent->meta.find("timeout");
  return timeout == most_frequent->meta.end() ? nullptr : &timeout->second;
}

const Values& operation_meta(const Resource& resource, std::string_view task, Duration interval) {
  if (const model::Operation* operation = find_operation(resource, task, interval)) {
    return operation->meta;
  }
  static const Values nothing;
  if (!resource.operation_defaults) {
    return nothing;
  }
  const auto it = resource.operation_defaults->find(task);
  return it == resource.operation_defaults->end() ? nothing : it->second;
}

}  // namespace mainstay::scheduler
