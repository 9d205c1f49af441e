// SPDX-License-Identifier: Apache-2.0
// A patch removes first and modifies. Then it creates and moves, by position: what is moved waits
// behind its siblings, so that each place is final when it is taken.
#include "core/cib/patch.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/parse.h"
#include "core/cib/path.h"
#include "core/cib/print.h"
#include "core/cib/tree.h"

namespace mainstay::cib {
namespace {

constexpr std::string_view kComment = "comment";  // its name in paths

std::string name_in_patch(const pugi::xml_node& node) {
  return std::string(node.type() == pugi::node_comment ? kComment : node.name());
}

/// Of an element: "/cib/configuration/resources/primitive[@id='VIP']".
std::string path_below(const std::string& parent, const pugi::xml_node& node) {
  const std::string_view id = value_of(node, "id");
  return formatted("{}/{}", parent, name_in_patch(node)) +
         (id.empty() ? "" : formatted("[@id='{}']", id));
}

/// The children of an element before and after, and which are the same.
struct Siblings {
  struct Child {
    pugi::xml_node node;
    std::optional<std::size_t> earlier = {};  ///< its place before; none: it is new
    bool moved = false;
  };

  Siblings(const pugi::xml_node& parent_before, const pugi::xml_node& parent_after);

  std::vector<pugi::xml_node> before;
  std::vector<bool> stays;  ///< of each before
  std::vector<Child> after;
};

Siblings::Siblings(const pugi::xml_node& parent_before, const pugi::xml_node& parent_after)
    : before(parent_before.begin(), parent_before.end()), stays(before.size()) {
  const auto key = [](const pugi::xml_node& node) {
    const bool is_comment = node.type() == pugi::node_comment;
    return path_below(is_comment ? node.value() : "", node);
  };
  std::unordered_multimap<std::string, std::size_t> places;
  for (std::size_t place = 0; place < before.size(); ++place) {
    places.emplace(key(before[place]), place);
  }
  std::size_t next = 0;
  for (const pugi::xml_node& node : parent_after) {
    Child child{node};
    if (const auto known = places.find(key(node)); known != places.end()) {
      child.moved = known->second < next;
      // A path cannot identify a comment, so a new one is created instead.
      if (!(child.moved && node.type() == pugi::node_comment)) {
        child.earlier = known->second;
        stays[known->second] = true;
        next = std::max(next, known->second + 1);
      }
      places.erase(known);
    }
    after.push_back(child);
  }
}

class Patch {
 public:
  Patch(const Document& before, const Document& after) {
    if (before.version() != after.version()) {
      pugi::xml_node version = removals_.append_child("version");
      describe(version.append_child("source"), before.version());
      describe(version.append_child("target"), after.version());
    }
    compare(before.root(), after.root(), "/cib");
  }

  std::string text() const {
    if (!removals_.first_child() && !others_.first_child()) {
      return {};
    }
    std::string text = "<diff format=\"2\">\n";
    for (const pugi::xml_document* const part : {&removals_, &others_}) {
      for (const pugi::xml_node& change : part->children()) {
        print(text, change, 1);
      }
    }
    return text + "</diff>\n";
  }

 private:
  static void describe(pugi::xml_node node, const Version& version) {
    node.append_attribute("admin_epoch") = version.admin_epoch;
    node.append_attribute("epoch") = version.epoch;
    node.append_attribute("num_updates") = version.num_updates;
  }

  static pugi::xml_node add(pugi::xml_document& part, const char* operation,
                            const std::string& path) {
    pugi::xml_node change = part.append_child("change");
    change.append_attribute("operation") = operation;
    change.append_attribute("path") = path.c_str();
    return change;
  }

  void compare(const pugi::xml_node& before, const pugi::xml_node& after, const std::string& path) {
    compare_attributes(before, after, path);
    const Siblings siblings(before, after);
    std::size_t place = 0;
    for (std::size_t i = 0; i < siblings.before.size(); ++i) {
      const pugi::xml_node& child = siblings.before[i];
      if (siblings.stays[i]) {
        ++place;
        continue;
      }
      pugi::xml_node change = add(removals_, "delete", path_below(path, child));
      if (child.type() == pugi::node_comment) {
        change.append_attribute("position") = place;
      }
    }
    place = 0;
    for (const Siblings::Child& child : siblings.after) {
      const std::string own_path = path_below(path, child.node);
      if (!child.earlier) {
        pugi::xml_node change = add(others_, "create", path);
        change.append_attribute("position") = place;
        change.append_copy(child.node);
      } else if (child.node.type() == pugi::node_element) {
        compare(siblings.before[*child.earlier], child.node, own_path);
        if (child.moved) {
          add(others_, "move", own_path).append_attribute("position") = place;
        }
      }
      ++place;
    }
  }

  void compare_attributes(const pugi::xml_node& before, const pugi::xml_node& after,
                          const std::string& path) {
    pugi::xml_document changes;
    const auto note = [&](const char* name, const char* operation) {
      pugi::xml_node change = changes.append_child("change-attr");
      change.append_attribute("name") = name;
      change.append_attribute("operation") = operation;
      return change;
    };
    for (const pugi::xml_attribute& old : before.attributes()) {
      if (!after.attribute(old.name())) {
        note(old.name(), "unset");
      }
    }
    for (const pugi::xml_attribute& now : after.attributes()) {
      const pugi::xml_attribute old = before.attribute(now.name());
      if (!old || std::string_view(old.value()) != now.value()) {
        note(now.name(), "set").append_attribute("value") = now.value();
      }
    }
    if (!changes.first_child()) {
      return;
    }
    pugi::xml_node change = add(others_, "modify", path);
    pugi::xml_node list = change.append_child("change-list");
    for (const pugi::xml_node& each : changes.children()) {
      list.append_copy(each);
    }
    pugi::xml_node result = change.append_child("change-result").append_child(after.name());
    for (const pugi::xml_attribute& attribute : after.attributes()) {
      result.append_copy(attribute);
    }
  }

  pugi::xml_document removals_;
  pugi::xml_document others_;
};

/// An element that is created or moved, in its turn.
struct Placement {
  std::size_t position = 0;
  pugi::xml_node parent;
  pugi::xml_node node;  ///< in the document where it is moved, in the patch where it is created
  bool is_new = false;
};

pugi::xml_node child_at(const pugi::xml_node& parent, std::size_t position) {
  pugi::xml_node child = parent.first_child();
  while (child && position > 0) {
    child = child.next_sibling();
    --position;
  }
  return child;
}

void put(Placement placement) {
  const pugi::xml_node next = child_at(placement.parent, placement.position);
  if (placement.is_new) {
    next ? placement.parent.insert_copy_before(placement.node, next)
         : placement.parent.append_copy(placement.node);
  } else if (next && next != placement.node) {
    placement.parent.insert_move_before(placement.node, next);
  }
}

/// The one thing that a change is about; null if it is not there.
Result<pugi::xml_node> subject(const pugi::xml_node& root, const pugi::xml_node& change) {
  std::string path(value_of(change, "path"));
  const std::string comment = formatted("/{}", kComment);
  const bool is_comment = path.ends_with(comment) && change.attribute("position");
  if (is_comment) {
    path.resize(path.size() - comment.size());
  }
  const auto steps = parse_path(path);
  if (!steps) {
    return steps.error();
  }
  const std::vector<pugi::xml_node> found = find_all(root, *steps);
  if (found.empty() || !is_comment) {
    return found.empty() ? pugi::xml_node() : found.front();
  }
  const pugi::xml_node child = child_at(found.front(), change.attribute("position").as_uint());
  return child.type() == pugi::node_comment ? child : pugi::xml_node();
}

Error unfit(const pugi::xml_node& change) {
  return fail(Errc::conflict,
              formatted("cannot apply the patch: {} does not exist (operation '{}')",
                        value_of(change, "path"), value_of(change, "operation")));
}

Status modify(pugi::xml_node node, const pugi::xml_node& change) {
  const pugi::xml_node result = change.child("change-result").first_child();
  if (!result) {
    return fail(Errc::invalid_input,
                "cannot apply the patch: a 'modify' change has no <change-result> element");
  }
  node.remove_attributes();
  for (const pugi::xml_attribute& attribute : result.attributes()) {
    node.append_copy(attribute);
  }
  return Done{};
}

bool is_removal(const pugi::xml_node& change) {
  return value_of(change, "operation") == "delete";
}

/// An element that is already missing is no error.
Status remove(const pugi::xml_node& root, const pugi::xml_node& change) {
  const auto node = subject(root, change);
  if (!node) {
    return node.error();
  }
  node->parent().remove_child(*node);
  return Done{};
}

Status apply_operation(const pugi::xml_node& root, const pugi::xml_node& change,
                       std::vector<Placement>& later) {
  const std::string_view operation = value_of(change, "operation");
  const auto found = subject(root, change);
  if (!found) {
    return found.error();
  }
  const pugi::xml_node node = *found;
  if (!node) {
    return unfit(change);
  }
  if (operation == "modify") {
    return modify(node, change);
  }
  const std::size_t position = change.attribute("position").as_uint();
  if (operation == "create" && change.first_child()) {
    later.push_back({position, node, change.first_child(), true});
    return Done{};
  }
  if (operation == "move" && node != root) {
    node.parent().append_move(node);  // behind its siblings
    later.push_back({position, node.parent(), node});
    return Done{};
  }
  return fail(
      Errc::invalid_input,
      formatted("cannot apply the patch: operation '{}' is unknown or is not possible on {}",
                operation, value_of(change, "path")));
}

/// The status changes all the time: num_updates does not count.
Status check_version(const pugi::xml_node& diff, const Version& ours) {
  const pugi::xml_node source = diff.child("version").child("source");
  const std::pair<std::uint64_t, std::uint64_t> theirs(source.attribute("admin_epoch").as_ullong(),
                                                       source.attribute("epoch").as_ullong());
  if (!source || theirs == std::pair(ours.admin_epoch, ours.epoch)) {
    return Done{};
  }
  return fail(Errc::conflict,
              formatted("cannot apply the patch: it is for configuration version {}.{}, but the "
                        "current version is {}. Create the patch again from the current CIB",
                        theirs.first, theirs.second, ours.text()));
}

}  // namespace

std::string patch_between(const Document& before, const Document& after) {
  return Patch(before, after).text();
}

Result<Document> patched(Document document, const std::string& patch) {
  std::string text = patch;
  pugi::xml_document parsed;
  if (const auto marks = parse_xml(parsed, text, "the patch"); !marks) {
    return marks.error();
  }
  const pugi::xml_node diff = parsed.document_element();
  if (std::string_view(diff.name()) != "diff" || value_of(diff, "format") != "2") {
    return fail(Errc::invalid_input,
                "cannot apply the patch: its root element must be <diff format=\"2\">");
  }
  const Version version = document.version();
  if (const Status fits = check_version(diff, version); !fits) {
    return fits.error();
  }
  Document::Tree& tree = TreeAccess::of(document);
  tree.forget_lines();
  tree.forget_indexes();
  std::vector<Placement> later;
  // Removals come first, so that they cannot affect a placed element.
  for (const bool removals : {true, false}) {
    for (const pugi::xml_node& change : diff.children("change")) {
      const Status done = is_removal(change) != removals ? Status(Done{})
                          : removals                     ? remove(tree.cib(), change)
                                     : apply_operation(tree.cib(), change, later);
      if (!done) {
        return done.error();
      }
    }
  }
  std::stable_sort(later.begin(), later.end(), [](const Placement& one, const Placement& other) {
    return one.position < other.position;
  });
  std::for_each(later.begin(), later.end(), put);
  // A patch may have taken a section away.
  auto result = Document::parse(document.text(), "the patched CIB");
  if (result && !diff.child("version")) {
    result->set_version(version);  // the root's other attributes brought an older one along
  }
  return result;
}

}  // namespace mainstay::cib
