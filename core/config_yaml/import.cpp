// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/import.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/cib/parse.h"
#include "core/cib/value_kind.h"
#include "core/config_yaml/problems.h"
#include "core/config_yaml/rule_text.h"
#include "core/config_yaml/yaml_parser.h"

namespace mainstay::config_yaml {
namespace {

Strings keys_of(const Kind& kind) {
  Strings keys(kind.markers.begin(), kind.markers.end());
  for (const Attribute& attribute : kind.attributes) {
    keys.emplace_back(attribute.key);
  }
  for (const Field& field : kind.fields) {
    keys.emplace_back(field.key);
  }
  if (kind.has_agent()) {
    keys.emplace_back(kOperationsKey);
  } else if (kind.name == "configuration") {
    keys.insert(keys.end(), {kFormatKey, kMissingSectionsKey, kPartialKey});
  } else if (kind.name == "nvpair") {
    keys.insert(keys.end(), {"env", "file", "secret", "absent"});
  }
  std::erase(keys, "");
  std::ranges::sort(keys);
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  return keys;
}

bool is_secret_reference(const Value& value) {
  return value.is_map() && value.items.size() == 1 && value.items[0].is_scalar() &&
         cib::is_one_of(value.items[0].key, {"secret", "env", "file"});
}

class Importer {
 public:
  Importer(Problems& problems, const SecretReader& read_secret)
      : problems_(problems), read_secret_(read_secret) {}

  void read_element(Element& element, const Value& value) {
    const Kind& kind = *element.kind;
    if (kind.is_inline()) {
      read_field(element, kind.fields[0], value);
    } else if (!kind.shorthand.empty() && (value.is_scalar() || is_secret_reference(value))) {
      read_key(element, kind.shorthand, value);
    } else if (expect(value, Value::Type::map)) {
      for (const Value& item : value.items) {
        read_key(element, item.key, item);
      }
      check_keys(element, value);
      element.uses_agent_defaults = kind.has_agent() && !element.has("template") &&
                                    value.find(kExactOperationsKey) == nullptr;
      // Pacemaker's schema prescribes the order of some children. The fields are in that order.
      std::ranges::stable_sort(element.children, {}, &Element::field);
    }
    if (element.is("rsc_location")) {
      move_score_to_rules(element);
    }
  }

 private:
  bool expect(const Value& value, Value::Type type) {
    if (value.type != type) {
      problems_.error(
          value.line,
          formatted("{} must be {}", value.key.empty() ? "this entry" : "'" + value.key + "'",
                    type == Value::Type::map    ? "a map, such as {name: value}"
                    : type == Value::Type::list ? "a list, such as [a, b]"
                                                : "a single value"));
    }
    return value.type == type;
  }

  void check_keys(const Element& element, const Value& map) {
    for (const std::string_view name : element.kind->required) {
      const std::string_view key = element.kind->attribute_named(name)->key;
      if (map.find(key) == nullptr) {
        problems_.error(map.line, formatted("the key '{}' is missing. Add it", key));
      }
    }
    for (const auto& [one, other] : {std::pair(kOperationsKey, kExactOperationsKey),
                                     {kRuleTextKey, "expressions"},
                                     {kRuleTextKey, "boolean-op"}}) {
      if (map.find(one) != nullptr && map.find(other) != nullptr) {
        problems_.error(map.line,
                        formatted("'{}' cannot be combined with '{}'. Remove one", one, other));
      }
    }
  }

  /// The scheduler would ignore a score beside a rule.
  static void move_score_to_rules(Element& location) {
    bool is_moved = false;
    for (Element& rule : location.children) {
      if (rule.is("location_rule") && location.has("score") && !location.has("node") &&
          !rule.has("score") && !file_default(rule, "score").empty()) {
        rule.set("score", location.get("score"));
        is_moved = true;
      }
    }
    if (is_moved) {
      location.unset("score");
    }
  }

  void read_key(Element& element, std::string_view key, const Value& value) {
    const Kind& kind = *element.kind;
    const auto attribute = std::ranges::find(kind.attributes, key, &Attribute::key);
    const bool is_attribute = !key.empty() && attribute != kind.attributes.end();
    const auto field = std::ranges::find(
        kind.fields, key == kOperationsKey ? kExactOperationsKey : key, &Field::key);
    if (field != kind.fields.end() && (!is_attribute || value.is_list())) {
      read_field(element, *field, value);
    } else if (is_attribute) {
      read_attribute(element, attribute->name, value);
    } else if (kind.tag == "rule" && key == kRuleTextKey) {
      if (const Status added = add_expressions(element, value.text); !added) {
        problems_.error(value.line, added.error().context);
      }
    } else if (element.is("nvpair") && key == "absent" && value.text == "true") {
      element.is_absent = true;
    } else if (const Strings keys = keys_of(kind); std::ranges::count(keys, key) > 0) {
      problems_.error(value.line, kValueForms);
    } else {
      problems_.error(value.line,
                      formatted("unknown key '{}'{}", key,
                                problems_.suggestion(std::string(key), keys,
                                                     ". Valid keys: " + join(keys, ", "))));
    }
  }

  void read_attribute(Element& element, std::string_view name, const Value& value) {
    if (element.kind->may_be_secret(name) && is_secret_reference(value)) {
      read_reference(element, name, value.items[0]);
    } else if (name == "devices" && value.is_list()) {
      Strings devices;
      for (const Value& device : value.items) {
        expect(device, Value::Type::scalar);
        devices.push_back(device.text);
      }
      element.set(name, join(devices, ","));
    } else if (name == "type" && element.kind->has_agent()) {
      read_agent(element, value);
    } else if (expect(value, Value::Type::scalar)) {
      element.set(name, value.text);
    }
  }

  /// AgentName::parse() would reject the classes that a CIB may have but mainstay does not run.
  void read_agent(Element& element, const Value& value) {
    std::string_view rest = value.text;
    element.set("class", std::string(take_until(rest, ':')));
    if (element.get("class") == "ocf") {
      element.set("provider", std::string(take_until(rest, ':')));
    }
    element.set("type", std::string(rest));
    if (rest.empty()) {
      problems_.error(value.line,
                      formatted("'{}' is not a full agent name. Use a name such as "
                                "ocf:heartbeat:IPaddr2, systemd:nginx or stonith:fence_ipmilan",
                                value.text));
    }
  }

  void read_reference(Element& element, std::string_view name, const Value& reference) {
    if (reference.key != "secret") {
      const auto secret = read_secret_(reference.key, reference.text);
      if (!secret) {
        problems_.error(reference.line, secret.error().context);
      } else if (secret->empty() || !cib::is_storable(*secret)) {
        problems_.error(reference.line,
                        formatted("the secret in '{}' is empty or is not UTF-8 text. Correct it",
                                  reference.text));
      }
      element.set(name, secret.value_or(""));
      element.has_external_secret = true;
    } else if (reference.text == "keep") {
      element.kept_secrets.push_back(name);
    } else if (reference.text == "cibsecret") {
      element.set(name, kCibSecretValue);
    } else {
      problems_.error(reference.line, kValueForms);
    }
  }

  const Kind* select_kind(const Field& field, const Value& value) {
    Strings markers;
    for (const Kind* kind : field.kinds) {
      if (!value.is_map() || kind->markers.empty() ||
          std::ranges::any_of(kind->markers,
                              [&](std::string_view key) { return value.find(key) != nullptr; })) {
        return kind;
      }
      markers.insert(markers.end(), kind->markers.begin(), kind->markers.end());
    }
    std::string hint;
    for (const Value& item : value.items) {
      hint = hint.empty() ? problems_.suggestion(item.key, markers) : hint;
    }
    problems_.error(value.line, formatted("this entry requires one of the keys {}{}",
                                          quoted_list(markers), hint));
    return nullptr;
  }

  void read_child(Element& parent, const Field& field, const Value& value,
                  const std::string& name = {}) {
    if (const Kind* const kind = select_kind(field, value)) {
      Element child{.kind = kind, .field = &field, .line = value.line};
      if (!kind->named_by.empty()) {
        child.set(kind->named_by, name);
      }
      read_element(child, value);
      parent.children.push_back(std::move(child));
    }
  }

  void read_map(Element& parent, const Field& field, const Value& map) {
    for (const Value& item : map.items) {
      if (field.shape == Shape::named || !item.is_list()) {
        read_child(parent, field, item, item.key);
        continue;
      }
      if (item.items.empty()) {
        problems_.error(item.line, "the list is empty. Give a value, or remove the key");
      }
      for (const Value& each : item.items) {
        read_child(parent, field, each, item.key);
      }
    }
  }

  void read_field(Element& parent, const Field& field, const Value& value) {
    if (field.shape == Shape::one || (field.shape == Shape::one_or_list && !value.is_list())) {
      read_child(parent, field, value);
    } else if (field.shape == Shape::named || field.shape == Shape::grouped) {
      if (expect(value, Value::Type::map)) {
        read_map(parent, field, value);
      }
    } else if (field.shape == Shape::sets && !value.is_list()) {
      if (expect(value, Value::Type::map) && !value.items.empty()) {
        Element& set = parent.append(field.kinds[0]->name);
        set.line = value.line;
        read_map(set, set.kind->fields.back(), value);
      }
    } else if (expect(value, Value::Type::list)) {
      for (const Value& item : value.items) {
        read_child(parent, field, item);
      }
    }
  }

  static constexpr const char* kValueForms =
      "invalid value. Use text, {env: NAME}, {file: PATH}, {secret: keep}, {secret: cibsecret} or "
      "{absent: true}";

  Problems& problems_;
  const SecretReader& read_secret_;
};

/// Removes the keys that are not sections. Returns whether missing sections are to be emptied.
bool take_header(Value& document, Problems& problems) {
  const Value* const format = document.find(kFormatKey);
  if (format == nullptr) {
    problems.error(0,
                   "the key 'format' is missing, so the file may be truncated. If it is complete, "
                   "add 'format: 1' as its last line");
  } else if (format->text != kFormatVersion) {
    problems.error(format->line,
                   "this release reads only 'format: 1'. Correct the line or upgrade mainstay");
  }
  const Value* const missing = document.find(kMissingSectionsKey);
  if (missing != nullptr && !cib::is_one_of(missing->text, {"keep", "delete"})) {
    problems.error(missing->line, "'missing-sections' must be 'keep' or 'delete'");
  }
  const bool deletes = missing != nullptr && missing->text == "delete";
  std::erase_if(document.items, [](const Value& item) {
    return item.key == kFormatKey || item.key == kMissingSectionsKey || item.key == kPartialKey ||
           item.key.starts_with("x-");
  });
  return deletes;
}

}  // namespace

Result<ConfigFile> import_file(std::string text, const std::string& name,
                               const SecretReader& read_secret) {
  Problems problems(name);
  if (text.starts_with("<cib") || text.starts_with("<?xml")) {
    problems.error(1, "the file is XML. Convert it with 'mainstay -f FILE config export'");
    return problems.failure();
  }
  auto document = parse_yaml(std::move(text), name);
  if (!document) {
    return document.error();
  }
  const Value* const partial = document->find(kPartialKey);
  const std::string partial_for = partial == nullptr ? "" : partial->text;
  if (partial != nullptr && partial_for.empty()) {
    problems.error(partial->line, "'partial-for' requires the name of a user");
  }
  const bool deletes_missing = take_header(*document, problems);
  Element root{.kind = kinds().data()};
  Importer(problems, read_secret).read_element(root, *document);
  if (problems.has_errors()) {
    return problems.failure();
  }
  for (const Field& section : root.kind->fields) {
    if (deletes_missing && root.child(section.kinds[0]->name) == nullptr) {
      root.append(section.kinds[0]->name);
    }
  }
  for_each_element(root, add_file_defaults);
  return ConfigFile{name, std::move(root), partial_for};
}

}  // namespace mainstay::config_yaml
