// SPDX-License-Identifier: Apache-2.0
// Transient node attributes, fail counts among them. Ids of nvpairs are made as Pacemaker makes
// them, so that its tools find what we wrote.

#include <algorithm>
#include <cctype>
#include <string_view>
#include <vector>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"
#include "core/model/score.h"

namespace mainstay::cib {
namespace {

using model::kInfinity;

pugi::xml_node attribute_set(const pugi::xml_node& state) {
  return state.child("transient_attributes").child("instance_attributes");
}

pugi::xml_node make_attribute_set(pugi::xml_node state) {
  const std::string id = state.attribute("id").value();
  pugi::xml_node transient = state.child("transient_attributes");
  if (!transient) {
    transient = state.append_child("transient_attributes");
    set_attribute(transient, "id", id);
  }
  pugi::xml_node attributes = transient.child("instance_attributes");
  if (!attributes) {
    attributes = transient.append_child("instance_attributes");
    set_attribute(attributes, "id", "status-" + id);
  }
  return attributes;
}

std::string nvpair_id(const pugi::xml_node& attributes, const std::string& name) {
  std::string id = formatted("{}-{}", value_of(attributes, "id"), name);
  std::replace_if(
      id.begin(), id.end(), [](char c) { return c == ':' || c == '#' || c == ' '; }, '.');
  return id;
}

void index_attributes(Document::Tree& tree, const pugi::xml_node& set) {
  if (const auto [index, is_new] = tree.attributes.try_emplace(set); is_new) {
    for (const pugi::xml_node& pair : set.children("nvpair")) {
      index->second.emplace(value_of(pair, "name"), pair);
    }
  }
}

pugi::xml_node find_pair(const Document::Tree& tree, const pugi::xml_node& set,
                         const std::string& name) {
  const auto index = tree.attributes.find(set);
  if (index == tree.attributes.end()) {
    return child_with(set, "nvpair", "name", name);
  }
  const auto found = index->second.find(name);
  return found == index->second.end() ? pugi::xml_node() : found->second;
}

/// A pair with the same name may remain, so the index cannot just lose its entry.
void remove_pair(Document::Tree& tree, pugi::xml_node set, const pugi::xml_node& pair) {
  if (set.remove_child(pair)) {
    tree.attributes.erase(set);
  }
}

/// Without counting an update.
void write_attribute(Document::Tree& tree, const std::string& uname, const std::string& name,
                     const std::string& value) {
  pugi::xml_node attributes = make_attribute_set(node_state(tree, uname));
  pugi::xml_node pair = find_pair(tree, attributes, name);
  if (!pair) {
    pair = attributes.append_child("nvpair");
    set_attribute(pair, "id", nvpair_id(attributes, name));
    set_attribute(pair, "name", name);
    if (const auto index = tree.attributes.find(attributes); index != tree.attributes.end()) {
      index->second.emplace(value_of(pair, "name"), pair);
    }
  }
  set_attribute(pair, "value", value);
}

int score_of(std::string_view value) {
  return parse_score(value).value_or(0);
}

int failures_of(const std::optional<std::string>& value) {
  return std::max(score_of(value.value_or("")), 0);
}

/// Whether `name`, an attribute's, belongs to failures of the resource: PREFIX RSC [:N] [#OP].
/// `operation` is "monitor_10000", "monitor_" (any interval) or empty.
bool is_failure_of(std::string_view name, const std::string& resource,
                   const std::string& operation) {
  for (const std::string_view prefix : {kFailCountPrefix, kLastFailurePrefix}) {
    if (name.substr(0, prefix.size()) != prefix ||
        name.substr(prefix.size(), resource.size()) != resource) {
      continue;
    }
    std::string_view rest = name.substr(prefix.size() + resource.size());
    if (!rest.empty() && rest.front() == ':') {
      rest.remove_prefix(std::min(rest.size(), rest.find_first_not_of("0123456789", 1)));
    }
    if (rest.empty()) {
      return operation.empty();
    }
    if (rest.front() != '#') {
      continue;
    }
    rest.remove_prefix(1);
    const bool any_interval = !operation.empty() && operation.back() == '_';
    return operation.empty() || rest == operation ||
           (any_interval && rest.substr(0, operation.size()) == operation);
  }
  return false;
}

}  // namespace

pugi::xml_node find_node_state(const Document::Tree& tree, const std::string& uname) {
  return child_with(tree.status(), "node_state", "uname", uname);
}

pugi::xml_node node_state(Document::Tree& tree, const std::string& uname, const std::string& id) {
  pugi::xml_node state = find_node_state(tree, uname);
  if (state) {
    return state;
  }
  const pugi::xml_node node =
      child_with(tree.configuration().child("nodes"), "node", "uname", uname);
  const std::string known = node.attribute("id").value();
  state = tree.status().append_child("node_state");
  set_attribute(state, "id", !id.empty() ? id : !known.empty() ? known : uname);
  set_attribute(state, "uname", uname);
  return state;
}

std::map<std::string, std::string> transient_attributes(const Document& document,
                                                        const std::string& uname) {
  std::map<std::string, std::string> values;
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), uname);
  for (const pugi::xml_node& pair : attribute_set(state).children("nvpair")) {
    values.emplace(value_of(pair, "name"), value_of(pair, "value"));
  }
  return values;
}

std::string counted_value(const std::string& value, const std::optional<std::string>& present) {
  constexpr std::string_view kOne = "value++";
  constexpr std::string_view kSome = "value+=";
  if (value != kOne && !value.starts_with(kSome)) {
    return value;
  }
  const int more = value == kOne ? 1 : score_of(std::string_view(value).substr(kSome.size()));
  return std::to_string(model::add_scores(score_of(present.value_or("")), more));
}

void set_transient_attribute(Document& document, const std::string& uname, const std::string& name,
                             const std::optional<std::string>& value) {
  Document::Tree& tree = TreeAccess::of(document);
  if (value) {
    write_attribute(tree, uname, name, *value);
  } else if (pugi::xml_node attributes = attribute_set(find_node_state(tree, uname))) {
    remove_pair(tree, attributes, find_pair(tree, attributes, name));
  }
  document.count_status_update();
}

std::optional<std::string> transient_attribute(const Document& document, const std::string& uname,
                                               const std::string& name) {
  const Document::Tree& tree = TreeAccess::outline_of(document);
  const pugi::xml_node pair = find_pair(tree, attribute_set(find_node_state(tree, uname)), name);
  if (!pair) {
    return std::nullopt;
  }
  return std::string(value_of(pair, "value"));
}

void count_failure(Document& document, const std::string& node, const std::string& resource,
                   const std::string& operation, Duration interval, WallTime when, bool infinite) {
  const std::string what = failure_key(resource, operation, interval);
  const std::string name = fail_count_name(what);
  const int before = failures_of(transient_attribute(document, node, name));
  const int after = infinite ? kInfinity : std::min(before + 1, kInfinity);
  const auto seconds = to_unix_seconds(when);
  Document::Tree& tree = TreeAccess::of(document);
  index_attributes(tree, make_attribute_set(node_state(tree, node)));
  write_attribute(tree, node, name, after == kInfinity ? kFatalFailCount : std::to_string(after));
  write_attribute(tree, node, last_failure_name(what), std::to_string(seconds));
  document.count_status_update();
}

void clear_failures(Document& document, const std::string& node, const std::string& resource,
                    const std::string& operation, std::optional<Duration> interval) {
  const std::string wanted =
      operation.empty()
          ? std::string()
          : operation + "_" + (interval ? std::to_string(interval->count()) : std::string());
  for_each_node_state(TreeAccess::of(document), node, [&](const pugi::xml_node& state) {
    pugi::xml_node attributes = attribute_set(state);
    pugi::xml_node next;
    for (pugi::xml_node pair = attributes.child("nvpair"); pair; pair = next) {
      next = pair.next_sibling("nvpair");
      if (is_failure_of(value_of(pair, "name"), resource, wanted)) {
        remove_pair(TreeAccess::of(document), attributes, pair);
      }
    }
  });
  document.count_status_update();
}

}  // namespace mainstay::cib
