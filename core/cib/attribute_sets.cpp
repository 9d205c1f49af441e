// SPDX-License-Identifier: Apache-2.0
#include "core/cib/attribute_sets.h"

#include <strings.h>

#include <algorithm>
#include <cstring>

#include <boost/container/small_vector.hpp>

#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {

pugi::xml_node ReferenceIndex::find(const std::string& id) const {
  if (nodes_.empty()) {
    struct Walker : pugi::xml_tree_walker {
      explicit Walker(std::unordered_map<std::string_view, pugi::xml_node>& into) : nodes(into) {}
      bool for_each(pugi::xml_node& node) override {
        const auto id = node.attribute("id");
        if (id) {
          nodes.emplace(id.value(), node);
        }
        return true;
      }
      std::unordered_map<std::string_view, pugi::xml_node>& nodes;
    };
    Walker walker(nodes_);
    pugi::xml_node(configuration_).traverse(walker);
  }
  const auto it = nodes_.find(id);
  return it == nodes_.end() ? pugi::xml_node() : it->second;
}

pugi::xml_node ReferenceIndex::resolve(pugi::xml_node node) const {
  const auto ref = node.attribute("id-ref");
  if (!ref) {
    return node;
  }
  const pugi::xml_node found = find(ref.value());
  return found ? found : node;
}

namespace {

void read_pairs(pugi::xml_node block, const ReferenceIndex& ids, model::Values& into) {
  boost::container::small_vector<std::pair<std::string_view, const char*>, 16> pairs;
  for (const pugi::xml_node raw : block.children("nvpair")) {
    const pugi::xml_node pair = ids.resolve(raw);
    const auto own_name = raw.attribute("name");
    if (const auto value = pair.attribute("value")) {
      pairs.emplace_back((own_name ? own_name : pair.attribute("name")).value(), value.value());
    }
  }
  // A node can have thousands of fail counts, and each insertion moves all later names.
  if (pairs.size() > decltype(pairs)::static_capacity) {
    std::stable_sort(pairs.begin(), pairs.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
  }
  for (const auto& [name, value] : pairs) {
    if (::strcasecmp(value, "#default") == 0) {
      into.erase(name);  // as if nobody had said anything yet
    } else {
      into.try_emplace(name, ids.yields_set_ids ? block.attribute("id").value() : value);
    }
  }
}

}  // namespace

void read_blocks(pugi::xml_node parent, const char* tag, const ReferenceIndex& ids,
                 const RuleContext& context, model::Values& into, const std::string& first) {
  boost::container::small_vector<pugi::xml_node, 4> blocks;
  for (const pugi::xml_node child : parent.children(tag)) {
    blocks.push_back(ids.resolve(child));
  }
  if (blocks.size() > 1) {
    std::reverse(blocks.begin(), blocks.end());  // of equal scores the last one counts
    std::stable_sort(blocks.begin(), blocks.end(), [&](pugi::xml_node a, pugi::xml_node b) {
      const bool a_first = !first.empty() && value_of(a, "id") == first;
      const bool b_first = !first.empty() && value_of(b, "id") == first;
      if (a_first != b_first) {
        return a_first;
      }
      return score_or(value_of(a, "score"), 0) > score_or(value_of(b, "score"), 0);
    });
  }
  for (const pugi::xml_node block : blocks) {
    const pugi::xml_node rule = block.child("rule");
    if (rule && !rule_holds(ids.resolve(rule), context)) {
      continue;
    }
    read_pairs(block, ids, into);
  }
}

Defaults::Defaults(pugi::xml_node element, const ReferenceIndex& ids)
    : element_(element), ids_(ids) {
  for (const pugi::xml_node block : element.children("meta_attributes")) {
    has_rules_ = has_rules_ || ids.resolve(block).child("rule");
  }
  if (!has_rules_) {
    read_blocks(element, "meta_attributes", ids, {}, values_);
  }
}

void Defaults::add(const RuleContext& context, model::Values& into) const {
  if (has_rules_) {
    read_blocks(element_, "meta_attributes", ids_, context, into);
  } else {
    into.insert(values_.begin(), values_.end());
  }
}

bool depends_on_node(pugi::xml_node parent, const char* tag, const ReferenceIndex& ids) {
  for (const pugi::xml_node child : parent.children(tag)) {
    const pugi::xml_node rule = ids.resolve(ids.resolve(child).child("rule"));
    if (rule &&
        rule.find_node([](pugi::xml_node n) { return std::strcmp(n.name(), "expression") == 0; })) {
      return true;
    }
  }
  return false;
}

void add_attributes(pugi::xml_node xml, std::initializer_list<std::string_view> others,
                    model::Values& into) {
  for (const pugi::xml_attribute attribute : xml.attributes()) {
    const std::string_view name = attribute.name();
    if (std::find(others.begin(), others.end(), name) == others.end()) {
      into.try_emplace(name, attribute.value());
    }
  }
}

void read_own_meta(pugi::xml_node resource, const ReferenceIndex& ids, const RuleContext& context,
                   model::Values& into) {
  add_attributes(resource, {"id", "class", "provider", "type", "template", "description"}, into);
  read_blocks(resource, "meta_attributes", ids, context, into);
}

void inherit_meta(const model::Values& set_by_parents, const Defaults& defaults,
                  const RuleContext& context, const model::Values& of_parent, model::Values& into) {
  into.insert(set_by_parents.begin(), set_by_parents.end());
  defaults.add(context, into);
  into.insert(of_parent.begin(), of_parent.end());
}

bool says_unmanaged(const model::Values& meta) {
  const auto managed = meta.find("is-managed");
  const auto maintenance = meta.find("maintenance");
  return (managed != meta.end() && managed->second != "default" && !is_true(managed->second)) ||
         (maintenance != meta.end() && is_true(maintenance->second));
}

std::string_view guest_option(pugi::xml_node primitive, std::string_view name) {
  std::string_view value;
  for (const pugi::xml_node block : primitive.children("meta_attributes")) {
    for (const pugi::xml_node pair : block.children("nvpair")) {
      if (value_of(pair, "name") == name) {
        value = value_of(pair, "value");
      }
    }
  }
  return value;
}

void identify_node(const std::string& name, const std::string& id, bool is_dc,
                   const std::string& cluster_name, model::Values& into) {
  into["#uname"] = name;
  into["#id"] = id;
  into["#is_dc"] = is_dc ? "true" : "false";
  if (!cluster_name.empty()) {
    into["#cluster-name"] = cluster_name;
  }
}

void name_site(const std::string& cluster_name, model::Values& into) {
  const auto site = into.find("site-name");
  std::string name = site != into.end() ? site->second : cluster_name;
  if (!name.empty()) {
    into.emplace("#site-name", std::move(name));
  }
}

}  // namespace mainstay::cib
