// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/section_commands.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/rule.h"
#include "core/report/config/typed_words.h"

namespace mainstay::report {
namespace {

/// " options NAME=VALUE… meta NAME=VALUE…" of an alert or a recipient.
std::string alert_parts(const pugi::xml_node& part) {
  const std::string options = typed_pairs(part, "instance_attributes");
  const std::string meta = typed_pairs(part, "meta_attributes");
  return (options.empty() ? "" : " options" + options) + (meta.empty() ? "" : " meta" + meta) +
         "\n";
}

}  // namespace

std::string property_commands_text(const cib::Document& cib) {
  std::string values;
  for (const pugi::xml_node set :
       cib_edit::section(cib, "crm_config").children("cluster_property_set")) {
    for (const pugi::xml_node pair : set.children("nvpair")) {
      const std::string name = pair.attribute("name").value();
      if (!cib::is_one_of(name, {"cluster-infrastructure", "cluster-name", "dc-version",
                                 "have-watchdog", "last-lrm-refresh"})) {
        values += " " + typed(name + "=" + pair.attribute("value").value());
      }
    }
  }
  return values.empty() ? values : "mainstay property set --force" + values + "\n";
}

std::string default_commands_text(const cib::Document& cib, const std::string& section_name) {
  std::string text;
  for (const pugi::xml_node set :
       cib_edit::section(cib, section_name.c_str()).children("meta_attributes")) {
    std::string pairs;
    for (const pugi::xml_node pair : set.children("nvpair")) {
      pairs += " " + typed(formatted("{}={}", pair.attribute("name").value(),
                                     pair.attribute("value").value()));
    }
    const pugi::xml_node rule = set.child("rule");
    text += formatted("mainstay resource {}defaults set create{}{}{}\n",
                      section_name == "op_defaults" ? "op " : "", typed_attributes(set),
                      typed_part("meta", pairs),
                      rule ? typed_part("rule", " " + typed(cib_edit::rule_text(rule))) : "");
  }
  return text;
}

std::string tag_commands_text(const cib::Document& cib, const Strings& ids) {
  std::string text;
  for (const pugi::xml_node tag : cib_edit::section(cib, "tags").children("tag")) {
    if (!ids.empty() && !std::ranges::contains(ids, cib_edit::id_of(tag))) {
      continue;
    }
    text += "mainstay tag create " + typed(cib_edit::id_of(tag));
    for (const pugi::xml_node reference : tag.children("obj_ref")) {
      text += " " + typed(cib_edit::id_of(reference));
    }
    text += "\n";
  }
  return text;
}

std::string node_commands_text(const cib::Document& cib, const char* set_tag) {
  const bool is_capacity = std::string_view(set_tag) == "utilization";
  std::string text;
  for (const pugi::xml_node node : cib_edit::section(cib, "nodes").children("node")) {
    const std::string pairs = typed_pairs(node, set_tag);
    text += pairs.empty()
                ? ""
                : formatted("mainstay node {} {}{}\n", is_capacity ? "utilization" : "attribute",
                            typed(node.attribute("uname").value()), pairs);
  }
  return text;
}

std::string alert_commands_text(const cib::Document& cib) {
  std::string text;
  for (const pugi::xml_node alert : cib_edit::section(cib, "alerts").children("alert")) {
    text += "mainstay alert create" + typed_attributes(alert) + alert_parts(alert);
    for (const pugi::xml_node recipient : alert.children("recipient")) {
      text += formatted("mainstay alert recipient add {}{}{}", typed(cib_edit::id_of(alert)),
                        typed_attributes(recipient), alert_parts(recipient));
    }
  }
  return text;
}

std::string level_commands_text(const cib::Document& cib) {
  std::string text;
  for (const pugi::xml_node level :
       cib_edit::section(cib, "fencing-topology").children("fencing-level")) {
    const std::string target =
        level.attribute("target") ? level.attribute("target").value()
        : level.attribute("target-pattern")
            ? formatted("regexp%{}", level.attribute("target-pattern").value())
            : formatted("attrib%{}={}", level.attribute("target-attribute").value(),
                        level.attribute("target-value").value());
    std::string devices = level.attribute("devices").value();
    std::replace(devices.begin(), devices.end(), ',', ' ');
    text += formatted("mainstay stonith level add --force {} {} {}\n",
                      level.attribute("index").value(), typed(target), devices);
  }
  return text;
}

}  // namespace mainstay::report
