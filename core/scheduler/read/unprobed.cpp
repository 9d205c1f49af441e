// SPDX-License-Identifier: Apache-2.0
// Resources that may be active on a node although they have no history there (core/cib/evidence.h).
// A CIB that Pacemaker wrote has none.
#include "core/cib/status.h"
#include "core/scheduler/read/history.h"

namespace mainstay::scheduler {
namespace {

/// The primitive whose results are recorded under this name, or -1. For an anonymous clone, this is
/// a member of the first instance.
int primitive_recorded_as(Reading& reading, const std::string& name, int node) {
  const int exact = reading.resource_by_id.find(name);
  const int index = exact >= 0 ? exact : reading.resource_by_id.find(name + ":0");
  if (index < 0 || reading.resource(index).variant != model::Variant::primitive) {
    return -1;
  }
  const int top = top_below_bundle(reading.state, index);
  const model::Resource& around = reading.resource(top);
  const bool is_anonymous = around.variant == model::Variant::clone && !around.unique;
  if (reading.resource(index).removed) {
    return exact;
  }
  if (is_anonymous != (exact < 0)) {
    return -1;
  }
  return is_anonymous && around.parent >= 0 ? find_for_history(reading, name, node) : index;
}

/// The scheduler probes nothing in a guest that is shutting down, or whose container has failed.
bool can_be_probed(Reading& reading, int index) {
  const model::NodeState& node = reading.node(index);
  const int container =
      node.remote_resource < 0 ? -1 : reading.resource(node.remote_resource).container_index;
  return node.online && !node.absent &&
         (container < 0 || !(node.shutdown || reading.resource(container).failed));
}

bool is_assumed_active(Reading& reading, pugi::xml_node history, int node) {
  return !history.child("lrm_rsc_op") &&
         (!can_be_probed(reading, node) || is_true(attr(reading.cib, cib::kUnprobedAreActive)));
}

bool has_only_monitors(pugi::xml_node history) {
  const auto is_not_recurring = [](pugi::xml_node entry) {
    return entry.attribute("interval").as_llong() == 0;
  };
  return history.child("lrm_rsc_op") && !history.find_child(is_not_recurring);
}

void read_mark(Reading& reading, pugi::xml_node xml, int node) {
  const std::string name = attr(xml, "id");
  const bool is_assumed = is_assumed_active(reading, xml, node);
  int index = is_assumed ? find_for_history(reading, name, node)
                         : primitive_recorded_as(reading, name, node);
  if (index < 0) {
    index = read_removed_resource(reading, xml);
  }
  if (is_assumed) {
    if (reading.resource(index).id != name) {
      reading.resource(index).history_id = name;
    }
    HistoryReading(reading, index, node).assume_active(!xml.attribute(cib::kMayBePromoted).empty());
  } else if (can_be_probed(reading, node)) {
    reading.node(node).unprobed.push_back(
        {.resource = index,
         .erasure = model::erasure_named(attr_view(xml, cib::kUnprobed)),
         .has_only_monitors = has_only_monitors(xml)});
  }
}

}  // namespace

void HistoryReading::assume_active(bool is_promoted) {
  if (resource().role < model::Role::started) {
    set_active();
  }
  if (is_promoted) {
    set_promoted_if_active();
  }
  finish();
}

void note_unprobed(Reading& reading, pugi::xml_node xml, int node) {
  if (is_assumed_active(reading, xml, node) && !xml.attribute(cib::kArrivingFrom)) {
    read_mark(reading, xml, node);
  } else {
    reading.unprobed.emplace_back(xml, node);
  }
}

void read_unprobed(Reading& reading) {
  for (const auto& [xml, node] : reading.unprobed) {
    read_mark(reading, xml, node);
  }
}

}  // namespace mainstay::scheduler
