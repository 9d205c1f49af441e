// SPDX-License-Identifier: Apache-2.0
// Rewrites the forms of corosync.conf that have the same meaning for corosync to one form. corosync
// keeps a flat map from paths to values, in which a later value replaces an earlier one.
#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "core/base/format.h"
#include "core/corosync_conf/conf_section.h"
#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {
namespace {

bool is_below(std::string_view path, std::string_view top) {
  return path.substr(0, path.find('.')) == top;
}

bool is_read_by_mainstay(std::string_view path) {
  return is_below(path, "totem") || is_below(path, "quorum") || is_below(path, "nodelist");
}

/// corosync numbers these sections in the order of the file.
bool is_numbered(std::string_view path) {
  return path == "nodelist.node" || path == "totem.interface.member";
}

/// corosync stores these values as text even if they are numbers.
bool is_text(std::string_view path) {
  return path == "totem.cluster_name" || path.starts_with("quorum.device.net.") ||
         path.starts_with("quorum.device.heuristics.");
}

std::string notice(std::size_t line, const std::string& text) {
  return formatted("corosync.conf line {}: {}", line, text);
}

}  // namespace

void ConfSection::normalize(const std::string& path, Strings& notices) {
  expand_dotted_names(path, notices);
  for (Entry& entry : entries_) {
    const std::string inner_path = path_below(path, entry.name);
    if (inner_path == "totem.interface.ringnumber" &&
        parse_conf_number(entry.value) != static_cast<std::uint32_t>(link_number())) {
      notices.push_back(notice(
          entry.number,
          formatted(
              "corosync 3 ignores ringnumber, so this interface configures link {}. Use linknumber",
              link_number())));
    }
  }
  merge_repeated(path, notices);
  for (Entry& entry : entries_) {
    if (const std::string inner_path = path_below(path, entry.name);
        !entry.inner.empty() && is_read_by_mainstay(inner_path)) {
      entry.inner.front().normalize(inner_path, notices);
    }
  }
}

/// "a.b: value" and "a.b {" become the content of a section "a".
void ConfSection::expand_dotted_names(const std::string& path, Strings& notices) {
  for (Entry& entry : entries_) {
    const std::size_t dot = entry.name.find('.');
    const std::string full = path_below(path, entry.name);
    if (dot == std::string::npos || !(is_below(full, "totem") || is_below(full, "quorum"))) {
      continue;
    }
    if (entry.inner.empty() && !is_text(full) && parse_conf_number(entry.value)) {
      notices.push_back(notice(
          entry.number,
          formatted("corosync ignores a number whose key has a dot. Move {} into its section",
                    entry.name)));
      continue;
    }
    const std::string end = entry.line.ends_with('\r') ? "\r" : "";
    ConfSection outer;
    outer.depth_ = depth_ + 1;
    outer.end_ = indent() + "}" + end;
    Entry inside = std::exchange(entry, {.line = indent() + entry.name.substr(0, dot) + " {" + end,
                                         .name = entry.name.substr(0, dot),
                                         .number = entry.number});
    inside.name.erase(0, dot + 1);
    inside.line =
        outer.indent() + inside.name + (inside.inner.empty() ? ": " + inside.value : " {") + end;
    outer.entries_.push_back(std::move(inside));
    entry.inner.push_back(std::move(outer));
  }
}

void ConfSection::merge_repeated(const std::string& path, Strings& notices) {
  std::vector<Entry> merged;
  std::map<std::pair<std::string, int>, std::size_t> places;
  for (Entry& entry : entries_) {
    const std::string inner_path = path_below(path, entry.name);
    if (!entry.inner.empty() && is_read_by_mainstay(inner_path) && !is_numbered(inner_path)) {
      ConfSection& section = entry.inner.front();
      const int link = inner_path == "totem.interface" ? section.link_number() : 0;
      if (const auto [first, is_new] = places.try_emplace({entry.name, link}, merged.size());
          !is_new) {
        Entry& earlier = merged[first->second];
        notices.push_back(
            notice(entry.number, formatted("corosync merges this section {} with that of line {}, "
                                           "and the later values apply. Combine the sections",
                                           inner_path, earlier.number)));
        earlier.inner.front().append(std::move(section), inner_path);
        continue;
      }
    }
    merged.push_back(std::move(entry));
  }
  entries_ = std::move(merged);
}

/// Each nodelist counts its nodes from 0, so a later one changes the nodes of the first.
void ConfSection::append(ConfSection&& later, const std::string& path) {
  const std::vector<ConfSection*> nodes =
      path == "nodelist" ? sections("node") : std::vector<ConfSection*>();
  std::size_t place = 0;
  std::vector<Entry> added;
  for (Entry& entry : later.entries_) {
    if (entry.name == "node" && !entry.inner.empty() && place < nodes.size()) {
      nodes[place++]->append(std::move(entry.inner.front()), "nodelist.node");
    } else {
      added.push_back(std::move(entry));
    }
  }
  std::ranges::move(added, std::back_inserter(entries_));
}

}  // namespace mainstay::corosync_conf
