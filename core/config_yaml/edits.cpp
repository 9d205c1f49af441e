// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/edits.h"

#include <algorithm>
#include <map>
#include <optional>

#include "core/base/format.h"
#include "core/cib/access.h"

namespace mainstay::config_yaml {
namespace {

using EditKind = cib::Edit::Kind;

/// Each edit searches the CIB, so a section with more edits is replaced as a whole.
constexpr std::size_t kMaxSeparateEdits = 32;

bool is_same_tree(const Element& a, const Element& b) {
  return a.kind == b.kind && a.attributes == b.attributes && a.xml == b.xml &&
         std::ranges::equal(a.children, b.children, is_same_tree);
}

std::string path_step(const Element& element) {
  return element.has("id") ? formatted("/{}[@id='{}']", element.kind->tag, element.id())
                           : formatted("/{}", element.kind->tag);
}

using ChildrenByStep = std::map<std::string, const Element*>;

/// Nothing if a path cannot address each child.
std::optional<ChildrenByStep> addressable_children(const Element& parent) {
  ChildrenByStep children;
  for (const Element& child : parent.children) {
    if (child.kind != nullptr && (child.has("id-ref") || child.id().contains('\'') ||
                                  !children.emplace(path_step(child), &child).second)) {
      return std::nullopt;
    }
  }
  return children;
}

bool keeps_order(const ChildrenByStep& present, const Element& target) {
  std::vector<const Element*> kept;
  for (const Element& child : target.children) {
    const auto found = child.kind == nullptr ? present.end() : present.find(path_step(child));
    if (found != present.end()) {
      kept.push_back(found->second);
    }
  }
  return std::ranges::is_sorted(kept);
}

/// An edit whose XML is printed only if the edit is used.
struct PendingEdit {
  cib::Edit edit;
  const Element* content = nullptr;
};
using PendingEdits = std::vector<PendingEdit>;

void edit_attributes(const Element& current, const Element& target, const std::string& path,
                     PendingEdits& edits) {
  cib::Edit set{.kind = EditKind::set_attributes, .path = path};
  cib::Edit unset{.kind = EditKind::unset_attributes, .path = path};
  for (const auto& [name, value] : target.attributes) {
    if (!current.has(name) || current.get(name) != value) {
      set.attributes[name] = value;
    }
  }
  for (const auto& [name, value] : current.attributes) {
    if (!target.has(name)) {
      unset.attributes[name] = "";
    }
  }
  for (cib::Edit* edit : {&set, &unset}) {
    if (!edit->attributes.empty()) {
      edits.push_back({std::move(*edit)});
    }
  }
}

void edit_element(const Element& current, const Element& target, const std::string& path,
                  PendingEdits& edits) {
  if (is_same_tree(current, target)) {
    return;
  }
  const auto present = addressable_children(current);
  const auto wanted = addressable_children(target);
  if (!present || !wanted || !keeps_order(*present, target)) {
    edits.push_back({{.kind = EditKind::replace, .path = path}, &target});
    return;
  }
  edit_attributes(current, target, path, edits);
  for (const auto& [step, child] : *present) {
    if (!wanted->contains(step)) {
      edits.push_back({{.kind = EditKind::remove, .path = path + step}});
    }
  }
  std::vector<const Element*> added;
  const auto create_added = [&](const std::string& before) {
    for (const Element* child : std::exchange(added, {})) {
      edits.push_back({{.kind = EditKind::create, .path = path, .before = before}, child});
    }
  };
  for (const Element& child : target.children) {
    if (child.kind == nullptr) {
      continue;
    }
    const auto found = present->find(path_step(child));
    if (found == present->end()) {
      added.push_back(&child);
      continue;
    }
    edit_element(*found->second, child, path + found->first, edits);
    if (child.has("id")) {
      create_added(child.id());
    }
  }
  create_added("");
}

PendingEdits section_edits(const Element* current, const Element& target, bool may_be_partial) {
  const std::string parent = "/cib/configuration";
  if (current == nullptr) {  // ACLs may hide a section that exists.
    return {{{.kind = EditKind::merge, .path = parent}, &target}};
  }
  PendingEdits edits;
  edit_element(*current, target, parent + path_step(target), edits);
  if (edits.size() <= kMaxSeparateEdits) {
    return edits;
  }
  if (!may_be_partial) {
    return {{{.kind = EditKind::replace, .path = parent + path_step(target)}, &target}};
  }
  for (auto& [edit, content] : edits) {
    if (edit.kind == EditKind::create && edit.before.empty()) {
      edit.kind = EditKind::merge;  // It searches only the siblings for the ID.
    }
  }
  return edits;
}

}  // namespace

cib::Change edits_between(const Element& current, const Element& target, bool may_be_partial) {
  cib::Change change;
  for (const Element& section : target.children) {
    if (section.kind == nullptr) {
      continue;
    }
    for (auto& [edit, content] :
         section_edits(current.child(section.kind->name), section, may_be_partial)) {
      edit.xml = content == nullptr ? "" : to_xml(*content);
      change.push_back(std::move(edit));
    }
  }
  // An element that moves must release its ID first.
  std::stable_partition(change.begin(), change.end(), [](const cib::Edit& edit) {
    return edit.kind != EditKind::create && edit.kind != EditKind::merge;
  });
  if (may_be_partial && std::ranges::any_of(change, [](const cib::Edit& edit) {
        return edit.kind == EditKind::remove || edit.kind == EditKind::replace;
      })) {
    change.push_back(cib::protect_hidden_elements());
  }
  return change;
}

}  // namespace mainstay::config_yaml
