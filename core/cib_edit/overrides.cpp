// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/overrides.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/secrets.h"
#include "core/cib/attribute_sets.h"
#include "core/cib/history.h"
#include "core/cib/options.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/mistakes.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/model/policies.h"

namespace mainstay::cib_edit {
namespace {

/// Null for a parameter, and for a name that the cluster does not read.
const cib::Option* option_in(std::string_view element, std::string_view set_tag,
                             std::string_view name) {
  if (element == "crm_config") {
    return cib::find_option(cib::OptionOwner::cluster, name);
  }
  if (element == "node" && set_tag == "instance_attributes") {
    return cib::find_option(cib::OptionOwner::node, name);
  }
  if (set_tag != "meta_attributes" || element == "alert" || element == "recipient") {
    return nullptr;
  }
  return cib::find_option(
      element == "op_defaults" ? cib::OptionOwner::operation : cib::OptionOwner::resource, name);
}

bool have_same_effect(const cib::Option* option, const std::string& one, const std::string& other) {
  if (option != nullptr && option->kind == cib::ValueKind::boolean && cib::parse_boolean(one)) {
    return cib::parse_boolean(one) == cib::parse_boolean(other);
  }
  if (option != nullptr && option->name == "target-role") {
    const auto limit = [](const std::string& text) {
      const model::Role role = model::parse_role(text);
      return role == model::Role::stopped || role == model::Role::unpromoted ? role
                                                                             : model::Role::started;
    };
    return limit(one) == limit(other);
  }
  return one == other;
}

/// After such a value, an administrator relies on the cluster to stop or to spare every member.
bool is_protective(const AssignedValue& wanted) {
  return (wanted.name == "target-role" &&
          model::parse_role(wanted.value) == model::Role::stopped) ||
         (wanted.name == "is-managed" && !cib::is_true(wanted.value)) ||
         (wanted.name == "maintenance" && cib::is_true(wanted.value));
}

std::string shown_pair(const std::string& name, const std::string& value) {
  return value.empty() || holds_secret(name, value) ? name : name + "=" + value;
}

std::string owner_text(std::string_view element, const std::string& id) {
  if (element == "crm_config") {
    return "the cluster";
  }
  return id.empty() ? std::string(element)
                    : formatted("{} '{}'", element == "primitive" ? "resource" : element, id);
}

std::string owner_text(const pugi::xml_node& owner) {
  return owner_text(owner.name(),
                    owner.attribute("uname").as_string(owner.attribute("id").value()));
}

/// The effective value for one resource, or on one node, if it is not the wanted one.
struct Deviation {
  std::string name;
  std::string value;
  std::string set_id;
  std::string scope{};  ///< " on node1"; empty if it is the same everywhere
};

class OverrideSearch {
 public:
  OverrideSearch(const cib::Document& cib, const ipc::ClusterStatus* cluster)
      : cib_(cib),
        cluster_(cluster),
        settings_(cib),
        origins_(settings_.origins()),
        sets_(cib.root().child("configuration")) {}

  std::optional<Override> find(const AssignedValue& wanted) {
    const pugi::xml_node owner = owner_of(wanted);
    // A remote node needs no entry. ACLs can hide other owners.
    if ((!owner && wanted.element != "node") || wanted.value == "#default") {
      return std::nullopt;
    }
    const auto own = deviation(wanted, owner, nullptr);
    if (wanted.value.empty() || !is_resource(owner)) {
      return own ? std::optional(described(wanted, *own, false)) : std::nullopt;
    }
    std::vector<std::optional<Deviation>> parts;
    if (wanted.set_tag != "meta_attributes") {
      parts = on_nodes(wanted, owner);
    } else if (!own) {
      parts = in_members(wanted, owner);
    }
    if (parts.empty()) {
      parts.push_back(own);
    }
    const auto deviates = [](const auto& part) { return part.has_value(); };
    const auto first = std::ranges::find_if(parts, deviates);
    if (first == parts.end()) {
      return std::nullopt;
    }
    return described(wanted, **first,
                     !std::ranges::all_of(parts, deviates) && !is_protective(wanted));
  }

  /// The other owners that refer to the set which provides the value.
  Strings sharers(const AssignedValue& wanted) {
    if (!referrers_) {
      index_referrers();
    }
    const pugi::xml_node owner = referrers_->empty() ? pugi::xml_node() : owner_of(wanted);
    Strings others;
    if (owner && !wanted.value.empty()) {
      const auto [first, last] = referrers_->equal_range(
          cib::value_in(read(origins_, wanted, owner, nullptr), wanted.name));
      for (const pugi::xml_node& other : std::ranges::subrange(first, last) | std::views::values) {
        if (other != owner) {
          others.push_back(owner_text(other));
        }
      }
    }
    return others;
  }

 private:
  void index_referrers() {
    referrers_.emplace();
    cib_.root().child("configuration").find_node([this](const pugi::xml_node& each) {
      if (const pugi::xml_attribute reference = each.attribute("id-ref")) {
        referrers_->emplace(reference.value(), each.parent());
      }
      return false;
    });
  }

  /// Null for an ID in the status section, and for an attribute of the resource's own element.
  pugi::xml_node set_named(const std::string& id) const {
    const pugi::xml_node found = sets_.find(id);
    return found.child("nvpair") ? found : pugi::xml_node();
  }

  void index_resources(const pugi::xml_node& holder) {
    for (const pugi::xml_node each : holder.children()) {
      if (is_resource(each)) {
        resources_.emplace(each.attribute("id").value(), each);
        index_resources(each);
      }
    }
  }

  pugi::xml_node owner_of(const AssignedValue& wanted) {
    if (wanted.owner.empty()) {
      return section(cib_, wanted.element.c_str());
    }
    if (wanted.element == "node") {
      return find_node(cib_, wanted.owner);
    }
    if (resources_.empty()) {
      index_resources(section(cib_, "resources"));
    }
    const auto found = resources_.find(wanted.owner);
    return found != resources_.end() ? found->second : find_by_id(cib_, wanted.owner);
  }

  /// The cluster sets the attribute for a node without its daemon, until that returns or is fenced.
  bool is_maintenance_of_lost_daemon(const AssignedValue& wanted,
                                     const pugi::xml_node& node) const {
    return wanted.name == "maintenance" && cluster_ != nullptr && node &&
           node.attribute("type").value() != std::string_view("remote") &&
           !std::ranges::contains(cluster_->view.members, wanted.owner, &model::Member::name);
  }

  /// After a removal, a resource may inherit a value.
  model::Values read(const cib::Settings& from, const AssignedValue& wanted,
                     const pugi::xml_node& owner, const model::Values* node) const {
    if (wanted.element == "crm_config") {
      return from.properties();
    }
    if (wanted.element == "node" && wanted.set_tag == "instance_attributes") {
      return is_maintenance_of_lost_daemon(wanted, owner) ? from.permanent_attributes(wanted.owner)
                                                          : from.attributes(wanted.owner);
    }
    if (is_resource(owner) && wanted.set_tag == "meta_attributes" && !wanted.value.empty()) {
      return from.meta(owner);
    }
    return from.values_of(owner, wanted.set_tag.c_str(), node);
  }

  std::optional<Deviation> deviation(const AssignedValue& wanted, const pugi::xml_node& owner,
                                     const model::Values* node) const {
    const cib::Option* const option = option_in(wanted.element, wanted.set_tag, wanted.name);
    const model::Values values = read(settings_, wanted, owner, node);
    const std::string name = deciding_name(wanted, option, values);
    if (option == nullptr && !values.contains(name)) {
      return std::nullopt;  // It is removed, or an old schema has moved it to the defaults.
    }
    const std::string fallback(option == nullptr ? "" : option->fallback);
    const std::string value = values.contains(name) ? values.at(name) : fallback;
    if (have_same_effect(option, wanted.value.empty() ? fallback : wanted.value, value)) {
      return std::nullopt;
    }
    const std::string set_id = cib::value_in(read(origins_, wanted, owner, node), name);
    if (wanted.value.empty() && is_resource(owner) &&
        set_named(set_id).parent().name() == std::string_view("template")) {
      return std::nullopt;
    }
    return Deviation{name, value, set_id};
  }

  static std::string deciding_name(const AssignedValue& wanted, const cib::Option* option,
                                   const model::Values& values) {
    if (option != nullptr && !option->older.empty()) {
      return std::string(values.contains(option->name) ? option->name : option->older);
    }
    // Either name of the fence reaction can select the reset.
    std::string other = other_name(wanted.element, wanted.set_tag, wanted.name);
    return !other.empty() && cib::value_in(values, other) == "panic" ? other : wanted.name;
  }

  std::vector<std::optional<Deviation>> on_nodes(const AssignedValue& wanted,
                                                 const pugi::xml_node& resource) const {
    std::vector<std::optional<Deviation>> parts;
    const auto may_have_rule = [](const pugi::xml_node& set) {
      return set.child("rule") || set.attribute("id-ref");
    };
    if (wanted.set_tag == "instance_attributes" &&
        (resource.attribute("template") || resource.find_child(may_have_rule))) {
      for (const std::string& name : all_node_names(cib_)) {
        const model::Values attributes = settings_.permanent_attributes(name);
        if (auto& part = parts.emplace_back(deviation(wanted, resource, &attributes))) {
          part->scope = " on " + name;
        }
      }
    }
    return parts;
  }

  /// A group or clone reads some options itself, so those do not concern its members.
  std::vector<std::optional<Deviation>> in_members(const AssignedValue& wanted,
                                                   const pugi::xml_node& resource) const {
    std::vector<std::optional<Deviation>> parts;
    if (!is_only_for_clones(wanted.name) && !cib::is_one_of(wanted.name, {"ordered", "priority"})) {
      for (const pugi::xml_node& primitive : primitives_of(resource)) {
        parts.push_back(deviation(wanted, primitive, nullptr));
      }
    }
    return parts;
  }

  /// The setting that wins, and the command that changes it.
  std::pair<std::string, std::string> cause_of(const AssignedValue& wanted,
                                               const Deviation& found) const {
    const pugi::xml_node set = set_named(found.set_id);
    const pugi::xml_node holder = set.parent();
    const std::string pair = shown_pair(found.name, found.value);
    if (!set && wanted.element == "node" &&
        cib::transient_attribute(cib_, wanted.owner, found.name)) {
      return {"the transient attribute " + pair,
              formatted("/usr/libexec/mainstay/crm/crm_attribute --node {} --name {} --lifetime "
                        "reboot --delete",
                        wanted.owner, found.name)};
    }
    const std::string edit = "mainstay cluster edit";
    if (!set) {
      return {pair, edit};
    }
    const std::string place =
        formatted("{} in the set '{}' of {}{}", pair, found.set_id, owner_text(holder),
                  set.child("rule") ? ", whose rule applies now," : "");
    if (cib::is_one_of(holder.name(), {"rsc_defaults", "op_defaults"})) {
      return {place, formatted("mainstay resource {}defaults set update {} meta {}=VALUE",
                               holder.name() == std::string_view("op_defaults") ? "op " : "",
                               found.set_id, found.name)};
    }
    return {place, is_by_relative(wanted, found) && !set.child("rule")
                       ? formatted("mainstay resource meta {} {}=", id_of(holder), found.name)
                       : edit};
  }

  bool is_by_relative(const AssignedValue& wanted, const Deviation& found) const {
    const pugi::xml_node holder = set_named(found.set_id).parent();
    return is_resource(holder) && wanted.set_tag == "meta_attributes" &&
           id_of(holder) != wanted.owner && resources_.contains(wanted.owner) &&
           outermost(holder) == outermost(resources_.at(wanted.owner));
  }

  Override described(const AssignedValue& wanted, const Deviation& found, bool is_partial) const {
    const auto [cause, command] = cause_of(wanted, found);
    const std::string owner = owner_text(wanted.element, wanted.owner);
    const std::string pair = shown_pair(wanted.name, wanted.value);
    std::string text;
    if (is_partial || wanted.is_forced) {
      text = formatted("{} overrides {} of {}{}. Change that value with: {}", cause, pair, owner,
                       found.scope, command);
    } else if (wanted.value.empty()) {
      text = formatted("cannot unset {} for {}: {} would still set it. Change that value with: {}",
                       pair, owner, cause, command);
    } else {
      text = formatted("cannot set {} for {}: {} overrides it. Change that value with: {}", pair,
                       owner, cause, command);
    }
    return {.set_id = set_named(found.set_id) ? found.set_id : "",
            .name = found.name,
            .is_partial = is_partial || wanted.is_forced,
            .is_by_relative = is_by_relative(wanted, found),
            .text = text};
  }

  const cib::Document& cib_;
  const ipc::ClusterStatus* cluster_;
  cib::Settings settings_;
  cib::Settings origins_;
  cib::ReferenceIndex sets_;
  std::map<std::string_view, pugi::xml_node> resources_;
  std::optional<std::multimap<std::string, pugi::xml_node>> referrers_;  ///< by id-ref
};

}  // namespace

std::string other_name(std::string_view element, std::string_view set_tag, std::string_view name) {
  const cib::Option* const option = option_in(element, set_tag, name);
  if (option != nullptr && option->kind == cib::ValueKind::fence_reaction) {
    return name == "fence-reaction" ? "fencing-reaction" : "fence-reaction";
  }
  return std::string(option == nullptr ? "" : option->name == name ? option->older : option->name);
}

std::vector<Override> find_overrides(const cib::Document& after,
                                     const std::vector<AssignedValue>& assigned,
                                     const ipc::ClusterStatus* cluster) {
  OverrideSearch search(after, cluster);
  std::vector<Override> found;
  for (std::size_t index = 0; index < assigned.size(); ++index) {
    if (auto each = search.find(assigned[index])) {
      each->assignment = index;
      found.push_back(std::move(*each));
    }
  }
  return found;
}

Result<Strings> check_assignments(const Snapshot& at, const cib::Document& after,
                                  const std::vector<AssignedValue>& assigned) {
  Strings errors;
  Strings warnings;
  for (const Override& each :
       find_overrides(after, assigned, at.cluster ? &*at.cluster : nullptr)) {
    (each.is_partial ? warnings : errors).push_back(each.text);
  }
  if (!errors.empty()) {
    return fail(Errc::conflict, join(errors, "\nError: "));
  }
  OverrideSearch search(after, nullptr);
  for (const AssignedValue& each : assigned) {
    if (const Strings others = search.sharers(each); !others.empty()) {
      warnings.push_back(formatted("{} of {} also applies to {}, because an id-ref shares the set",
                                   shown_pair(each.name, each.value),
                                   owner_text(each.element, each.owner), join(others, ", ")));
    }
  }
  return warnings;
}

}  // namespace mainstay::cib_edit
