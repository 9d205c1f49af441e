// SPDX-License-Identifier: Apache-2.0
#include "core/cib/node_names.h"

#include <algorithm>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/tree.h"

namespace mainstay::cib {
namespace {

pugi::xml_node nodes_of(const Document& document) {
  return TreeAccess::outline_of(document).configuration().child("nodes");
}

std::string node_entry_path(const pugi::xml_node& entry) {
  return std::string("/cib/configuration/nodes/node[@uname='") + entry.attribute("uname").value() +
         "']";
}

bool is_host(const pugi::xml_node& entry) {
  const std::string_view type = entry.attribute("type").as_string("member");
  return type == "member" || type == "normal";
}

/// The entries that mean this node, the one of its name first.
std::vector<pugi::xml_node> entries_of(const Document& document, const model::Node& node,
                                       const std::vector<model::Node>& all) {
  std::vector<pugi::xml_node> entries;
  for (const pugi::xml_node entry : nodes_of(document).children("node")) {
    const std::string_view name = entry.attribute("uname").value();
    const bool has_id = entry.attribute("id").value() == std::to_string(node.id);
    const bool is_another =
        std::any_of(all.begin(), all.end(), [&](const auto& known) { return known.name == name; });
    if (!is_host(entry)) {
      continue;
    }
    if (name == node.name) {
      entries.insert(entries.begin(), entry);
    } else if (has_id && !is_another) {
      entries.push_back(entry);
    }
  }
  return entries;
}

/// The attribute by which an element of the configuration names a node, if it is of that kind.
const char* names_node_by(const pugi::xml_node& element) {
  const std::string_view tag = element.name();
  if (tag == "expression" && element.attribute("attribute").value() == std::string_view("#uname")) {
    return "value";
  }
  return tag == "rsc_location" ? "node" : tag == "fencing-level" ? "target" : nullptr;
}

void rename_mentions(const Document& document, const std::string& from, const std::string& to,
                     Change& change) {
  document.root().child("configuration").find_node([&](const pugi::xml_node& element) {
    const char* attribute = names_node_by(element);
    if (attribute != nullptr && element.attribute(attribute).value() == from) {
      change.push_back({.kind = Edit::Kind::set_attributes,
                        .path = formatted("/cib/configuration//{}[@id='{}']", element.name(),
                                          element.attribute("id").value()),
                        .attributes = {{attribute, to}}});
    }
    return false;
  });
}

std::set<std::string> remote_names(const Document& document) {
  std::set<std::string> names;
  for (const pugi::xml_node entry : nodes_of(document).children("node")) {
    if (!is_host(entry)) {
      names.insert(entry.attribute("uname").value());
    }
  }
  document.root().child("configuration").child("resources").find_node([&](const auto& node) {
    if (node.name() == std::string_view("nvpair") &&
        node.attribute("name").value() == std::string_view("remote-node")) {
      names.insert(node.attribute("value").value());
    } else if (node.name() == std::string_view("primitive") &&
               node.attribute("provider").value() == std::string_view("pacemaker") &&
               node.attribute("type").value() == std::string_view("remote")) {
      names.insert(node.attribute("id").value());
    }
    return false;
  });
  return names;
}

}  // namespace

std::string name_of_node(const Document& document, std::uint32_t id) {
  return nodes_of(document)
      .find_child_by_attribute("node", "id", std::to_string(id).c_str())
      .attribute("uname")
      .value();
}

Change correct_nodes(const Document& document, const std::vector<model::Node>& nodes) {
  Change change;
  for (const model::Node& node : nodes) {
    const std::vector<pugi::xml_node> entries = entries_of(document, node, nodes);
    if (entries.empty()) {
      continue;
    }
    const auto filled = std::find_if(entries.begin(), entries.end(),
                                     [](const auto& entry) { return !!entry.first_child(); });
    const pugi::xml_node kept = filled == entries.end() ? entries.front() : *filled;
    for (const pugi::xml_node& entry : entries) {
      if (entry != kept) {
        change.push_back({.kind = Edit::Kind::remove, .path = node_entry_path(entry)});
      }
      if (const std::string name = entry.attribute("uname").value(); name != node.name) {
        rename_mentions(document, name, node.name, change);
      }
    }
    const std::string id = std::to_string(node.id);
    if (kept.attribute("id").value() != id || kept.attribute("uname").value() != node.name) {
      change.push_back({.kind = Edit::Kind::set_attributes,
                        .path = node_entry_path(kept),
                        .attributes = {{"id", id}, {"uname", node.name}}});
    }
  }
  return change;
}

std::vector<std::string> clashing_names(const Document& document,
                                        const std::vector<model::Member>& hosts) {
  const std::set<std::string> remote = remote_names(document);
  std::vector<std::string> sentences;
  for (const model::Node& host : hosts) {
    if (remote.contains(host.name)) {
      sentences.push_back(
          formatted("'{}' is the name of both a cluster node and a remote node in the "
                    "configuration. Rename one of them",
                    host.name));
    }
  }
  return sentences;
}

std::vector<std::string> other_names(const Document& document,
                                     const std::vector<model::Member>& hosts) {
  std::vector<std::string> sentences;
  for (const model::Node& host : hosts) {
    const std::string listed = name_of_node(document, host.id);
    const bool is_another = std::any_of(hosts.begin(), hosts.end(),
                                        [&](const auto& other) { return other.name == listed; });
    if (!listed.empty() && !is_another) {
      sentences.push_back(
          formatted("node {} is named '{}' in this cluster but '{}' in the configuration. The "
                    "cluster corrects the name in the configuration, including in constraints",
                    host.id, host.name, listed));
    }
  }
  return sentences;
}

std::vector<std::string> node_conflicts(const Document& document,
                                        const std::vector<model::Member>& hosts) {
  std::vector<std::string> sentences = clashing_names(document, hosts);
  for (std::string& sentence : other_names(document, hosts)) {
    sentences.push_back(std::move(sentence));
  }
  return sentences;
}

}  // namespace mainstay::cib
