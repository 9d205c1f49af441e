// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/section_commands.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/defaults.h"
#include "core/cib_edit/rule.h"
#include "core/report/config/typed_words.h"

namespace mainstay::report {
namespace {

/// " options NAME=VALUE… meta NAME=VALUE…" of an alert or a recipient.
std::string alert_parts(PairPrinter& printer, const pugi::xml_node& part) {
  const std::string options = printer.words(part, "instance_attributes");
  const std::string meta = printer.words(part, "meta_attributes");
  return (options.empty() ? "" : " options" + options) + (meta.empty() ? "" : " meta" + meta) +
         "\n";
}

}  // namespace

std::string property_commands_text(const cib::Document& cib) {
  PairPrinter printer(cib);
  Pairs values = printer.pairs(cib_edit::section(cib, "crm_config"), "cluster_property_set");
  std::erase_if(values, [](const auto& each) {
    return cib::is_one_of(each.first, {"cluster-infrastructure", "cluster-name", "dc-version",
                                       "have-watchdog", "last-lrm-refresh"});
  });
  return printer.with_omissions(
      values.empty() ? "" : "mainstay property set --force" + typed_pairs(values) + "\n");
}

std::string default_commands_text(const cib::Document& cib, const std::string& section_name) {
  PairPrinter printer(cib);
  std::string text;
  for (const pugi::xml_node stored :
       cib_edit::section(cib, section_name.c_str()).children("meta_attributes")) {
    pugi::xml_document scratch;
    pugi::xml_node set = scratch.append_copy(printer.references().resolve(stored));
    set.remove_child("rule");
    const pugi::xml_node rule = stored.child("rule");
    if (stored.attribute("id-ref") ||
        (rule && !cib_edit::survives_as_text(rule, cib_edit::subjects_of_defaults(section_name)))) {
      printer.omit("meta_attributes " + cib_edit::id_of(set), rule ? "rule" : "id-ref");
      continue;
    }
    const std::string pairs = printer.words(scratch, "meta_attributes");
    text += formatted("mainstay resource {}defaults set create --force{}{}{}\n",
                      section_name == "op_defaults" ? "op " : "", typed_attributes(set),
                      typed_part("meta", pairs),
                      rule ? typed_part("rule", " " + typed(cib_edit::rule_text(rule))) : "");
  }
  return printer.with_omissions(text);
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
  PairPrinter printer(cib);
  std::string text;
  for (const pugi::xml_node node : cib_edit::section(cib, "nodes").children("node")) {
    const std::string pairs = printer.words(node, set_tag);
    text += pairs.empty()
                ? ""
                : formatted("mainstay node {} {}{}\n", is_capacity ? "utilization" : "attribute",
                            typed(node.attribute("uname").value()), pairs);
  }
  return printer.with_omissions(text);
}

std::string alert_commands_text(const cib::Document& cib) {
  PairPrinter printer(cib);
  std::string text;
  for (const pugi::xml_node alert : cib_edit::section(cib, "alerts").children("alert")) {
    if (alert.child("select")) {
      printer.omit("the filter of alert " + cib_edit::id_of(alert), "select");
    }
    text += "mainstay alert create" + typed_attributes(alert) + alert_parts(printer, alert);
    for (const pugi::xml_node recipient : alert.children("recipient")) {
      text += formatted("mainstay alert recipient add {}{}{}", typed(cib_edit::id_of(alert)),
                        typed_attributes(recipient), alert_parts(printer, recipient));
    }
  }
  return printer.with_omissions(text);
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
