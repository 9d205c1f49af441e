// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/schema.h"

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/cib/options.h"
#include "core/config_yaml/format.h"

namespace mainstay::config_yaml {
namespace {

Json schema_ref(std::string_view name) {
  return {{"$ref", formatted("#/definitions/{}", name)}};
}

Json any_schema(const std::vector<Json>& schemas) {
  return schemas.size() == 1 ? schemas[0] : Json{{"anyOf", schemas}};
}

Json list_schema(const Json& item) {
  return {{"type", "array"}, {"items", item}};
}

Json map_schema(const Json& item) {
  return {{"type", "object"}, {"additionalProperties", item}};
}

Json field_schema(const Kind& owner, const Field& field) {
  std::vector<Json> alternatives;
  for (const Kind* kind : field.kinds) {
    alternatives.push_back(schema_ref(kind->name));
  }
  Json item = any_schema(alternatives);
  switch (field.shape) {
    case Shape::one:
      return item;
    case Shape::list:
      return list_schema(item);
    case Shape::one_or_list:
      return any_schema({item, list_schema(item)});
    case Shape::named:
      return map_schema(item);
    case Shape::grouped:
      return map_schema(any_schema({item, list_schema(item)}));
    case Shape::sets:
      break;
  }
  const Kind& set = *field.kinds[0];
  Json values = field_schema(set, set.fields.back());
  if (owner.name == "crm_config") {
    values["allOf"].push_back(schema_ref("cluster_options"));
  } else if (set.name == "meta_attributes" &&
             (owner.is_resource() || owner.name == "rsc_defaults")) {
    values["allOf"].push_back(schema_ref("resource_options"));
  }
  return any_schema({values, list_schema(item)});
}

Json attribute_schema(const Kind& kind, std::string_view name) {
  Json scalar = schema_ref("scalar");
  if (kind.may_be_secret(name)) {
    return any_schema({scalar, schema_ref("secret")});
  }
  if (name == "devices") {
    return any_schema({scalar, list_schema(scalar)});
  }
  const Names choices = kind.choices(name);
  return choices.empty() || name == "index" ? scalar : Json{{"enum", choices}};
}

Json kind_schema(const Kind& kind) {
  if (kind.is_inline()) {
    return field_schema(kind, kind.fields[0]);
  }
  Json keys = Json::object();
  for (const auto& [key, name] : kind.attributes) {
    keys[std::string(key)] = attribute_schema(kind, name);
  }
  keys.erase("");
  for (const Field& field : kind.fields) {
    Json& key = keys[std::string(field.key)];
    key = key.is_null() ? field_schema(kind, field) : any_schema({key, field_schema(kind, field)});
  }
  if (kind.has_agent()) {
    keys[kOperationsKey] = keys[kExactOperationsKey];
  } else if (kind.tag == "rule") {
    keys[kRuleTextKey]["type"] = "string";
  } else if (kind.name == "nvpair") {
    keys["absent"]["const"] = true;
  }
  Json schema = map_schema(false);
  schema["properties"] = keys;
  for (const std::string_view name : kind.required) {
    schema["required"].push_back(kind.attribute_named(name)->key);
  }
  for (const std::string_view key : kind.markers) {
    schema["anyOf"].emplace_back()["required"].push_back(key);
  }
  return kind.shorthand.empty() ? schema : any_schema({keys[std::string(kind.shorthand)], schema});
}

/// Lets editors complete and describe the names.
Json options_schema(cib::OptionOwner owner) {
  Json schema;
  for (const cib::Option& option : cib::options_of(owner)) {
    schema["properties"][std::string(option.name)]["description"] = option.text;
  }
  return schema;
}

}  // namespace

std::string json_schema() {
  Json schema = kind_schema(kinds().front());
  schema.merge_patch(parse_json(R"({
    "$schema": "http://json-schema.org/draft-07/schema#",
    "title": "mainstay cluster configuration",
    "required": ["format"],
    "properties": {"format": {"enum": [1, "1"]}, "missing-sections": {"enum": ["keep", "delete"]},
                   "partial-for": {"type": "string"}},
    "patternProperties": {"^x-": true},
    "definitions": {
      "scalar": {"type": ["string", "number", "boolean"]},
      "secret": {
        "type": "object", "minProperties": 1, "maxProperties": 1, "additionalProperties": false,
        "properties": {"env": {"type": "string"}, "file": {"type": "string"},
                       "secret": {"enum": ["keep", "cibsecret"]}}}}})"));
  Json& definitions = schema["definitions"];
  definitions["cluster_options"] = options_schema(cib::OptionOwner::cluster);
  definitions["resource_options"] = options_schema(cib::OptionOwner::resource);
  for (const Kind& kind : kinds().subspan(1)) {
    definitions[std::string(kind.name)] = kind_schema(kind);
  }
  return to_document(OrderedJson(schema));
}

}  // namespace mainstay::config_yaml
