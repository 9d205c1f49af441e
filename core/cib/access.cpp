// SPDX-License-Identifier: Apache-2.0
// Permissions mark elements of a tree; an element has the right of the nearest mark. A change is
// judged by what it makes of the tree, however it is written.
#include "core/cib/access.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/redaction.h"
#include "core/cib/remote_rights.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/model/healing_step.h"

namespace mainstay::cib {
namespace {

enum class Right { none, read, write };

struct Permission {
  std::string path;
  Right right = Right::none;
};

std::string_view value(const pugi::xml_node& node, const char* name) {
  return node.attribute(name).value();
}

std::string path_of(const pugi::xml_node& permission) {
  if (const pugi::xml_attribute path = permission.attribute("xpath")) {
    return path.value();
  }
  const bool is_legacy = std::string_view(permission.name()) != "acl_permission";
  const std::string_view type = value(permission, is_legacy ? "tag" : "object-type");
  std::string path = "//" + std::string(type.empty() ? "*" : type);
  if (const pugi::xml_attribute id = permission.attribute(is_legacy ? "ref" : "reference")) {
    path += formatted("[@id='{}']", id.value());
  }
  if (const pugi::xml_attribute name = permission.attribute("attribute")) {
    path += formatted("[@{}]", name.value());
  }
  return path;
}

/// Before schema 2.0, the name of the element was the kind of the permission.
void add_permissions(const pugi::xml_node& from, std::vector<Permission>& all) {
  for (const pugi::xml_node& permission : from.children()) {
    const std::string_view tag = permission.name();
    if (!is_one_of(tag, {"acl_permission", "read", "write", "deny"})) {
      continue;
    }
    const std::string_view kind = tag == "acl_permission" ? value(permission, "kind") : tag;
    all.push_back({path_of(permission), kind == "write"  ? Right::write
                                        : kind == "read" ? Right::read
                                                         : Right::none});
  }
}

/// Of the user's own roles and those of his groups.
std::vector<Permission> permissions_of(const Document& document, const User& user) {
  const pugi::xml_node acls = document.root().child("configuration").child("acls");
  std::vector<Permission> all;
  for (const pugi::xml_node& holder : acls.children()) {
    const std::string_view tag = holder.name();
    const std::string name = holder.attribute(holder.attribute("name") ? "name" : "id").value();
    const bool is_his = (is_one_of(tag, {"acl_target", "acl_user"}) && name == user.name) ||
                        (tag == "acl_group" && std::ranges::contains(user.groups, name));
    if (!is_his) {
      continue;
    }
    add_permissions(holder, all);
    for (const pugi::xml_node& role : holder.children(tag == "acl_user" ? "role_ref" : "role")) {
      add_permissions(acls.find_child_by_attribute("acl_role", "id", role.attribute("id").value()),
                      all);
    }
  }
  return all;
}

class Permissions {
 public:
  Permissions(const std::vector<Permission>& permissions, const pugi::xml_node& cib) {
    for (const Permission& permission : permissions) {
      try {
        for (const pugi::xpath_node& found : cib.select_nodes(permission.path.c_str())) {
          mark(found, cib, permission.right);
        }
      } catch (const pugi::xpath_exception&) {
        // An invalid permission grants nothing, and it may have been meant to deny anything.
        if (permission.right == Right::none) {
          marks_.clear();
          return;
        }
      }
    }
  }

  /// A role takes precedence, also if it is about an element around the marked one.
  void add_rights_of_remote(const Document& present, const pugi::xml_node& cib,
                            const std::string& node) {
    const Permissions roles = *this;
    marks_.emplace(cib.hash_value(), Right::read);
    mark_writable_by_remote(present, cib, node, [&](pugi::xml_node element, bool is_writable) {
      if (element && roles.inherited(element, Right::read) == Right::read) {
        marks_[element.hash_value()] = is_writable ? Right::write : Right::read;
      }
    });
  }

  /// The right of the nearest mark.
  Right inherited(const pugi::xml_node& node, Right unmarked) const {
    return node ? of(node, inherited(node.parent(), unmarked)) : unmarked;
  }

  /// `around`: the right of the element that it is in.
  Right of(const pugi::xml_node& node, Right around) const {
    const auto mark = marks_.find(node.hash_value());
    return mark == marks_.end() ? around : mark->second;
  }

 private:
  void mark(const pugi::xpath_node& found, const pugi::xml_node& cib, Right right) {
    pugi::xml_node node = found.attribute() ? found.parent() : found.node();
    if (node.type() == pugi::node_document) {
      node = cib;
    }
    const auto [mark, is_new] = marks_.emplace(node.hash_value(), right);
    if (!is_new) {
      const bool denied = mark->second == Right::none || right == Right::none;
      mark->second = denied ? Right::none : std::max(mark->second, right);
    }
  }

  std::unordered_map<std::size_t, Right> marks_;
};

/// Every change writes these attributes, whichever user makes it.
bool is_kept_by_the_cluster(std::string_view attribute) {
  return is_one_of(attribute, {"epoch", "num_updates", "cib-last-written", "update-origin",
                               "update-client", "update-user"});
}

bool has_only_an_id(const pugi::xml_node& node) {
  const auto attributes = node.attributes();
  return std::all_of(attributes.begin(), attributes.end(), [](const pugi::xml_attribute& each) {
    return std::string_view(each.name()) == "id";
  });
}

/// Any user may create an empty container around an element that the user may write.
bool is_scaffolding(const pugi::xml_node& node) {
  for (pugi::xml_node around = node.parent(); around; around = around.parent()) {
    if (std::string_view(around.name()) == "acls") {
      return false;
    }
  }
  return has_only_an_id(node);
}

/// Sets of options, which go with the last one.
bool is_option_set(const pugi::xml_node& node) {
  return has_only_an_id(node) &&
         is_one_of(node.name(), {"meta_attributes", "instance_attributes", "utilization"});
}

/// As with Pacemaker every user of the cluster may have it forget what has failed.
bool is_history(const pugi::xml_node& node) {
  const std::string_view tag = node.name();
  const std::string_view name = value(node, "name");
  return tag == "lrm_resource" || tag == "lrm_rsc_op" ||
         (tag == "nvpair" &&
          (is_failure_attribute(name) || name.starts_with(model::kHealingPrefix)) &&
          std::string_view(node.parent().parent().name()) == "transient_attributes");
}

/// Checks the differences of two trees against the permissions in both.
class Comparison {
 public:
  Comparison(const Permissions& before, const Permissions& after, bool protects_hidden)
      : before_(before), after_(after), protects_hidden_(protects_hidden) {}

  struct Element {
    pugi::xml_node node;
    Right around = Right::none;
  };

  void compare(const Element& old, const Element& now) {
    const Right had = before_.of(old.node, old.around);
    const Right has = after_.of(now.node, now.around);
    const Children were = children_of(old.node);
    const Children are = children_of(now.node);
    if ((!same_attributes(old.node, now.node) || !same_order(were, are) ||
         std::string_view(old.node.child_value()) != now.node.child_value()) &&
        std::min(had, has) != Right::write) {
      refuse(old.node, had);
    }
    for (const auto& [key, child] : are) {
      const auto known = find(were, key);
      if (known == were.end()) {
        create({child, has});
      } else {
        compare({known->second, had}, {child, has});
      }
    }
    for (const auto& [key, child] : were) {
      if (find(are, key) == are.end()) {
        remove({child, had});
      }
    }
  }

  const std::string& refused() const { return refused_; }

 private:
  /// By the key that distinguishes an element from its siblings.
  using Children = std::vector<std::pair<std::string, pugi::xml_node>>;

  static Children children_of(const pugi::xml_node& node) {
    Children children;
    std::map<std::string, int> nameless;
    for (const pugi::xml_node& child : node.children()) {
      if (child.type() != pugi::node_element) {
        continue;
      }
      std::string key = child.name();
      if (const pugi::xml_attribute id = child.attribute("id")) {
        key += formatted(" '{}'", id.value());
      } else {
        key += formatted(" {}", ++nameless[child.name()]);
      }
      children.emplace_back(std::move(key), child);
    }
    std::stable_sort(children.begin(), children.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    return children;
  }

  static Children::const_iterator find(const Children& children, const std::string& key) {
    const auto found = std::lower_bound(
        children.begin(), children.end(), key,
        [](const auto& child, const std::string& wanted) { return child.first < wanted; });
    return found != children.end() && found->first == key ? found : children.end();
  }

  static bool same_attributes(const pugi::xml_node& old, const pugi::xml_node& now) {
    const bool root = std::string_view(old.name()) == "cib";
    const auto holds_all_of = [root](const pugi::xml_node& one, const pugi::xml_node& other) {
      const auto attributes = one.attributes();
      return std::all_of(attributes.begin(), attributes.end(), [&](const pugi::xml_attribute& a) {
        const pugi::xml_attribute its = other.attribute(a.name());
        return (root && is_kept_by_the_cluster(a.name())) ||
               (its && std::string_view(its.value()) == a.value());
      });
    };
    return holds_all_of(old, now) && holds_all_of(now, old);
  }

  /// Of those children that are in both.
  static bool same_order(const Children& were, const Children& are) {
    const auto in_document_order = [](const Children& some, const Children& others) {
      std::vector<std::string> keys;
      if (some.empty()) {
        return keys;
      }
      std::unordered_map<std::size_t, const std::string*> names;
      for (const auto& [key, node] : some) {
        if (find(others, key) != others.end()) {
          names[node.hash_value()] = &key;
        }
      }
      for (const pugi::xml_node& node : some.front().second.parent().children()) {
        if (const auto name = names.find(node.hash_value()); name != names.end()) {
          keys.push_back(*name->second);
        }
      }
      return keys;
    };
    return in_document_order(were, are) == in_document_order(are, were);
  }

  void create(const Element& element) {
    const Right right = after_.of(element.node, element.around);
    if (right != Right::write && !is_scaffolding(element.node)) {
      refuse(element.node, Right::read);  // he has written it himself
    }
    for (const auto& [key, child] : children_of(element.node)) {
      create({child, right});
    }
  }

  void remove(const Element& element) {
    const Right right = before_.of(element.node, element.around);
    if ((right == Right::write && !protects_hidden_) || is_history(element.node)) {
      return;
    }
    if (right != Right::write && !is_option_set(element.node)) {
      refuse(element.node, right);
      return;
    }
    for (const auto& [key, child] : children_of(element.node)) {
      remove({child, right});
    }
  }

  void refuse(const pugi::xml_node& node, Right seen) {
    if (refused_.empty()) {
      refused_ = seen == Right::none ? "an element that this user may not read"
                 : node.attribute("id")
                     ? formatted("{} '{}'", node.name(), node.attribute("id").value())
                     : std::string(node.name());
    }
  }

  const Permissions& before_;
  const Permissions& after_;
  bool protects_hidden_;
  std::string refused_;
};

/// A user who may not change a parameter does not need its password. Agents on a remote node read
/// the attributes of nodes, and may read the parameters of their own resources.
void hide_secret(pugi::xml_node node, const std::set<std::string>& own_resources) {
  const pugi::xml_node owner = node.parent().parent();
  if (!own_resources.contains(owner.attribute("id").value())) {
    mask_secrets(node);
  }
}

/// Whether anything is left of it.
bool keep_readable(pugi::xml_node node, const Permissions& granted, Right around,
                   const std::set<std::string>& own_resources) {
  const Right right = granted.of(node, around);
  bool keep = right != Right::none;
  for (pugi::xml_node child = node.first_child(); child;) {
    const pugi::xml_node next = child.next_sibling();
    if (child.type() != pugi::node_element ? right == Right::none
                                           : !keep_readable(child, granted, right, own_resources)) {
      node.remove_child(child);
    } else {
      keep = true;
    }
    child = next;
  }
  if (right == Right::read) {
    hide_secret(node, own_resources);
  }
  if (right == Right::none) {
    for (pugi::xml_attribute attribute = node.first_attribute(); attribute;) {
      const pugi::xml_attribute next = attribute.next_attribute();
      if (std::string_view(attribute.name()) != "id") {
        node.remove_attribute(attribute);
      }
      attribute = next;
    }
  }
  return keep;
}

bool may_write_anything(const std::vector<Permission>& permissions) {
  return std::ranges::any_of(permissions,
                             [](const Permission& each) { return each.right == Right::write; });
}

Error denial(const User& user, const std::string& what) {
  if (user.is_remote_node) {
    return fail(
        Errc::permission_denied,
        formatted("remote node {} is not allowed to change {}. Run the command on a cluster "
                  "node, or give this node an ACL role",
                  user.name, what));
  }
  return fail(Errc::permission_denied,
              formatted("the cluster's ACLs do not allow {} to change {}", user.name, what));
}

/// `make` applies the user's change to a copy of the document.
template <class Make>
Status judge(const Document& document, const User& user, Make make, bool protects_hidden = false) {
  const bool has_only_roles = is_restricted(document, user);
  if (!has_only_roles && !user.is_remote_node) {
    return Done{};
  }
  const std::vector<Permission> permissions = permissions_of(document, user);
  Document after = document;
  if (Status done = make(after); !done) {
    // The error could reveal the configuration to a user who may change nothing.
    return !has_only_roles || may_write_anything(permissions) ? std::move(done)
                                                              : Status(denial(user, "anything"));
  }
  Permissions old_permissions(permissions, document.root());
  Permissions new_permissions(permissions, after.root());
  if (!has_only_roles) {
    old_permissions.add_rights_of_remote(document, document.root(), user.name);
    new_permissions.add_rights_of_remote(document, after.root(), user.name);
  }
  Comparison comparison(old_permissions, new_permissions, protects_hidden);
  comparison.compare({document.root()}, {after.root()});
  return comparison.refused().empty() ? Status(Done{}) : denial(user, comparison.refused());
}

}  // namespace

bool is_restricted(const Document& document, const User& user) {
  return !user.privileged && Settings(document).cluster().enable_acl;
}

Status may_apply(const Document& document, const Change& change, const User& user) {
  if (user.is_remote_node && tests_masked_values(change)) {
    return denial(user, "an element that is selected by its value");
  }
  return judge(
      document, user, [&](Document& after) { return after.apply(change, {}, WallTime{}); },
      std::ranges::count(change, protect_hidden_elements()) > 0);
}

Edit protect_hidden_elements() {
  return {.kind = Edit::Kind::unset_attributes,
          .path = "/cib/configuration",
          .attributes = {{"allow-hidden-removal", ""}}};
}

Status may_replace(const Document& document, const std::string& xml, const User& user) {
  return judge(document, user, [&](Document& after) {
    const Result<Document> replacement = Document::parse(xml, "the supplied CIB");
    return replacement ? after.replace_configuration(*replacement, {}, WallTime{})
                       : Status(replacement.error());
  });
}

Status may_set_attribute(const Document& document, const std::string& node, const std::string& name,
                         const User& user) {
  return judge(document, user, [&](Document& after) {
    const auto present = transient_attribute(after, node, name);
    set_transient_attribute(after, node, name, present.value_or("") + "changed");
    return Status(Done{});
  });
}

Status may_fence(const Document& document, const std::string& node, const User& user) {
  return judge(document, user, [&](Document& after) {
    update_node_state(after, {.uname = node, .expected = "fenced"});
    return Status(Done{});
  });
}

std::string readable_text(const Document& document, const User& user) {
  const bool has_only_roles = is_restricted(document, user);
  if (!has_only_roles && !user.is_remote_node) {
    return document.compact_text();
  }
  Document readable = document;
  pugi::xml_node root = readable.mutable_root();
  const std::vector<Permission> permissions = permissions_of(document, user);
  const Permissions granted(permissions, root);
  std::set<std::string> own_resources;
  if (user.is_remote_node) {
    for (const ActiveResource& each : active_resources(readable, user.name)) {
      if (each.agent.standard != "stonith") {
        own_resources.insert(each.resource.substr(0, each.resource.find(':')));
      }
    }
  }
  keep_readable(root, granted, has_only_roles ? Right::none : Right::read, own_resources);
  if (may_write_anything(permissions)) {
    readable.set_version(document.version());  // A writer's edits are conditional on it.
  }
  return readable.compact_text();
}

}  // namespace mainstay::cib
