// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/read/xml.h"

#include <strings.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cstring>

#include <boost/container/small_vector.hpp>

#include "core/cib/value_kind.h"

namespace mainstay::scheduler {

std::string attr(pugi::xml_node node, const char* name) {
  return node.attribute(name).value();
}

std::string_view attr_view(pugi::xml_node node, const char* name) {
  return node.attribute(name).value();
}

bool attr_is(pugi::xml_node node, const char* name, const char* value) {
  return std::strcmp(node.attribute(name).value(), value) == 0;
}

std::optional<bool> parse_bool(std::string_view text) {
  return cib::parse_boolean(text);
}

bool read_bool(const model::Values& values, std::string_view name, bool fallback) {
  const auto it = values.find(name);
  return it == values.end() ? fallback : is_true(it->second);
}

int parse_int(std::string_view text, int fallback) {
  int value = 0;
  if (text.starts_with('+')) {
    text.remove_prefix(1);
  }
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error == std::errc::result_out_of_range) {
    return text.starts_with('-') ? -model::kInfinity : model::kInfinity;
  }
  return error == std::errc() ? value : fallback;
}

int parse_score(std::string_view text, int fallback) {
  if (text == "red") {
    return -model::kInfinity;
  }
  if (text == "yellow" || text == "green") {
    return 0;
  }
  return cib::parse_score(text).value_or(fallback);
}

pugi::xml_node IdIndex::find(const std::string& id) const {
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

pugi::xml_node IdIndex::resolve(pugi::xml_node node) const {
  const auto ref = node.attribute("id-ref");
  if (!ref) {
    return node;
  }
  const pugi::xml_node found = find(ref.value());
  return found ? found : node;
}

namespace {

void read_pairs(pugi::xml_node block, const IdIndex& ids, model::Values& into) {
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
      into.try_emplace(name, value);
    }
  }
}

}  // namespace

void read_blocks(pugi::xml_node parent, const char* tag, const IdIndex& ids,
                 const RuleContext& context, model::Values& into, const std::string& first) {
  boost::container::small_vector<pugi::xml_node, 4> blocks;
  for (const pugi::xml_node child : parent.children(tag)) {
    blocks.push_back(ids.resolve(child));
  }
  if (blocks.size() > 1) {
    std::reverse(blocks.begin(), blocks.end());  // of equal scores the last one counts
    std::stable_sort(blocks.begin(), blocks.end(), [&](pugi::xml_node a, pugi::xml_node b) {
      const bool a_first = !first.empty() && attr(a, "id") == first;
      const bool b_first = !first.empty() && attr(b, "id") == first;
      if (a_first != b_first) {
        return a_first;
      }
      return parse_score(attr(a, "score")) > parse_score(attr(b, "score"));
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

Defaults::Defaults(pugi::xml_node element, const IdIndex& ids) : element_(element), ids_(ids) {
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

bool depends_on_node(pugi::xml_node parent, const char* tag, const IdIndex& ids) {
  for (const pugi::xml_node child : parent.children(tag)) {
    const pugi::xml_node rule = ids.resolve(ids.resolve(child).child("rule"));
    if (rule &&
        rule.find_node([](pugi::xml_node n) { return std::strcmp(n.name(), "expression") == 0; })) {
      return true;
    }
  }
  return false;
}

}  // namespace mainstay::scheduler
