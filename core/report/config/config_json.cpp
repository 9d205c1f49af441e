// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/config_json.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <sstream>

#include <pugixml.hpp>

#include "core/base/json.h"
#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/rule.h"
#include "core/report/config/rule_state.h"

namespace mainstay::report {
namespace {

/// A member of an object, and the attribute that it is made of.
struct Member {
  enum class Kind : std::uint8_t { text, boolean, number, role };
  const char* name;
  const char* attribute;
  Kind kind = Kind::text;
};
using Members = std::span<const Member>;
constexpr auto kBoolean = Member::Kind::boolean;
constexpr auto kNumber = Member::Kind::number;
constexpr auto kRole = Member::Kind::role;

constexpr auto kAgent =
    std::to_array<Member>({{"standard", "class"}, {"provider", "provider"}, {"type", "type"}});
constexpr auto kOperation = std::to_array<Member>({{"id", "id"},
                                                   {"name", "name"},
                                                   {"interval", "interval"},
                                                   {"description", "description"},
                                                   {"start_delay", "start-delay"},
                                                   {"interval_origin", "interval-origin"},
                                                   {"timeout", "timeout"},
                                                   {"enabled", "enabled", kBoolean},
                                                   {"record_pending", "record-pending", kBoolean},
                                                   {"role", "role", kRole},
                                                   {"on_fail", "on-fail"}});
constexpr auto kContainer =
    std::to_array<Member>({{"image", "image"},
                           {"replicas", "replicas", kNumber},
                           {"replicas_per_host", "replicas-per-host", kNumber},
                           {"promoted_max", "promoted-max", kNumber},
                           {"run_command", "run-command"},
                           {"network", "network"},
                           {"options", "options"}});
constexpr auto kNetwork = std::to_array<Member>({{"ip_range_start", "ip-range-start"},
                                                 {"control_port", "control-port", kNumber},
                                                 {"host_interface", "host-interface"},
                                                 {"host_netmask", "host-netmask", kNumber},
                                                 {"add_host", "add-host", kBoolean}});
constexpr auto kPort = std::to_array<Member>({{"id", "id"},
                                              {"port", "port", kNumber},
                                              {"internal_port", "internal-port", kNumber},
                                              {"range", "range"}});
constexpr auto kStorage = std::to_array<Member>({{"id", "id"},
                                                 {"source_dir", "source-dir"},
                                                 {"source_dir_root", "source-dir-root"},
                                                 {"target_dir", "target-dir"},
                                                 {"options", "options"}});

constexpr auto kResourceSet = std::to_array<Member>({{"set_id", "id"},
                                                     {"sequential", "sequential", kBoolean},
                                                     {"require_all", "require-all", kBoolean},
                                                     {"ordering", "ordering"},
                                                     {"action", "action"},
                                                     {"role", "role", kRole},
                                                     {"score", "score"},
                                                     {"kind", "kind"}});

/// `own` is left out where the constraint has sets of resources.
struct Constraint {
  std::string_view tag;
  Members own;
  Members attributes;
  bool has_rules = false;
  bool has_lifetime = false;
};
constexpr auto kLocation = std::to_array<Member>(
    {{"resource_id", "rsc"}, {"resource_pattern", "rsc-pattern"}, {"role", "role", kRole}});
constexpr auto kLocationAttributes =
    std::to_array<Member>({{"constraint_id", "id"},
                           {"score", "score"},
                           {"node", "node"},
                           {"resource_discovery", "resource-discovery"}});
constexpr auto kColocation =
    std::to_array<Member>({{"resource_id", "rsc"},
                           {"with_resource_id", "with-rsc"},
                           {"node_attribute", "node-attribute"},
                           {"resource_role", "rsc-role", kRole},
                           {"with_resource_role", "with-rsc-role", kRole},
                           {"resource_instance", "rsc-instance", kNumber},
                           {"with_resource_instance", "with-rsc-instance", kNumber}});
constexpr auto kColocationAttributes = std::to_array<Member>(
    {{"constraint_id", "id"}, {"score", "score"}, {"influence", "influence"}});
constexpr auto kOrder =
    std::to_array<Member>({{"first_resource_id", "first"},
                           {"then_resource_id", "then"},
                           {"first_action", "first-action"},
                           {"then_action", "then-action"},
                           {"first_resource_instance", "first-instance", kNumber},
                           {"then_resource_instance", "then-instance", kNumber}});
constexpr auto kOrderAttributes = std::to_array<Member>({{"constraint_id", "id"},
                                                         {"symmetrical", "symmetrical", kBoolean},
                                                         {"require_all", "require-all", kBoolean},
                                                         {"score", "score"},
                                                         {"kind", "kind"}});
constexpr auto kTicket =
    std::to_array<Member>({{"resource_id", "rsc"}, {"role", "rsc-role", kRole}});
constexpr auto kTicketAttributes = std::to_array<Member>(
    {{"constraint_id", "id"}, {"ticket", "ticket"}, {"loss_policy", "loss-policy"}});
constexpr auto kConstraints =
    std::to_array<Constraint>({{"rsc_location", kLocation, kLocationAttributes, true, true},
                               {"rsc_colocation", kColocation, kColocationAttributes, false, true},
                               {"rsc_order", kOrder, kOrderAttributes},
                               {"rsc_ticket", kTicket, kTicketAttributes}});

constexpr auto kNode = std::to_array<Member>({{"id", "id"},
                                              {"uname", "uname"},
                                              {"description", "description"},
                                              {"score", "score"},
                                              {"type", "type"}});
constexpr auto kAlert =
    std::to_array<Member>({{"id", "id"}, {"path", "path"}, {"description", "description"}});
constexpr auto kRecipient =
    std::to_array<Member>({{"id", "id"}, {"value", "value"}, {"description", "description"}});

OrderedJson value_of(const pugi::xml_attribute& attribute, Member::Kind kind) {
  if (!attribute) {
    return nullptr;
  }
  std::string text = attribute.value();
  switch (kind) {
    case Member::Kind::boolean:
      return cib::parse_boolean(text).value_or(false);
    case Member::Kind::number:
      return attribute.as_llong();
    case Member::Kind::role:
      return cib_edit::role_word(text).empty() ? text : cib_edit::role_word(text);
    case Member::Kind::text:
      break;
  }
  return text;
}

/// Null where there is no such element.
OrderedJson object_of(const pugi::xml_node& element, Members members) {
  if (!element) {
    return nullptr;
  }
  OrderedJson object = OrderedJson::object();
  for (const Member& member : members) {
    object[member.name] = value_of(element.attribute(member.attribute), member.kind);
  }
  return object;
}

OrderedJson list_of(const pugi::xml_node& parent, const char* tag, Members members) {
  OrderedJson list = OrderedJson::array();
  for (const pugi::xml_node element : parent.children(tag)) {
    list.push_back(object_of(element, members));
  }
  return list;
}

OrderedJson ids_in(const pugi::xml_node& parent, const char* tag) {
  OrderedJson ids = OrderedJson::array();
  for (const pugi::xml_node element : parent.children(tag)) {
    ids.push_back(cib_edit::id_of(element));
  }
  return ids;
}

/// All attributes but the id.
OrderedJson options_of(const pugi::xml_node& element) {
  OrderedJson options = OrderedJson::object();
  for (const pugi::xml_attribute attribute : element.attributes()) {
    if (std::string_view(attribute.name()) != "id") {
      options[attribute.name()] = attribute.value();
    }
  }
  return options;
}

OrderedJson date_part(const pugi::xml_node& part) {
  return part ? OrderedJson{{"id", cib_edit::id_of(part)}, {"options", options_of(part)}}
              : OrderedJson(nullptr);
}

const char* name_of(RuleState state) {
  return state == RuleState::in_effect ? "IN_EFFECT"
         : state == RuleState::expired ? "EXPIRED"
         : state == RuleState::not_yet ? "NOT_YET_IN_EFFECT"
                                       : "UNKNOWN";
}

OrderedJson expression_json(const pugi::xml_node& part, LocalTime now) {
  const std::string type = upper_case(part.name());
  const bool is_rule = type == "RULE";
  OrderedJson inner = OrderedJson::array();
  for (const pugi::xml_node each : part.children()) {
    if (is_rule) {
      inner.push_back(expression_json(each, now));
    }
  }
  OrderedJson json = {{"id", cib_edit::id_of(part)}, {"type", type}};
  json["in_effect"] = name_of(is_rule ? rule_state(part, now) : RuleState::unknown_rule);
  json["options"] = options_of(part);
  json["date_spec"] = date_part(part.child("date_spec"));
  json["duration"] = date_part(part.child("duration"));
  json["expressions"] = inner;
  json["as_string"] = is_rule ? cib_edit::rule_text(part) : cib_edit::expression_text(part);
  return json;
}

OrderedJson rules_in(const pugi::xml_node& parent, LocalTime now) {
  OrderedJson rules = OrderedJson::array();
  for (const pugi::xml_node rule : parent.children("rule")) {
    rules.push_back(expression_json(rule, now));
  }
  return rules;
}

/// Its sets of names and values with that tag.
OrderedJson sets_of(const pugi::xml_node& owner, const char* tag, LocalTime now) {
  constexpr auto kPair =
      std::to_array<Member>({{"id", "id"}, {"name", "name"}, {"value", "value"}});
  OrderedJson sets = OrderedJson::array();
  for (const pugi::xml_node set : owner.children(tag)) {
    const OrderedJson rules = rules_in(set, now);
    OrderedJson json = {{"id", cib_edit::id_of(set)}};
    json["options"] = options_of(set);
    json["rule"] = rules.empty() ? OrderedJson(nullptr) : rules.front();
    json["nvpairs"] = list_of(set, "nvpair", kPair);
    sets.push_back(std::move(json));
  }
  return sets;
}

void add_attributes(OrderedJson& json, const pugi::xml_node& owner, LocalTime now) {
  json["meta_attributes"] = sets_of(owner, "meta_attributes", now);
  json["instance_attributes"] = sets_of(owner, "instance_attributes", now);
}

OrderedJson begin_resource(const pugi::xml_node& resource) {
  OrderedJson json = {{"id", cib_edit::id_of(resource)}};
  json["description"] = value_of(resource.attribute("description"), Member::Kind::text);
  return json;
}

OrderedJson primitive_json(const pugi::xml_node& primitive, LocalTime now) {
  OrderedJson json = begin_resource(primitive);
  json["agent_name"] = object_of(primitive, kAgent);
  json["operations"] = OrderedJson::array();
  for (const pugi::xml_node op : primitive.child("operations").children("op")) {
    OrderedJson operation = object_of(op, kOperation);
    add_attributes(operation, op, now);
    json["operations"].push_back(std::move(operation));
  }
  add_attributes(json, primitive, now);
  json["utilization"] = sets_of(primitive, "utilization", now);
  return json;
}

OrderedJson bundle_json(const pugi::xml_node& bundle, LocalTime now) {
  const pugi::xml_node container = bundle.find_child([](const pugi::xml_node& child) {
    return cib::is_one_of(child.name(), {"docker", "podman", "rkt"});
  });
  const pugi::xml_node member = bundle.child("primitive");
  OrderedJson json = begin_resource(bundle);
  json["member_id"] = member ? OrderedJson(cib_edit::id_of(member)) : OrderedJson(nullptr);
  json["container_type"] = container ? OrderedJson(container.name()) : OrderedJson(nullptr);
  json["container_options"] = object_of(container, kContainer);
  json["network"] = object_of(bundle.child("network"), kNetwork);
  json["port_mappings"] = list_of(bundle.child("network"), "port-mapping", kPort);
  json["storage_mappings"] = list_of(bundle.child("storage"), "storage-mapping", kStorage);
  add_attributes(json, bundle, now);
  return json;
}

/// Clones and groups.
OrderedJson collection_json(const pugi::xml_node& collection, LocalTime now) {
  OrderedJson json = begin_resource(collection);
  if (std::string_view(collection.name()) == "group") {
    json["member_ids"] = ids_in(collection, "primitive");
  } else {
    json["member_id"] = cib_edit::id_of(collection.find_child(cib_edit::is_resource));
  }
  add_attributes(json, collection, now);
  return json;
}

/// The resource and what is in it, each in the list of its kind, once.
class ResourceLists {
 public:
  ResourceLists(Which which, LocalTime now) : which_(which), now_(now) {}

  void add(const pugi::xml_node& resource) {
    const std::string_view kind = resource.name();
    const bool is_meant = which_ == Which::resources || cib_edit::is_device(resource);
    if (is_meant && added_.insert(cib_edit::id_of(resource)).second) {
      const char* const list = kind == "primitive" ? "primitives"
                               : kind == "group"   ? "groups"
                               : kind == "bundle"  ? "bundles"
                                                   : "clones";
      lists_[list].push_back(kind == "primitive" ? primitive_json(resource, now_)
                             : kind == "bundle"  ? bundle_json(resource, now_)
                                                 : collection_json(resource, now_));
    }
    for (const pugi::xml_node child : resource.children()) {
      if (cib_edit::is_resource(child)) {
        add(child);
      }
    }
  }

  std::string text() const { return to_document(lists_); }

 private:
  Which which_;
  LocalTime now_;
  std::set<std::string> added_;
  OrderedJson lists_ = {{"primitives", OrderedJson::array()},
                        {"clones", OrderedJson::array()},
                        {"groups", OrderedJson::array()},
                        {"bundles", OrderedJson::array()}};
};

OrderedJson constraint_json(const pugi::xml_node& element, const Constraint& kind, LocalTime now) {
  OrderedJson json = OrderedJson::object();
  if (element.child("resource_set")) {
    json["resource_sets"] = OrderedJson::array();
    for (const pugi::xml_node set : element.children("resource_set")) {
      OrderedJson resources = object_of(set, kResourceSet);
      resources["resources_ids"] = ids_in(set, "resource_ref");
      json["resource_sets"].push_back(std::move(resources));
    }
  } else {
    json = object_of(element, kind.own);
  }
  json["attributes"] = object_of(element, kind.attributes);
  if (kind.has_rules) {
    json["attributes"]["rules"] = rules_in(element, now);
  }
  if (kind.has_lifetime) {
    json["attributes"]["lifetime"] = rules_in(element.child("lifetime"), now);
  }
  return json;
}

}  // namespace

Result<std::string> resources_json(const cib_edit::Snapshot& at, Which which, const Strings& ids) {
  ResourceLists lists(which, at.now);
  for (const std::string& id : ids) {
    const pugi::xml_node found = cib_edit::find_resource(at.cib, id);
    if (!found) {
      return fail(Errc::not_found, "Unable to find resource '" + id + "'");
    }
    lists.add(found);
  }
  if (ids.empty()) {
    for (const pugi::xml_node element : cib_edit::section(at.cib, "resources").children()) {
      if (cib_edit::is_resource(element) &&
          (which == Which::devices || !cib_edit::is_device(element))) {
        lists.add(element);
      }
    }
  }
  return lists.text();
}

std::string constraints_json(const cib_edit::Snapshot& at, std::string_view tag) {
  OrderedJson json = OrderedJson::object();
  for (const Constraint& kind : kConstraints) {
    const std::string name(kind.tag.substr(4));
    json[name] = OrderedJson::array();
    json[name + "_set"] = OrderedJson::array();
    const std::string element_name(kind.tag);  // which the walk refers to
    for (const pugi::xml_node element :
         cib_edit::section(at.cib, "constraints").children(element_name.c_str())) {
      if (tag.empty() || tag == kind.tag) {
        json[element.child("resource_set") ? name + "_set" : name].push_back(
            constraint_json(element, kind, at.now));
      }
    }
  }
  return to_document(json);
}

std::string properties_json(const cib_edit::Snapshot& at) {
  return to_document({{"nvsets", sets_of(cib_edit::section(at.cib, "crm_config"),
                                         "cluster_property_set", at.now)}});
}

std::string defaults_json(const cib_edit::Snapshot& at, const std::string& section_name) {
  OrderedJson json = OrderedJson::object();
  add_attributes(json, cib_edit::section(at.cib, section_name.c_str()), at.now);
  return to_document(json);
}

std::string tags_json(const cib_edit::Snapshot& at, const Strings& ids) {
  OrderedJson tags = OrderedJson::array();
  for (const pugi::xml_node tag : cib_edit::section(at.cib, "tags").children("tag")) {
    if (ids.empty() || std::ranges::contains(ids, cib_edit::id_of(tag))) {
      tags.push_back({{"id", cib_edit::id_of(tag)}, {"idref_list", ids_in(tag, "obj_ref")}});
    }
  }
  return to_document({{"tags", tags}});
}

std::string nodes_json(const cib_edit::Snapshot& at) {
  OrderedJson nodes = OrderedJson::array();
  for (const pugi::xml_node node : cib_edit::section(at.cib, "nodes").children("node")) {
    OrderedJson json = object_of(node, kNode);
    json["instance_attributes"] = sets_of(node, "instance_attributes", at.now);
    json["utilization"] = sets_of(node, "utilization", at.now);
    nodes.push_back(std::move(json));
  }
  return to_document({{"nodes", nodes}});
}

std::string alerts_json(const cib_edit::Snapshot& at) {
  OrderedJson alerts = OrderedJson::array();
  for (const pugi::xml_node alert : cib_edit::section(at.cib, "alerts").children("alert")) {
    OrderedJson json = object_of(alert, kAlert);
    json["recipients"] = OrderedJson::array();
    for (const pugi::xml_node recipient : alert.children("recipient")) {
      OrderedJson reported = object_of(recipient, kRecipient);
      add_attributes(reported, recipient, at.now);
      json["recipients"].push_back(std::move(reported));
    }
    json["select"] = nullptr;
    if (const pugi::xml_node select = alert.child("select")) {
      const pugi::xml_node attributes = select.child("select_attributes");
      constexpr auto kAttribute = std::to_array<Member>({{"id", "id"}, {"name", "name"}});
      json["select"] = {{"nodes", static_cast<bool>(select.child("select_nodes"))},
                        {"fencing", static_cast<bool>(select.child("select_fencing"))},
                        {"resources", static_cast<bool>(select.child("select_resources"))},
                        {"attributes", static_cast<bool>(attributes)},
                        {"attributes_select", list_of(attributes, "attribute", kAttribute)}};
    }
    add_attributes(json, alert, at.now);
    alerts.push_back(std::move(json));
  }
  return to_document({{"alerts", alerts}});
}

std::string levels_json(const cib_edit::Snapshot& at) {
  constexpr auto kTargets = std::to_array<Member>({{"target_node", "target"},
                                                   {"target_regex", "target-pattern"},
                                                   {"target_attribute", "target-attribute"}});
  OrderedJson json = OrderedJson::object();
  for (const Member& target : kTargets) {
    json[target.name] = OrderedJson::array();
    for (const pugi::xml_node level :
         cib_edit::section(at.cib, "fencing-topology").children("fencing-level")) {
      if (!level.attribute(target.attribute)) {
        continue;
      }
      OrderedJson one = {{"id", cib_edit::id_of(level)}};
      for (const char* name : {"target", "target-pattern", "target-attribute", "target-value"}) {
        if (level.attribute(name)) {
          std::string member = name;
          std::replace(member.begin(), member.end(), '-', '_');
          one[member] = level.attribute(name).value();
        }
      }
      one["index"] = level.attribute("index").as_int();
      one["devices"] = OrderedJson::array();
      std::istringstream devices(level.attribute("devices").value());
      for (std::string device; std::getline(devices, device, ',');) {
        one["devices"].push_back(device);
      }
      json[target.name].push_back(std::move(one));
    }
  }
  return to_document(json);
}

}  // namespace mainstay::report
