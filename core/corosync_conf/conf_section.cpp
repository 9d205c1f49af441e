// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_section.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {
namespace {

constexpr std::size_t kMaxPath = 254;  // "totem.interface.bindnetaddr"

/// `above`: the path of the open section.
Status check_line(const ConfLine& line, const std::string& above) {
  if (line.kind == ConfLine::Kind::closes && above.empty()) {
    return fail(Errc::invalid_input, "unexpected '}': no section is open");
  }
  if (!line.name.empty() && path_below(above, line.name).size() > kMaxPath) {
    return fail(Errc::invalid_input,
                "the key, including the names of its sections, is longer than 254 characters");
  }
  if (line.kind == ConfLine::Kind::sets && above == "nodelist.node" && line.name == "nodeid" &&
      !parse_conf_number(line.value)) {
    return fail(Errc::invalid_input,
                formatted("nodeid '{}' is not an integer from 1 to 4294967295", line.value));
  }
  return Done{};
}

}  // namespace

Result<ConfSection> ConfSection::parse(std::string_view text, Strings* notices) {
  if (text.size() > kMaxCorosyncConf) {
    return fail(Errc::limit_exceeded, "corosync.conf is larger than the limit of 1 MiB");
  }
  ConfSection root;
  std::vector<std::pair<ConfSection*, std::string>> open{{&root, ""}};
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string line(take_until(text, '\n'));
    const auto read = read_conf_line(line);
    const auto [section, path] = open.back();
    if (const Status valid = read ? check_line(*read, path) : read.error(); !valid) {
      return within(formatted("corosync.conf line {}", number), valid.error());
    }
    if (read->kind == ConfLine::Kind::closes) {
      section->end_ = line;
      open.pop_back();
      continue;
    }
    Entry& entry = section->entries_.emplace_back(Entry{.line = line,
                                                        .name = std::string(read->name),
                                                        .value = std::string(read->value),
                                                        .number = number});
    if (read->kind == ConfLine::Kind::opens) {
      entry.inner.emplace_back().depth_ = open.size();
      open.emplace_back(&entry.inner.front(), path_below(path, read->name));
    }
  }
  if (open.size() > 1) {
    return fail(Errc::invalid_input,
                formatted("corosync.conf: section '{}' is not closed", open.back().second));
  }
  Strings unread;
  root.normalize("", notices != nullptr ? *notices : unread);
  return root;
}

int ConfSection::link_number() const {
  return static_cast<int>(parse_conf_number(value_of("linknumber")).value_or(0));
}

void ConfSection::visit(const Visitor& visitor, const std::string& path) const {
  visitor(path, *this);
  for (const Entry& entry : entries_) {
    for (const ConfSection& inner : entry.inner) {
      inner.visit(visitor, path_below(path, entry.name));
    }
  }
}

std::string ConfSection::text() const {
  std::string text;
  for (const Entry& entry : entries_) {
    text += entry.line + "\n";
    for (const ConfSection& inner : entry.inner) {
      text += inner.text() + inner.end_ + "\n";
    }
  }
  return text;
}

std::string ConfSection::ending() const {
  return (entries_.empty() ? end_ : entries_.front().line).ends_with('\r') ? "\r" : "";
}

Options ConfSection::settings() const {
  Options settings;
  for (const Entry& entry : entries_) {
    if (entry.inner.empty() && !entry.name.empty()) {
      settings[entry.name] = entry.value;
    }
  }
  return settings;
}

std::string ConfSection::value_of(const std::string& name) const {
  const Options all = settings();
  const auto found = all.find(name);
  return found == all.end() ? std::string() : found->second;
}

void ConfSection::set(const std::string& name, const std::string& value) {
  const auto is_meant = [&](const Entry& entry) {
    return entry.inner.empty() && entry.name == name;
  };
  const Entry written{
      .line = indent() + name + ": " + value + ending(), .name = name, .value = value};
  const auto first = std::find_if(entries_.begin(), entries_.end(), is_meant);
  if (first == entries_.end()) {
    if (!value.empty()) {
      // Behind its own settings, before the sections in it.
      const auto place = std::find_if(entries_.begin(), entries_.end(),
                                      [](const Entry& entry) { return !entry.inner.empty(); });
      entries_.insert(place, written);
    }
    return;
  }
  const auto rest = value.empty() ? first : first + 1;
  if (!value.empty()) {
    *first = written;
  }
  entries_.erase(std::remove_if(rest, entries_.end(), is_meant), entries_.end());
}

std::vector<const ConfSection*> ConfSection::sections(std::string_view name) const {
  std::vector<const ConfSection*> found;
  for (const Entry& entry : entries_) {
    if (!entry.inner.empty() && entry.name == name) {
      found.push_back(&entry.inner.front());
    }
  }
  return found;
}

std::vector<ConfSection*> ConfSection::sections(std::string_view name) {
  std::vector<ConfSection*> found;
  for (Entry& entry : entries_) {
    if (!entry.inner.empty() && entry.name == name) {
      found.push_back(&entry.inner.front());
    }
  }
  return found;
}

const ConfSection& ConfSection::at(std::string_view name) const {
  static const ConfSection empty;
  const auto known = sections(name);
  return known.empty() ? empty : *known.back();
}

ConfSection& ConfSection::section(const std::string& name) {
  const auto known = sections(name);
  return known.empty() ? add_section(name) : *known.back();
}

ConfSection& ConfSection::add_section(const std::string& name) {
  const std::string end = ending();
  Entry& entry = entries_.emplace_back(Entry{.line = indent() + name + " {" + end, .name = name});
  ConfSection& added = entry.inner.emplace_back();
  added.depth_ = depth_ + 1;
  added.end_ = indent() + "}" + end;
  return added;
}

void ConfSection::remove_sections(std::string_view name) {
  std::erase_if(entries_,
                [&](const Entry& entry) { return !entry.inner.empty() && entry.name == name; });
}

void ConfSection::remove(const ConfSection& inner) {
  std::erase_if(entries_, [&](const Entry& entry) {
    return !entry.inner.empty() && &entry.inner.front() == &inner;
  });
}

}  // namespace mainstay::corosync_conf
