// SPDX-License-Identifier: Apache-2.0
#include "tests/support/cib_builder.h"

#include <algorithm>
#include <stdexcept>

#include "core/base/format.h"
#include "core/cib/document.h"

namespace mainstay::test {
namespace {

std::string escaped(const std::string& value) {
  std::string text;
  for (const char c : value) {
    switch (c) {
      case '&':
        text += "&amp;";
        break;
      case '<':
        text += "&lt;";
        break;
      case '>':
        text += "&gt;";
        break;
      case '"':
        text += "&quot;";
        break;
      case '\t':  // A parser turns literal white space in a value into blanks.
      case '\n':
      case '\r':
        text += formatted("&#{};", static_cast<int>(c));
        break;
      default:
        text += c;
    }
  }
  return text;
}

Elements nvpairs(const std::string& owner, const NvPairs& pairs) {
  Elements elements;
  for (const NvPair& pair : pairs) {
    const std::string id = pair.id.empty() ? formatted("{}-{}", owner, pair.name) : pair.id;
    elements.push_back(nvpair(id, pair.name, pair.value));
  }
  return elements;
}

/// Returns one set, or none if there are neither pairs nor an id.
Elements optional_set(const std::string& tag, const std::string& owner, const NvPairs& pairs,
                      const std::string& set_id) {
  if (pairs.empty() && set_id.empty()) {
    return {};
  }
  const std::string id = set_id.empty() ? formatted("{}-{}", owner, tag) : set_id;
  return {Element(tag, {{"id", id}}, nvpairs(owner, pairs))};
}

Element history_entry(const std::string& resource, const HistoryOp& op) {
  const std::string key = formatted("{}_{}_{}", resource, op.task, op.interval_ms);
  const std::string transition = formatted("1:1:{}:x", op.expected_rc);
  return Element("lrm_rsc_op",
                 {{"id", op.id.empty() ? key : op.id},
                  {"operation_key", key},
                  {"operation", op.task},
                  {"interval", std::to_string(op.interval_ms)},
                  {"call-id", std::to_string(op.call)},
                  {"rc-code", std::to_string(op.rc)},
                  {"op-status", std::to_string(op.status)},
                  {"transition-key", transition},
                  {"transition-magic", formatted("{}:{};{}", op.status, op.rc, transition)}})
      .with(op.attributes);
}

}  // namespace

Element::Element(std::string tag, XmlAttributes attributes, Elements children)
    : tag_(std::move(tag)), attributes_(std::move(attributes)), children_(std::move(children)) {}

Element Element::with(const XmlAttributes& attributes) const {
  Element copy = *this;
  for (const auto& [name, value] : attributes) {
    const auto found = std::find_if(copy.attributes_.begin(), copy.attributes_.end(),
                                    [&key = name](const auto& each) { return each.first == key; });
    if (found == copy.attributes_.end()) {
      if (!value.empty()) {
        copy.attributes_.emplace_back(name, value);
      }
    } else if (value.empty()) {
      copy.attributes_.erase(found);
    } else {
      found->second = value;
    }
  }
  return copy;
}

Element Element::add(const Elements& children) const {
  Element copy = *this;
  copy.children_.insert(copy.children_.end(), children.begin(), children.end());
  return copy;
}

Element Element::params(const NvPairs& pairs, const std::string& set_id) const {
  // A node's id is a number, and an XML id must not begin with a digit.
  const std::string owner = (tag_ == "node" ? "nodes-" : "") + attribute("id");
  return add(optional_set("instance_attributes", owner, pairs, set_id));
}

Element Element::meta(const NvPairs& pairs, const std::string& set_id) const {
  return add(optional_set("meta_attributes", attribute("id"), pairs, set_id));
}

Element Element::op(const std::string& name, const std::string& interval,
                    const XmlAttributes& attributes, const Elements& children) const {
  const std::string id = formatted("{}-{}-{}", attribute("id"), name, interval);
  const Element operation("op", {{"id", id}, {"name", name}, {"interval", interval}}, children);
  Element copy = *this;
  copy.find_or_append(Element("operations")).children_.push_back(operation.with(attributes));
  return copy;
}

Element Element::transient(const NvPairs& pairs) const {
  const std::string id = attribute("id");
  return add({Element("transient_attributes", {{"id", id}},
                      {nvset("instance_attributes", "status-" + id, pairs)})});
}

Element Element::history(const Element& resource, const std::vector<HistoryOp>& operations,
                         const XmlAttributes& attributes) const {
  Element entries("lrm_resource");
  for (const char* name : {"id", "class", "provider", "type"}) {
    entries = entries.with({{name, resource.attribute(name)}});
  }
  for (const HistoryOp& operation : operations) {
    entries.children_.push_back(history_entry(resource.attribute("id"), operation));
  }
  Element copy = *this;
  copy.find_or_append(Element("lrm", {{"id", attribute("id")}}))
      .find_or_append(Element("lrm_resources"))
      .children_.push_back(entries.with(attributes));
  return copy;
}

std::string Element::xml() const {
  std::string text = "<" + tag_;
  for (const auto& [name, value] : attributes_) {
    text += formatted(" {}=\"{}\"", name, escaped(value));
  }
  if (children_.empty()) {
    return text + "/>";
  }
  text += '>';
  for (const Element& child : children_) {
    text += child.xml();
  }
  return text + "</" + tag_ + ">";
}

std::string Element::attribute(const std::string& name) const {
  for (const auto& [key, value] : attributes_) {
    if (key == name) {
      return value;
    }
  }
  return {};
}

Element& Element::find_or_append(const Element& child) {
  for (Element& each : children_) {
    if (each.tag_ == child.tag_) {
      return each;
    }
  }
  return children_.emplace_back(child);
}

Element nvpair(const std::string& id, const std::string& name, const std::string& value) {
  return Element("nvpair", {{"id", id}, {"name", name}, {"value", value}});
}

Element nvset(const std::string& tag, const std::string& id, const NvPairs& pairs) {
  return Element(tag, {{"id", id}}, nvpairs(id, pairs));
}

Element node(int id, const std::string& name) {
  const std::string number = std::to_string(id);
  return Element("node", {{"id", number}, {"uname", name.empty() ? "node" + number : name}});
}

Elements nodes(int count) {
  Elements all;
  for (int id = 1; id <= count; ++id) {
    all.push_back(node(id));
  }
  return all;
}

Element primitive(const std::string& id, const std::string& agent) {
  const std::size_t first = agent.find(':');
  const std::size_t last = agent.rfind(':');
  return Element("primitive")
      .with({{"id", id},
             {"class", agent.substr(0, first)},
             {"provider", first == last ? "" : agent.substr(first + 1, last - first - 1)},
             {"type", agent.substr(last + 1)}});
}

Element group(const std::string& id, const Elements& members) {
  return Element("group", {{"id", id}}, members);
}

Element clone(const std::string& id, const Element& resource) {
  return Element("clone", {{"id", id}}, {resource});
}

Element location(const std::string& id, const std::string& resource, const std::string& node,
                 const std::string& score) {
  return Element("rsc_location", {{"id", id}, {"rsc", resource}, {"node", node}, {"score", score}});
}

Element location(const std::string& id, const std::string& resource, const Element& rule) {
  return Element("rsc_location", {{"id", id}, {"rsc", resource}}, {rule});
}

Element colocation(const std::string& id, const std::string& resource,
                   const std::string& with_resource, const std::string& score) {
  return Element("rsc_colocation",
                 {{"id", id}, {"rsc", resource}, {"with-rsc", with_resource}, {"score", score}});
}

Element order(const std::string& id, const std::string& first, const std::string& then,
              const std::string& first_action, const std::string& then_action) {
  return Element("rsc_order")
      .with({{"id", id},
             {"first", first},
             {"first-action", first_action},
             {"then", then},
             {"then-action", then_action}});
}

Element rule(const std::string& id, const std::string& score, const Element& condition) {
  return Element("rule", {{"id", id}}, {condition}).with({{"score", score}});
}

Element expression(const std::string& id, const std::string& attribute,
                   const std::string& operation, const std::string& value) {
  return Element("expression")
      .with({{"id", id}, {"attribute", attribute}, {"operation", operation}, {"value", value}});
}

Element fencing_level(const std::string& id, int index, const std::string& target,
                      const std::string& devices) {
  return Element("fencing-level")
      .with(
          {{"id", id}, {"index", std::to_string(index)}, {"target", target}, {"devices", devices}});
}

Element fencing_topology(const Elements& levels) {
  return Element("fencing-topology", {}, levels);
}

Element rsc_defaults(const NvPairs& pairs, const std::string& set_id) {
  return Element("rsc_defaults", {}, optional_set("meta_attributes", "defaults", pairs, set_id));
}

Element tag(const std::string& id, const std::vector<std::string>& references) {
  Elements children;
  for (const std::string& reference : references) {
    children.push_back(Element("obj_ref", {{"id", reference}}));
  }
  return Element("tag", {{"id", id}}, children);
}

Element node_state(int id, const NodeMembership& membership) {
  return Element("node_state")
      .with({{"id", std::to_string(id)},
             {"uname", formatted("node{}", id)},
             {"in_ccm", membership.in_ccm},
             {"crmd", membership.crmd},
             {"join", membership.join},
             {"expected", membership.expected}});
}

std::string Cib::xml() const {
  const Element configuration(
      "configuration", {},
      {Element("crm_config", {},
               optional_set("cluster_property_set", "options", properties, property_set_id)),
       Element("nodes", {}, nodes), Element("resources", {}, resources),
       Element("constraints", {}, constraints)});
  XmlAttributes root;
  if (epoch != 0) {
    root = {{"validate-with", "pacemaker-3.9"},
            {"admin_epoch", "0"},
            {"epoch", std::to_string(epoch)},
            {"num_updates", "0"}};
  }
  if (quorate) {
    root.emplace_back("have-quorum", "1");
  }
  return Element("cib", root, {configuration.add(sections), Element("status", {}, status)})
      .with(attributes)
      .xml();
}

cib::Document Cib::document() const {
  auto parsed = cib::Document::parse(xml(), "test");
  if (!parsed) {
    throw std::invalid_argument(parsed.error().context);
  }
  return std::move(*parsed);
}

}  // namespace mainstay::test
