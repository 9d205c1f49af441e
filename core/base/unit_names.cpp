// SPDX-License-Identifier: Apache-2.0
#include "core/base/unit_names.h"

#include <algorithm>
#include <array>

#include "core/base/format.h"

namespace mainstay::systemd {
namespace {

constexpr std::size_t kLongestName = 255;

/// The kinds of unit that can be a resource.
constexpr std::array<std::string_view, 6> kSuffixes{".service", ".socket", ".mount",
                                                    ".timer",   ".path",   ".target"};

std::string_view suffix_of(std::string_view name) {
  for (const std::string_view suffix : kSuffixes) {
    if (name.size() > suffix.size() && name.ends_with(suffix)) {
      return suffix;
    }
  }
  return {};
}

bool is_unit_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view(":-_.\\@").contains(c);
}

}  // namespace

std::optional<std::string> unit_name(std::string_view type) {
  if (type.empty() || type.starts_with('.')) {
    return std::nullopt;
  }
  std::string name(type);
  if (suffix_of(name).empty()) {
    name += ".service";
  }
  const std::string_view stem =
      std::string_view(name).substr(0, name.size() - suffix_of(name).size());
  if (stem.empty() || stem.ends_with('@') || stem.starts_with('@') || name.size() > kLongestName ||
      !std::all_of(name.begin(), name.end(), is_unit_character)) {
    return std::nullopt;
  }
  return name;
}

std::optional<std::string> type_of_unit_file(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  std::string_view name = slash == std::string_view::npos ? path : path.substr(slash + 1);
  const std::string_view suffix = suffix_of(name);
  if (suffix.empty() || name.substr(0, name.size() - suffix.size()).ends_with('@')) {
    return std::nullopt;
  }
  if (suffix == ".service") {
    name.remove_suffix(suffix.size());
  }
  return std::string(name);
}

std::string guard_line(std::string_view unit, std::string_view resource, bool is_bypassed,
                       std::string_view group) {
  return formatted("{} {} {} {}", unit, resource, is_bypassed ? "bypassed" : "used", group);
}

}  // namespace mainstay::systemd
