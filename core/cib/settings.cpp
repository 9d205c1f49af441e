// SPDX-License-Identifier: Apache-2.0
#include "core/cib/settings.h"

#include <optional>
#include <utility>

#include <pugixml.hpp>

#include "core/cib/attribute_sets.h"
#include "core/cib/clock.h"
#include "core/cib/history.h"
#include "core/cib/older_names.h"
#include "core/cib/options.h"
#include "core/cib/previous_settings.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {

/// Copies of a document share it, so it never changes.
struct KnownSettings {
  template <class Value>
  struct Entry {
    std::shared_ptr<const Value> value;
    Clock clock{{}};  ///< the one that the rules have read
  };
  Entry<model::ClusterSettings> cluster;
  Entry<std::set<std::string>> unmanaged;
};

namespace {

template <class Value, class Compute>
std::shared_ptr<const Value> known_or_computed(const Document& document, LocalTime now,
                                               KnownSettings::Entry<Value> KnownSettings::*entry,
                                               const Compute& compute) {
  std::shared_ptr<const KnownSettings>& known = TreeAccess::settings_of(document);
  if (!known || !((*known).*entry).value || !((*known).*entry).clock.holds_at(now)) {
    KnownSettings fresh = known ? *known : KnownSettings();
    fresh.*entry = compute();
    known = std::make_shared<const KnownSettings>(std::move(fresh));
  }
  return ((*known).*entry).value;
}

bool can_have_meta(const pugi::xml_node& element) {
  return is_one_of(element.name(), {"primitive", "group", "clone", "master", "bundle"});
}

}  // namespace

/// Reads the sets of one tree.
class Settings::Source {
 public:
  Source(const Document::Tree& tree, LocalTime now, bool yields_set_ids)
      : clock(now),
        ids(tree.configuration()),
        is_older_(has_older_names(tree.cib())),
        sections_(tree.configuration()) {
    ids.yields_set_ids = yields_set_ids;
    if (is_older_) {
      sections_ = scratch_.append_child("configuration");
      for (const char* section : {"crm_config", "rsc_defaults"}) {
        sections_.append_copy(tree.configuration().child(section));
      }
      translate_older_names(sections_);
    }
  }

  model::Values properties() { return read_properties(sections_, ids, clock); }

  void read(const pugi::xml_node& owner, const char* set_tag, const model::Values* node,
            model::Values& into) {
    const pugi::xml_node definition = definition_of(owner);
    const model::AgentName agent = agent_in(definition);
    RuleContext context = context_for(can_have_meta(owner) ? &agent : nullptr);
    context.node_attributes = node;
    read_blocks(definition, set_tag, ids, context, into);
  }

  struct Meta {
    model::Values effective;
    model::Values set;  ///< by the resource or its parents
  };

  Meta meta_of(const pugi::xml_node& resource, const Meta& parent) {
    const pugi::xml_node definition = definition_of(resource);
    const model::AgentName agent = agent_in(definition);
    const RuleContext context = context_for(&agent);
    if (!defaults_) {
      defaults_.emplace(sections_.child("rsc_defaults"), ids);
    }
    Meta result;
    read_own_meta(definition, ids, context, result.set);
    result.effective = result.set;
    inherit_meta(parent.set, *defaults_, context, parent.effective, result.effective);
    result.set.insert(parent.set.begin(), parent.set.end());
    return result;
  }

  Meta meta_of(const pugi::xml_node& resource) {
    return can_have_meta(resource) ? meta_of(resource, meta_of(resource.parent())) : Meta();
  }

  void find_unmanaged(const pugi::xml_node& holder, const Meta& of_holder,
                      std::set<std::string>& found) {
    for (const pugi::xml_node resource : holder.children()) {
      if (can_have_meta(resource)) {
        const Meta its = meta_of(resource, of_holder);
        if (says_unmanaged(its.effective)) {
          found.emplace(value_of(resource, "id"));
        }
        find_unmanaged(resource, its, found);
      }
    }
  }

  Clock clock;
  ReferenceIndex ids;

 private:
  static model::AgentName agent_in(const pugi::xml_node& definition) {
    return {definition.attribute("class").value(), definition.attribute("provider").value(),
            definition.attribute("type").value()};
  }

  RuleContext context_for(const model::AgentName* agent) {
    RuleContext context;
    context.clock = &clock;
    context.agent = agent;
    return context;
  }

  pugi::xml_node definition_of(const pugi::xml_node& element) {
    if (element.name() != std::string_view("primitive")) {
      return element;
    }
    const pugi::xml_node merged = merge_template(element, ids, scratch_.root());
    if (!is_older_) {
      return merged;
    }
    pugi::xml_node configuration = scratch_.append_child("configuration");
    const pugi::xml_node copy = configuration.append_child("resources").append_copy(merged);
    translate_older_names(configuration);
    return copy;
  }

  bool is_older_;
  pugi::xml_document scratch_;
  pugi::xml_node sections_;  ///< has crm_config and rsc_defaults, with the present names
  std::optional<Defaults> defaults_;
};

std::string value_in(const model::Values& values, std::string_view name) {
  const auto found = values.find(name);
  return found == values.end() ? std::string() : found->second;
}

Settings Settings::of_previous_release(const Document& document) {
  Settings view(document, LocalTime{});
  view.is_previous_ = true;
  view.cluster_ = std::make_shared<model::ClusterSettings>(previous::properties(document));
  return view;
}

Settings Settings::origins() const {
  Settings view(document_, now_);
  view.yields_set_ids_ = true;
  return view;
}

Settings::Source& Settings::outline() const {
  if (!outline_) {
    outline_ = std::make_shared<Source>(TreeAccess::outline_of(document_), now_, yields_set_ids_);
  }
  return *outline_;
}

Settings::Source& Settings::whole() const {
  if (!whole_) {
    whole_ = std::make_shared<Source>(TreeAccess::of(document_), now_, yields_set_ids_);
  }
  return *whole_;
}

const model::ClusterSettings& Settings::cluster() const {
  if (!cluster_) {
    cluster_ = known_or_computed(document_, now_, &KnownSettings::cluster, [this] {
      Source source(TreeAccess::outline_of(document_), now_, false);
      auto typed = std::make_shared<model::ClusterSettings>(typed_properties(source.properties()));
      return KnownSettings::Entry<model::ClusterSettings>{std::move(typed), source.clock};
    });
  }
  return *cluster_;
}

model::Values Settings::properties() const {
  model::Values values = outline().properties();
  for (const Option& option : options_of(OptionOwner::cluster)) {
    if (!option.older.empty() && values.contains(option.name) && values.contains(option.older)) {
      values.find(option.older)->second = values.at(option.name);
    }
  }
  return values;
}

model::Values Settings::permanent_attributes(const std::string& node) const {
  const Document::Tree& tree = TreeAccess::outline_of(document_);
  const pugi::xml_node entry =
      child_with(tree.configuration().child("nodes"), "node", "uname", node);
  const std::string id = entry ? entry.attribute("id").value() : node;
  model::Values all;
  all["#kind"] = entry && value_of(entry, "type") != "remote" ? "cluster" : "remote";
  identify_node(node, id, id == value_of(tree.cib(), "dc-uuid"), cluster().cluster_name, all);
  model::Values configured;
  outline().read(entry, "instance_attributes", &all, configured);
  all.insert(configured.begin(), configured.end());
  name_site(cluster().cluster_name, all);
  return all;
}

model::Values Settings::attributes(const std::string& node) const {
  model::Values all = permanent_attributes(node);
  const pugi::xml_node state = find_node_state(TreeAccess::outline_of(document_), node);
  model::Values transient;
  outline().read(state.child("transient_attributes"), "instance_attributes", &all, transient);
  all.update(std::move(transient));
  return all;
}

model::Values Settings::meta(const pugi::xml_node& resource) const {
  return whole().meta_of(resource).effective;
}

model::Values Settings::parameters(const pugi::xml_node& resource,
                                   const model::Values* node) const {
  model::Values all;
  for (pugi::xml_node each = resource;
       can_have_meta(each) && each.name() != std::string_view("bundle"); each = each.parent()) {
    const model::Values own = values_of(each, "instance_attributes", node);
    all.insert(own.begin(), own.end());
  }
  return all;
}

model::Values Settings::values_of(const pugi::xml_node& owner, const char* set_tag,
                                  const model::Values* node) const {
  model::Values values;
  whole().read(owner, set_tag, node, values);
  return values;
}

bool Settings::is_in_maintenance(const std::string& node) const {
  if (is_previous_) {
    return cluster().maintenance_mode || previous::has_maintenance_attribute(document_, node);
  }
  return cluster().maintenance_mode ||
         (is_true(value_in(permanent_attributes(node), "maintenance")) &&
          is_true(transient_attribute(document_, node, "maintenance").value_or("true")));
}

bool Settings::is_disabled(const pugi::xml_node& resource) const {
  return model::parse_role(value_in(meta(resource), "target-role")) == model::Role::stopped;
}

bool Settings::is_in_promotable_clone(const pugi::xml_node& resource) const {
  const std::string_view tag = resource.name();
  if (tag == "clone") {
    return is_true(value_in(meta(resource), "promotable"));
  }
  return tag == "master" || (can_have_meta(resource) && is_in_promotable_clone(resource.parent()));
}

const std::set<std::string>& Settings::unmanaged_resources() const {
  if (!unmanaged_ && is_previous_) {
    unmanaged_ = std::make_shared<std::set<std::string>>(previous::unmanaged_resources(document_));
  } else if (!unmanaged_) {
    unmanaged_ = known_or_computed(document_, now_, &KnownSettings::unmanaged, [this] {
      const Document::Tree& tree = TreeAccess::of(document_);
      Source source(tree, now_, false);
      auto found = std::make_shared<std::set<std::string>>();
      source.find_unmanaged(tree.configuration().child("resources"), {}, *found);
      return KnownSettings::Entry<std::set<std::string>>{std::move(found), source.clock};
    });
  }
  return *unmanaged_;
}

bool Settings::is_unmanaged(const RemoteDefinition& node) const {
  return is_previous_ ? !node.was_managed : unmanaged_resources().contains(node.resource);
}

bool Settings::is_managed(const std::string& node, const std::string& resource) const {
  // attributes() would also copy the fail counts, of which there can be thousands.
  const auto transient = transient_attribute(document_, node, "maintenance");
  return !is_in_maintenance(node) && !is_true(transient.value_or("")) &&
         !unmanaged_resources().contains(resource);
}

}  // namespace mainstay::cib
