// SPDX-License-Identifier: Apache-2.0
#include "core/cib/serving.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "core/cib/settings.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib {
namespace {

bool is_checkable(const pugi::xml_node& element) {
  return is_one_of(element.name(), {"primitive", "group", "clone", "master", "bundle"});
}

pugi::xml_node find_resource(const pugi::xml_node& parent, std::string_view id) {
  for (const pugi::xml_node child : parent.children()) {
    if (!is_checkable(child)) {
      continue;
    }
    if (const pugi::xml_node found =
            value_of(child, "id") == id ? child : find_resource(child, id)) {
      return found;
    }
  }
  return {};
}

bool has_promotable_replicas(const pugi::xml_node& bundle) {
  return bundle.name() == std::string_view("bundle") &&
         bundle.find_child([](const pugi::xml_node& child) {
           return child.attribute("promoted-max").as_int() > 0 ||
                  child.attribute("masters").as_int() > 0;
         });
}

pugi::xml_node latest_result(const pugi::xml_node& history) {
  pugi::xml_node latest;
  for (const pugi::xml_node entry : history.children("lrm_rsc_op")) {
    if (entry.attribute("op-status").as_int() != model::kOpPending &&
        (!latest ||
         entry.attribute("call-id").as_llong() > latest.attribute("call-id").as_llong())) {
      latest = entry;
    }
  }
  return latest;
}

/// `is_promotable` decides only between `started` and `unpromoted`.
Serving recorded_state(const pugi::xml_node& history, bool is_promotable) {
  const pugi::xml_node latest = latest_result(history);
  if (!latest) {
    return history.attribute(kUnprobed) || history.first_child() ? Serving::unknown
                                                                 : Serving::stopped;
  }
  const std::string_view operation = value_of(latest, "operation");
  const int rc = latest.attribute("rc-code").as_int(model::kOcfUnknown);
  if (latest.attribute("op-status").as_int() != model::kOpDone || operation == "stop" ||
      operation == "migrate_to") {
    return Serving::stopped;
  }
  if (rc == model::kOcfRunningPromoted || rc == model::kOcfDegradedPromoted) {
    return Serving::promoted;
  }
  if (rc != model::kOcfOk && rc != model::kOcfDegraded) {
    return Serving::stopped;
  }
  // A reload is recorded as a start, and leaves the mark.
  if (operation == "promote" || (operation == "start" && history.attribute(kMayBePromoted))) {
    return Serving::promoted;
  }
  return is_promotable ? Serving::unpromoted : Serving::started;
}

class ServingQuery {
 public:
  ServingQuery(const Document& document, const RunningActions& running,
               const BrokenReplicas& broken)
      : tree_(TreeAccess::of(document)), settings_(document), running_(running), broken_(broken) {}

  Serving of(const pugi::xml_node& resource, const std::string& node) const {
    const std::string_view tag = resource.name();
    if (tag == "bundle" || std::string_view(resource.parent().name()) == "bundle") {
      return of_bundle(tag == "bundle" ? resource : resource.parent(), node);
    }
    if (tag == "primitive") {
      return of_primitive(resource, node);
    }
    std::optional<Serving> lowest;
    for (const pugi::xml_node child : resource.children()) {
      if (is_checkable(child)) {
        lowest = std::min(lowest.value_or(Serving::promoted), of(child, node));
      }
    }
    return lowest.value_or(Serving::stopped);
  }

 private:
  Serving of_history(const std::string& node, const std::string& name, bool is_promotable) const {
    if (const auto action = running_.find({node, name}); action != running_.end()) {
      return action->second == model::Task::promote ? Serving::started : Serving::stopped;
    }
    const Serving state = recorded_state(find_history(tree_, node, name), is_promotable);
    return state == Serving::unpromoted && broken_.contains({node, name}) ? Serving::stopped
                                                                          : state;
  }

  /// The names in the node's history that consist of `prefix` and a number.
  std::vector<std::string> numbered(const std::string& node, const std::string& prefix) const {
    std::vector<std::string> names;
    for (const pugi::xml_node history :
         find_node_state(tree_, node).child("lrm").child("lrm_resources").children()) {
      if (const std::string_view name = value_of(history, "id");
          name.starts_with(prefix) &&
          name.find_first_not_of("0123456789", prefix.size()) == std::string_view::npos) {
        names.emplace_back(name);
      }
    }
    return names;
  }

  Serving of_primitive(const pugi::xml_node& primitive, const std::string& node) const {
    const std::string id(value_of(primitive, "id"));
    const bool may_promote =
        settings_.is_in_promotable_clone(primitive) || has_promotable_replicas(primitive.parent());
    if (find_history(tree_, node, id)) {
      return of_history(node, id, may_promote);
    }
    Serving highest = Serving::stopped;
    for (const std::string& instance : numbered(node, id + ":")) {
      highest = std::max(highest, of_history(node, instance, may_promote));
    }
    return highest;
  }

  Serving of_bundle(const pugi::xml_node& bundle, const std::string& node) const {
    const std::string id(value_of(bundle, "id"));
    const pugi::xml_node runtime = bundle.find_child(
        [](const pugi::xml_node& child) { return !child.attribute("image").empty(); });
    const std::string prefix = id + "-" + runtime.name() + "-";
    const pugi::xml_node primitive = bundle.child("primitive");
    Serving highest = Serving::stopped;
    for (const std::string& container : numbered(node, prefix)) {
      Serving state = of_history(node, container, false);
      if (state == Serving::started && primitive) {
        state = of_primitive(primitive, id + "-" + container.substr(prefix.size()));
      }
      highest = std::max(highest, state);
    }
    return highest;
  }

  const Document::Tree& tree_;
  Settings settings_;
  const RunningActions& running_;
  const BrokenReplicas& broken_;
};

}  // namespace

std::optional<Serving> serving_on(const Document& document, const std::string& node,
                                  const std::string& id, const RunningActions& running,
                                  const BrokenReplicas& broken) {
  const pugi::xml_node resource =
      find_resource(document.root().child("configuration").child("resources"), id);
  return resource ? std::optional(ServingQuery(document, running, broken).of(resource, node))
                  : std::nullopt;
}

}  // namespace mainstay::cib
