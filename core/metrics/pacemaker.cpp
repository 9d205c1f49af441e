// SPDX-License-Identifier: Apache-2.0
// The subsystem "pacemaker" of ha_cluster_exporter, which reads the same two documents.
#include <array>
#include <ctime>
#include <limits>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/metrics/families.h"
#include "core/model/score.h"

namespace mainstay::metrics {
namespace {

constexpr double kInfinite = std::numeric_limits<double>::infinity();

std::string value(const pugi::xml_node& node, const char* name) {
  return node.attribute(name).value();
}

double score(const std::string& text) {
  const int number = cib::parse_score(text).value_or(0);
  return number >= model::kInfinity ? kInfinite : number <= -model::kInfinity ? -kInfinite : number;
}

void add_nodes(Exposition& to, const pugi::xml_node& nodes) {
  to.begin("ha_cluster_pacemaker_nodes", "gauge",
           "The status of each node in the cluster; 1 means the node is in that status, 0 "
           "otherwise");
  constexpr auto kStates =
      std::to_array<std::pair<const char*, const char*>>({{"dc", "is_dc"},
                                                          {"expected_up", "expected_up"},
                                                          {"maintenance", "maintenance"},
                                                          {"online", "online"},
                                                          {"pending", "pending"},
                                                          {"shutdown", "shutdown"},
                                                          {"standby", "standby"},
                                                          {"standby_onfail", "standby_onfail"},
                                                          {"unclean", "unclean"}});
  for (const pugi::xml_node& node : nodes.children("node")) {
    for (const auto& [status, attribute] : kStates) {
      to.add({{"node", value(node, "name")}, {"status", status}, {"type", value(node, "type")}},
             value(node, attribute) == "true" ? 1 : 0);
    }
  }
}

struct Collective {
  std::string group;
  std::string clone;
};

void add_resource(Exposition& to, const pugi::xml_node& resource, const Collective& in) {
  for (const char* status : {"active", "blocked", "failed", "failure_ignored", "orphaned"}) {
    to.add({{"agent", value(resource, "resource_agent")},
            {"clone", in.clone},
            {"group", in.group},
            {"managed", value(resource, "managed")},
            {"node", value(resource.child("node"), "name")},
            {"resource", value(resource, "id")},
            {"role", lower_case(value(resource, "role"))},
            {"status", status}},
           value(resource, status) == "true" ? 1 : 0);
  }
}

/// A bundle's replicas are reported like the instances of a clone.
void add_resources_of(Exposition& to, const pugi::xml_node& parent, const Collective& in) {
  for (const pugi::xml_node& child : parent.children()) {
    const std::string_view kind = child.name();
    if (kind == "resource") {
      add_resource(to, child, in);
    } else if (kind == "group") {
      add_resources_of(to, child, {value(child, "id"), in.clone});
    } else if (kind == "clone" || kind == "bundle") {
      add_resources_of(to, child, {in.group, value(child, "id")});
    } else if (kind == "replica") {
      add_resources_of(to, child, in);
    }
  }
}

/// One family of the operations' history.
template <class Value>
void add_history(Exposition& to, const pugi::xml_node& history, Value value_of) {
  for (const pugi::xml_node& node : history.children("node")) {
    for (const pugi::xml_node& resource : node.children("resource_history")) {
      to.add({{"node", value(node, "name")}, {"resource", value(resource, "id")}},
             value_of(resource));
    }
  }
}

void add_node_attributes(Exposition& to, const pugi::xml_node& attributes) {
  to.begin("ha_cluster_pacemaker_node_attributes", "gauge",
           "Metadata attributes of each node; value is always 1");
  for (const pugi::xml_node& node : attributes.children("node")) {
    for (const pugi::xml_node& attribute : node.children("attribute")) {
      to.add({{"name", value(attribute, "name")},
              {"node", value(node, "name")},
              {"value", value(attribute, "value")}},
             1);
    }
  }
}

void add_locations(Exposition& to, const pugi::xml_node& constraints) {
  to.begin("ha_cluster_pacemaker_location_constraints", "gauge",
           "Resource location constraints. The value indicates the score.");
  for (const pugi::xml_node& location : constraints.children("rsc_location")) {
    to.add({{"constraint", value(location, "id")},
            {"node", value(location, "node")},
            {"resource", value(location, "rsc")},
            {"role", lower_case(value(location, "role"))}},
           score(value(location, "score")));
  }
}

/// In the CIB it is written in UTC.
double seconds_of(const std::string& date) {
  std::tm parts{};
  return ::strptime(date.c_str(), "%a %b %d %H:%M:%S %Y", &parts) == nullptr
             ? 0
             : static_cast<double>(::timegm(&parts));
}

}  // namespace

Status add_pacemaker(Exposition& to, const std::string& crm_mon, const cib::Document& cib) {
  pugi::xml_document document;
  if (const auto parsed = document.load_buffer(crm_mon.data(), crm_mon.size()); !parsed) {
    return fail(Errc::corrupt,
                std::string("cannot parse the cluster status: ") + parsed.description());
  }
  const pugi::xml_node status = document.document_element();
  const pugi::xml_node options = status.child("summary").child("cluster_options");
  to.add_gauge("ha_cluster_pacemaker_stonith_enabled", "Whether or not stonith is enabled",
               value(options, "stonith-enabled") == "true" ? 1 : 0);
  to.add_gauge("ha_cluster_pacemaker_maintenance_mode_enabled",
               "Whether or not cluster wide maintenance-mode is enabled",
               value(options, "maintenance-mode") == "true" ? 1 : 0);
  add_nodes(to, status.child("nodes"));
  add_node_attributes(to, status.child("node_attributes"));
  to.begin("ha_cluster_pacemaker_resources", "gauge",
           "The status of each resource in the cluster; 1 means the resource is in that status, 0 "
           "otherwise");
  add_resources_of(to, status.child("resources"), {});
  const pugi::xml_node history = status.child("node_history");
  to.begin("ha_cluster_pacemaker_fail_count", "gauge",
           "The Fail count number per node and resource id");
  add_history(to, history, [](const pugi::xml_node& resource) {
    const int count = resource.attribute("fail-count").as_int();
    return count >= model::kInfinity ? kInfinite : count;
  });
  to.begin("ha_cluster_pacemaker_migration_threshold", "gauge",
           "The migration_threshold number per node and resource id");
  add_history(to, history, [](const pugi::xml_node& resource) {
    return resource.attribute("migration-threshold").as_double();
  });
  add_locations(to, cib.root().child("configuration").child("constraints"));
  to.begin("ha_cluster_pacemaker_config_last_change", "counter",
           "The timestamp of the last change of the cluster configuration");
  to.add(seconds_of(cib.attribute("cib-last-written")));
  return Done{};
}

}  // namespace mainstay::metrics
