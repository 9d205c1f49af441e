// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/fencing_excerpt.h"

#include <string_view>
#include <unordered_set>

namespace mainstay::fencing {
namespace {

std::string_view text_of(pugi::xml_node element, const char* name) {
  return element.attribute(name).value();
}

class Excerpt {
 public:
  explicit Excerpt(const std::string& target) : target_(target) {}

  /// Returns false if the copy cannot replace the original.
  bool copy(pugi::xml_node cib, pugi::xml_node into) {
    const pugi::xml_node configuration = cib.child("configuration");
    select_resources(configuration.child("resources"));
    for (const pugi::xml_node node : configuration.child("nodes").children()) {
      if (text_of(node, "type") != "remote") {
        members_.insert(text_of(node, "uname"));
      }
    }
    copy_element(cib, into);
    const bool has_target = ids_.contains(target_) || members_.contains(target_);
    return has_target &&
           !into.first_child().child("configuration").find_node([&](pugi::xml_node node) {
             return needs_other_resources(node);
           });
  }

 private:
  bool concerns_fencing(pugi::xml_node node) const {
    const std::string_view tag = node.name();
    return text_of(node, "value") == "unfencing" || tag == "template" ||
           (tag == "primitive" && (text_of(node, "class") == "stonith" ||
                                   text_of(node, "id") == target_ || node.attribute("template")));
  }

  void select_resources(pugi::xml_node resources) {
    const auto add = [&](pugi::xml_node node) {
      ids_.insert(text_of(node, "id"));
      return false;
    };
    for (const pugi::xml_node top : resources.children()) {
      if (concerns_fencing(top) ||
          top.find_node([&](pugi::xml_node node) { return concerns_fencing(node); })) {
        add(top);
        top.find_node(add);
      }
    }
    ids_.erase("");
  }

  bool is_selected(std::string_view instance) const {
    return ids_.contains(instance.substr(0, instance.find(':')));
  }

  /// A set or a tag with a missing member may be ignored as a whole.
  bool needs_other_resources(pugi::xml_node node) const {
    const std::string_view tag = node.name();
    return node.attribute("id-ref") || text_of(node, "name") == "priority-fencing-delay" ||
           ((tag == "resource_ref" || tag == "obj_ref") && is_selected(text_of(node, "id")));
  }

  bool is_kept(std::string_view parent, pugi::xml_node node) const {
    if (parent == "resources" || parent == "lrm_resources") {
      return is_selected(text_of(node, "id"));
    }
    if (parent == "constraints") {
      return node.name() == std::string_view("rsc_location") &&
             (!node.attribute("rsc") || is_selected(text_of(node, "rsc")));
    }
    if (parent == "nodes" || parent == "status") {
      return text_of(node, "uname") == target_ || members_.contains(text_of(node, "uname")) ||
             (text_of(node, "type") != "remote" && text_of(node, "remote_node") != "true");
    }
    return true;
  }

  void copy_element(pugi::xml_node element, pugi::xml_node into) const {
    pugi::xml_node copied = into.append_child(element.name());
    for (const pugi::xml_attribute attribute : element.attributes()) {
      copied.append_copy(attribute);
    }
    const std::string_view tag = element.name();
    for (const pugi::xml_node child : element.children()) {
      if (child.type() == pugi::node_element && is_kept(tag, child)) {
        copy_element(child, copied);
      }
    }
  }

  const std::string& target_;
  std::unordered_set<std::string_view> ids_;
  std::unordered_set<std::string_view> members_;
};

}  // namespace

pugi::xml_node fencing_excerpt(pugi::xml_node cib, const std::string& target,
                               pugi::xml_document& into) {
  return Excerpt(target).copy(cib, into.root()) ? into.first_child() : cib;
}

}  // namespace mainstay::fencing
