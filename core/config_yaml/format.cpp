// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/format.h"

#include <algorithm>
#include <array>

#include "core/base/words.h"
#include "core/cib/value_kind.h"

namespace mainstay::config_yaml {
namespace {

// The rows use lists that are separated by spaces. Plain pointers cost nothing at start-up.
struct KindRow {
  const char* name;
  const char* tag = nullptr;    ///< default: the name
  const char* attributes = "";  ///< "KEY=ATTRIBUTE", or one word if they are equal
  const char* markers = "";
  const char* required = "";
  const char* identity = "";
  const char* named_by = "";
  const char* shorthand = "";
};

constexpr const char* kSetAttributes = "id id-ref score";
constexpr const char* kRuleAttributes = "id id-ref score score-attribute role boolean-op";
constexpr const char* kDateAttributes =
    "id years months weeks days hours minutes seconds monthdays weekdays yeardays yearsdays "
    "weekyears moon";
constexpr const char* kContainerAttributes =
    "image replicas replicas-per-host promoted-max masters run-command network options";

constexpr auto kKindRows = std::to_array<KindRow>({
    {.name = "configuration"},
    {.name = "crm_config"},
    {.name = "rsc_defaults"},
    {.name = "op_defaults"},
    {.name = "nodes"},
    {.name = "resources"},
    {.name = "constraints"},
    {.name = "fencing-topology"},
    {.name = "tags"},
    {.name = "alerts"},
    {.name = "acls"},

    {.name = "cluster_property_set", .attributes = kSetAttributes, .identity = "id-ref"},
    {.name = "instance_attributes", .attributes = kSetAttributes, .identity = "id-ref"},
    {.name = "meta_attributes", .attributes = kSetAttributes, .identity = "id-ref"},
    {.name = "utilization", .attributes = kSetAttributes, .identity = "id-ref"},
    {.name = "nvpair", .attributes = "id id-ref value", .named_by = "name", .shorthand = "value"},
    {.name = "nvpair_ref",
     .tag = "nvpair",
     .attributes = "id-ref",
     .required = "id-ref",
     .identity = "id-ref",
     .shorthand = "id-ref"},

    {.name = "rule",
     .attributes = kRuleAttributes,
     .markers = "when expressions id-ref",
     .identity = "id-ref",
     .shorthand = kRuleTextKey},
    {.name = "location_rule",
     .tag = "rule",
     .attributes = kRuleAttributes,
     .markers = "when expressions id-ref",
     .identity = "id-ref",
     .shorthand = kRuleTextKey},
    {.name = "expression",
     .attributes = "id attribute operation type value value-source",
     .markers = "attribute",
     .required = "operation"},
    {.name = "date_expression",
     .attributes = "id date=operation start end",
     .markers = "date start end"},
    {.name = "op_expression", .attributes = "id op=name interval", .markers = "op"},
    {.name = "rsc_expression",
     .attributes = "id class provider type",
     .markers = "class provider type"},
    {.name = "date_spec", .attributes = kDateAttributes},
    {.name = "duration", .attributes = kDateAttributes},

    {.name = "node", .attributes = "id type score description", .named_by = "uname"},

    {.name = "primitive",
     .attributes = "agent=type =class =provider template description",
     .markers = "agent template",
     .named_by = "id"},
    {.name = "template",
     .attributes = "template-for=type =class =provider description",
     .markers = "template-for",
     .named_by = "id"},
    {.name = "group", .attributes = "description", .markers = "group", .named_by = "id"},
    {.name = "clone", .attributes = "description", .markers = "clone", .named_by = "id"},
    {.name = "master", .attributes = "description", .markers = "master", .named_by = "id"},
    {.name = "bundle", .attributes = "description", .markers = "bundle", .named_by = "id"},
    {.name = "operations", .attributes = "id id-ref", .identity = "id-ref"},
    {.name = "op",
     .attributes = "id interval timeout role on-fail enabled start-delay interval-origin "
                   "record-pending requires description",
     .identity = "role",
     .named_by = "name"},
    {.name = "docker", .attributes = kContainerAttributes, .required = "image"},
    {.name = "podman", .attributes = kContainerAttributes, .required = "image"},
    {.name = "rkt", .attributes = kContainerAttributes, .required = "image"},
    {.name = "network",
     .attributes = "ip-range-start control-port host-interface host-netmask add-host"},
    {.name = "port-mapping", .attributes = "id port internal-port range", .identity = "port range"},
    {.name = "storage"},
    {.name = "storage-mapping",
     .attributes = "id source-dir source-dir-root target-dir options",
     .identity = "target-dir"},

    {.name = "rsc_location",
     .attributes =
         "location=rsc location-pattern=rsc-pattern role node score resource-discovery id",
     .markers = "location location-pattern",
     .identity = "rsc rsc-pattern node"},
    {.name = "rsc_colocation",
     .attributes =
         "colocation=rsc role=rsc-role with=with-rsc with-role=with-rsc-role score "
         "node-attribute influence instance=rsc-instance with-instance=with-rsc-instance id",
     .markers = "colocation",
     .identity = "rsc with-rsc"},
    {.name = "rsc_order",
     .attributes = "order=first action=first-action then then-action kind score symmetrical "
                   "require-all instance=first-instance then-instance id",
     .markers = "order",
     .identity = "first then"},
    {.name = "rsc_ticket",
     .attributes = "ticket resource=rsc role=rsc-role loss-policy id",
     .markers = "ticket",
     .identity = "ticket rsc"},
    {.name = "resource_set",
     .attributes = "id id-ref sequential require-all ordering action role score kind symmetrical",
     .identity = "id-ref"},
    {.name = "resource_ref", .attributes = "id", .required = "id", .shorthand = "id"},
    {.name = "lifetime"},

    {.name = "fencing-level",
     .attributes = "target target-pattern target-attribute target-value level=index devices id",
     .markers = "target target-pattern target-attribute",
     .required = "index devices",
     .identity = "target target-pattern target-attribute target-value index"},
    {.name = "tag", .named_by = "id"},
    {.name = "obj_ref", .attributes = "id", .required = "id", .shorthand = "id"},

    {.name = "alert", .attributes = "path description", .required = "path", .named_by = "id"},
    {.name = "recipient",
     .attributes = "value description",
     .required = "value",
     .named_by = "id",
     .shorthand = "value"},
    {.name = "select"},
    {.name = "select_nodes"},
    {.name = "select_fencing"},
    {.name = "select_resources"},
    {.name = "select_attributes"},
    {.name = "attribute",
     .attributes = "id name",
     .required = "name",
     .identity = "name",
     .shorthand = "name"},

    {.name = "acl_role", .attributes = "description", .named_by = "id"},
    {.name = "acl_permission",
     .attributes = "kind xpath reference object-type attribute description id",
     .markers = "xpath reference object-type",
     .required = "kind",
     .identity = "xpath reference object-type"},
    {.name = "acl_target", .attributes = "name", .named_by = "id"},
    {.name = "acl_group", .attributes = "name", .named_by = "id"},
    {.name = "role", .attributes = "id", .required = "id", .shorthand = "id"},
});

struct FieldRow {
  const char* owners;
  const char* key;
  Shape shape;
  const char* kinds;
  bool is_ordered = false;
};

constexpr bool kOrdered = true;
constexpr const char* kPairSets =
    "cluster_property_set instance_attributes meta_attributes utilization";
constexpr const char* kSetOwners =
    "primitive template group clone master bundle op alert recipient";

constexpr auto kFieldRows = std::to_array<FieldRow>({
    {"configuration", "properties", Shape::one, "crm_config"},
    {"configuration", "resource-defaults", Shape::one, "rsc_defaults"},
    {"configuration", "operation-defaults", Shape::one, "op_defaults"},
    {"configuration", "nodes", Shape::one, "nodes"},
    {"configuration", "resources", Shape::one, "resources"},
    {"configuration", "constraints", Shape::one, "constraints"},
    {"configuration", "fencing-levels", Shape::one, "fencing-topology"},
    {"configuration", "tags", Shape::one, "tags"},
    {"configuration", "alerts", Shape::one, "alerts"},
    {"configuration", "acls", Shape::one, "acls"},
    {"crm_config", "", Shape::sets, "cluster_property_set", kOrdered},
    {"rsc_defaults op_defaults", "", Shape::sets, "meta_attributes", kOrdered},

    {kPairSets, "rule", Shape::one_or_list, "rule", kOrdered},
    {kPairSets, "value-refs", Shape::list, "nvpair_ref"},
    {kPairSets, kSetValuesKey, Shape::grouped, "nvpair"},
    {"rule location_rule", "expressions", Shape::list,
     "rule expression date_expression op_expression rsc_expression", kOrdered},
    {"date_expression", "date-spec", Shape::one, "date_spec"},
    {"date_expression", "duration", Shape::one, "duration"},

    {"nodes", "", Shape::named, "node"},
    {"node", "attributes", Shape::sets, "instance_attributes", kOrdered},

    {"resources", "", Shape::named, "primitive group clone master bundle template", kOrdered},
    {kSetOwners, "parameters", Shape::sets, "instance_attributes", kOrdered},
    {kSetOwners, "meta", Shape::sets, "meta_attributes", kOrdered},
    {"node primitive template group clone master bundle", "utilization", Shape::sets, "utilization",
     kOrdered},
    {"primitive template", kExactOperationsKey, Shape::sets, "operations"},
    {"operations", kSetValuesKey, Shape::grouped, "op"},
    {"group", "group", Shape::named, "primitive", kOrdered},
    {"clone", "clone", Shape::named, "primitive group"},
    {"master", "master", Shape::named, "primitive group"},
    {"bundle", "docker", Shape::one, "docker"},
    {"bundle", "podman", Shape::one, "podman"},
    {"bundle", "rkt", Shape::one, "rkt"},
    {"bundle", "network", Shape::one, "network"},
    {"bundle", "storage", Shape::one, "storage"},
    {"bundle", "bundle", Shape::named, "primitive"},
    {"network", "ports", Shape::list, "port-mapping", kOrdered},
    {"storage", "", Shape::list, "storage-mapping", kOrdered},

    {"constraints", "", Shape::list, "rsc_location rsc_colocation rsc_order rsc_ticket", kOrdered},
    {"rsc_location", "location", Shape::list, "resource_set", kOrdered},
    {"rsc_location", "rule", Shape::one_or_list, "location_rule", kOrdered},
    {"rsc_colocation", "colocation", Shape::list, "resource_set", kOrdered},
    {"rsc_order", "order", Shape::list, "resource_set", kOrdered},
    {"rsc_ticket", "resource", Shape::list, "resource_set", kOrdered},
    {"rsc_location rsc_colocation rsc_order", "lifetime", Shape::one, "lifetime"},
    {"lifetime", "", Shape::list, "rule", kOrdered},
    {"resource_set", "resources", Shape::list, "resource_ref", kOrdered},

    {"fencing-topology", "", Shape::list, "fencing-level", kOrdered},
    {"tags", "", Shape::named, "tag"},
    {"tag", "", Shape::list, "obj_ref", kOrdered},

    {"alerts", "", Shape::named, "alert"},
    {"alert", "select", Shape::one, "select"},
    {"alert", "recipients", Shape::named, "recipient"},
    {"select", "nodes", Shape::one, "select_nodes"},
    {"select", "fencing", Shape::one, "select_fencing"},
    {"select", "resources", Shape::one, "select_resources"},
    {"select", "attributes", Shape::one, "select_attributes"},
    {"select_attributes", "", Shape::list, "attribute"},

    {"acls", "roles", Shape::named, "acl_role"},
    {"acls", "users", Shape::named, "acl_target"},
    {"acls", "groups", Shape::named, "acl_group"},
    {"acl_role", "permissions", Shape::list, "acl_permission"},
    {"acl_target acl_group", "roles", Shape::list, "role"},
});

Names split_names(std::string_view text) {
  Names names;
  while (!text.empty()) {
    names.push_back(take_until(text, ' '));
  }
  return names;
}

Kind kind_of_row(const KindRow& row) {
  Kind kind{.name = row.name,
            .tag = row.tag == nullptr ? row.name : row.tag,
            .markers = split_names(row.markers),
            .required = split_names(row.required),
            .identity = split_names(row.identity),
            .named_by = row.named_by,
            .shorthand = row.shorthand};
  if (!kind.named_by.empty()) {
    kind.attributes.push_back({"", kind.named_by});
    kind.identity.push_back(kind.named_by);
  }
  for (std::string_view name : split_names(row.attributes)) {
    const std::string_view key = take_until(name, '=');
    kind.attributes.push_back({key, name.empty() ? key : name});
  }
  kind.generates_id = kind.attribute_named("id") != nullptr && !kind.has_meaningful_id() &&
                      !cib::is_one_of(kind.name, {"node", "operations"});
  return kind;
}

std::vector<Kind> linked_kinds() {
  std::vector<Kind> all;
  for (const KindRow& row : kKindRows) {
    all.push_back(kind_of_row(row));
  }
  const auto named = [&all](std::string_view name) {
    const auto found = std::ranges::find(all, name, &Kind::name);
    MAINSTAY_CHECK(found != all.end());
    return &*found;
  };
  for (const FieldRow& row : kFieldRows) {
    Field field{.key = row.key, .shape = row.shape, .kinds = {}, .is_ordered = row.is_ordered};
    for (const std::string_view name : split_names(row.kinds)) {
      field.kinds.push_back(named(name));
    }
    for (const std::string_view owner : split_names(row.owners)) {
      named(owner)->fields.push_back(field);
    }
  }
  return all;
}

struct ChoiceRow {
  const char* tag;  ///< empty: any
  const char* attribute;
  const char* choices;
};

constexpr const char* kRoleChoices = "Started Stopped Promoted Unpromoted Master Slave";
constexpr const char* kActionChoices = "start stop promote demote";
constexpr auto kChoiceRows = std::to_array<ChoiceRow>({
    {"", "role", kRoleChoices},
    {"", "rsc-role", kRoleChoices},
    {"", "with-rsc-role", kRoleChoices},
    {"", "action", kActionChoices},
    {"", "first-action", kActionChoices},
    {"", "then-action", kActionChoices},
    {"acl_permission", "kind", "read write deny"},
    {"", "kind", "Mandatory Optional Serialize"},
    {"", "loss-policy", "stop demote fence freeze"},
    {"", "resource-discovery", "always never exclusive"},
    {"", "ordering", "group listed"},
    {"", "boolean-op", "and or"},
    {"", "value-source", "literal param meta"},
    {"", "index", "1 2 3 4 5 6 7 8 9"},
    {"expression", "operation", "lt gt lte gte eq ne defined not_defined"},
    {"expression", "type", "string integer number version"},
    {"date_expression", "operation", "gt lt in_range date_spec"},
});

}  // namespace

const Attribute* Kind::attribute_named(std::string_view wanted) const {
  const auto found = std::ranges::find(attributes, wanted, &Attribute::name);
  return found == attributes.end() ? nullptr : &*found;
}

bool Kind::may_be_secret(std::string_view attribute) const {
  return (attribute == "value" && shorthand == "value") || attribute == "options" ||
         attribute == "run-command";
}

Names Kind::choices(std::string_view attribute) const {
  for (const ChoiceRow& row : kChoiceRows) {
    if (attribute == row.attribute && (*row.tag == '\0' || tag == row.tag)) {
      return split_names(row.choices);
    }
  }
  return {};
}

std::span<const Kind> kinds() {
  static const std::vector<Kind> all = linked_kinds();
  return all;
}

}  // namespace mainstay::config_yaml
