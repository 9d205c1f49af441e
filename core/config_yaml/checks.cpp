// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/checks.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "core/base/format.h"
#include "core/base/secrets.h"
#include "core/cib_edit/option_check.h"
#include "core/config_yaml/run_time_state.h"

namespace mainstay::config_yaml {
namespace {

/// The sorted names that references can use, by the noun for them.
using Namespaces = std::map<std::string_view, Strings>;

Namespaces namespaces_of(const Element& root) {
  Namespaces names;
  for_each_element(root, [&names](const Element& element) {
    if (element.kind->is_resource() || element.is("tag")) {
      names["resource"].push_back(element.id());
    } else if (element.is("acl_role")) {
      names["role"].push_back(element.id());
    } else if (element.is("node")) {
      names["node"].push_back(element.get("uname"));
    }
  });
  // A CIB file without nodes accepts any node name.
  if (!names["node"].empty()) {
    std::ranges::move(remote_node_names(root), std::back_inserter(names["node"]));
  }
  for (auto& [noun, list] : names) {
    std::ranges::sort(list);
  }
  return names;
}

class ValueChecker {
 public:
  ValueChecker(const Element& target, bool may_add_nodes, Problems& problems)
      : before_(namespaces_of(*target.before)),
        after_(namespaces_of(target)),
        may_add_nodes_(may_add_nodes),
        problems_(problems) {}

  void check_children(const Element& parent) {
    for (const Element& element : parent.children) {
      if (element.kind == nullptr) {
        continue;
      }
      for (const auto& [name, value] : element.attributes) {
        const bool is_new =
            element.is_changed && (element.before == nullptr || element.before->get(name) != value);
        check_references(parent, element, name, is_new);
        if (is_new) {
          check_attribute(element, name, value);
          check_secret(element, name, value);
        }
      }
      if (element.is_changed) {
        check_element(parent, element);
      }
    }
  }

 private:
  void check_element(const Element& parent, const Element& element) {
    if (element.kind->is_set() && !element.is("operations")) {
      check_pairs(parent, element);
    } else if (element.is("node") && element.before == nullptr &&
               !((may_add_nodes_ || element.get("type") == "remote") && element.has("id"))) {
      const std::string& name = element.get("uname");
      problems_.error(element.line,
                      formatted("node '{}' does not exist{}", name,
                                problems_.suggestion(name, before_["node"],
                                                     ". Add it with 'mainstay cluster node add'")));
    } else if (element.is("rsc_location") && element.has("node") &&
               element.child("location_rule") != nullptr) {
      problems_.overridable(element.line, "'node' cannot be combined with 'rule'. Remove one");
    } else if (element.is("rsc_colocation") && element.has("rsc") && !element.has("with-rsc")) {
      problems_.error(element.line, "the key 'with' is missing. Add it");
    }
  }

  void check_references(const Element& parent, const Element& element, const std::string& attribute,
                        bool is_new) {
    const bool is_member = attribute == "id" && element.kind->shorthand == "id";
    const bool is_node = attribute == "node" || attribute == "target";
    if (!is_member && !is_node &&
        !cib::is_one_of(attribute, {"rsc", "with-rsc", "first", "then", "template", "devices"})) {
      return;
    }
    const char* const noun = is_node ? "node" : element.is("role") ? "role" : "resource";
    const Element& owner = is_member ? parent : element;
    for (std::string_view rest = element.get(attribute); !rest.empty();) {
      std::string_view instance = take_until(rest, ',');
      const std::string name(take_until(instance, ':'));
      if (std::ranges::binary_search(after_[noun], name) || (is_node && after_[noun].empty())) {
        continue;
      }
      if (std::ranges::binary_search(before_[noun], name)) {
        problems_.error(
            element.line,
            formatted(
                "the file deletes {} '{}', but {} '{}' refers to it. Remove the reference too",
                noun, name, owner.kind->tag, owner.id()));
      } else if (is_new) {
        problems_.overridable(element.line, formatted("{} '{}' does not exist{}", noun, name,
                                                      problems_.suggestion(name, after_[noun],
                                                                           ". Correct the name")));
      }
    }
  }

  void check_attribute(const Element& element, const std::string& name, const std::string& value) {
    const Names choices = element.kind->choices(name);
    const bool is_boolean = cib::is_one_of(
        name, {"symmetrical", "sequential", "require-all", "influence", "record-pending"});
    if (is_boolean ? cib::parse_boolean(value).has_value()
                   : choices.empty() || std::ranges::count(choices, value) > 0) {
      return;
    }
    const Strings valid =
        is_boolean ? Strings{"true", "false"} : Strings(choices.begin(), choices.end());
    problems_.overridable(
        element.line,
        formatted("'{}' is not a valid value of '{}'{}", value,
                  element.kind->attribute_named(name)->key,
                  problems_.suggestion(value, valid, ". Use one of " + quoted_list(valid))));
  }

  void check_secret(const Element& element, const std::string& name, const std::string& value) {
    if (!is_secret(element, name)) {
      return;
    }
    if (value == kHiddenSecret) {
      problems_.overridable(element.line, "the value is a masked secret. Use {secret: keep}");
    } else if (value == kCibSecretValue) {
      problems_.warning(element.line,
                        "the resource cannot start until the nodes store this secret. Set it with "
                        "'cibsecret set'");
    } else if (!element.has_external_secret) {
      problems_.warning(
          element.line,
          "the file contains a secret. Use {env: NAME}, {file: PATH} or {secret: keep} instead");
    } else if (!is_secret({.kind = element.kind, .attributes = element.attributes}, name)) {
      problems_.error(element.line,
                      "the name does not mark this value as a secret, so exports and logs would "
                      "show it. Write the value in the file, or use {secret: cibsecret}");
    }
  }

  void check_property(const Element& pair) {
    const std::string& name = pair.get("name");
    if (const cib::Option* const option = cib::find_option(cib::OptionOwner::cluster, name)) {
      if (const std::string error = cib_edit::value_error(*option, name, pair.get("value"));
          !error.empty()) {
        problems_.overridable(pair.line, error);
      }
    } else if (pair.before == nullptr && !is_run_time_property(name)) {
      problems_.overridable(
          pair.line,
          formatted("unknown cluster property '{}'{}", name,
                    problems_.suggestion(name, cib_edit::option_names(cib::OptionOwner::cluster),
                                         ". See 'mainstay property describe'")));
    }
  }

  void check_pairs(const Element& owner, const Element& set) {
    std::set<std::string_view> names;
    const auto options = owner.is("op") || owner.is("op_defaults") ? cib::OptionOwner::operation
                                                                   : cib::OptionOwner::resource;
    const bool has_options =
        set.is("meta_attributes") && !owner.is("alert") && !owner.is("recipient");
    for (const Element& pair : set.children) {
      const std::string& name = pair.get("name");
      const bool is_repeated = !names.insert(name).second;
      if (!pair.is("nvpair") || !pair.is_changed || pair.has("id-ref") ||
          is_secret(pair, "value")) {
        continue;
      }
      if (is_repeated || !pair.has("value")) {
        problems_.overridable(
            pair.line,
            formatted("'{}' requires exactly one value. Write a list as text, such as \"a b\"",
                      name));
      } else if (owner.is("crm_config")) {
        check_property(pair);
      } else if (has_options && (cib::find_option(options, name) != nullptr ||
                                 custom_names_.insert(name).second)) {
        for (const std::string& doubt :
             cib_edit::doubts_about(options, {{name, pair.get("value")}})) {
          problems_.warning(pair.line, doubt);
        }
      }
    }
  }

  Namespaces before_;
  Namespaces after_;
  std::set<std::string> custom_names_;  ///< meta attributes that were compared with the known ones
  bool may_add_nodes_;
  Problems& problems_;
};

}  // namespace

void check_values(const Element& target, bool may_add_nodes, Problems& problems) {
  ValueChecker checker(target, may_add_nodes, problems);
  for_each_element(target, [&checker](const Element& each) { checker.check_children(each); });
}

}  // namespace mainstay::config_yaml
