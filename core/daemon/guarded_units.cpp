// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/guarded_units.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <vector>

#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/unit_names.h"
#include "core/base/words.h"

namespace mainstay::daemon {
namespace {

using Properties = std::map<std::string, std::set<std::string>, std::less<>>;

Strings parts_of(std::string_view text, std::string_view separator) {
  return text | std::views::split(separator) | std::ranges::to<Strings>();
}

Properties properties_in(std::string_view paragraph) {
  Properties properties;
  for (const std::string& line : parts_of(paragraph, "\n")) {
    const std::size_t equals = line.find('=');
    properties[line.substr(0, equals)].insert_range(parts_of(line.substr(equals + 1), " "));
  }
  return properties;
}

bool has_name_of_host_unit(const std::string& unit) {
  return std::ranges::any_of(distributions::kUnitsOfTheHost,
                             [&](std::string_view prefix) { return unit.starts_with(prefix); });
}

/// A service that precedes one of these provides something that the cluster itself waits for.
bool is_part_of_the_boot(const std::set<std::string>& before) {
  constexpr std::array kSteps = {"corosync.service",   "mainstayd.service", "network-online.target",
                                 "network-pre.target", "network.target",    "remote-fs-pre.target",
                                 "sysinit.target",     "time-sync.target"};
  return std::ranges::any_of(kSteps, [&](const char* step) { return before.contains(step); });
}

/// systemd starts them although the condition of the unit itself fails.
Strings members_of(Properties& unit) {
  Strings members;
  for (const char* relation : {"ConsistsOf", "BoundBy"}) {
    for (const std::string& name : unit[relation]) {
      if ((unit["Wants"].contains(name) || unit["Requires"].contains(name)) &&
          !has_name_of_host_unit(name)) {
        members.push_back(name);
      }
    }
  }
  return members;
}

/// The record of a started resource has three characters for each byte that is not ASCII.
std::string pattern_of(const std::string& resource) {
  std::string escaped;
  for (const char byte : resource) {
    escaped += static_cast<unsigned char>(byte) < 0x80 ? std::string(1, byte) : "???";
  }
  return escaped == resource ? resource : resource + "," + escaped;
}

}  // namespace

GuardedUnits parse_guarded_units(std::string_view lines) {
  GuardedUnits units;
  for (const std::string& line : parts_of(lines, "\n")) {
    const Strings words = parts_of(line, " ");
    if (words.size() == 2 && systemd::unit_name(words[0]) == words[0]) {
      units[words[0]].insert(words[1]);
    }
  }
  return units;
}

std::string text_of(const GuardedUnits& units) {
  std::string text = "# Only the cluster starts these units. mainstay rewrites this file.\n";
  for (const auto& [unit, resources] : units) {
    for (const std::string& resource : resources) {
      text += formatted("{} {}\n", unit, resource);
    }
  }
  return text;
}

GuardedUnits complete(const GuardedUnits& units, std::string_view shown) {
  GuardedUnits all;
  for (const auto& [entry, paragraph] : std::views::zip(units, parts_of(shown, "\n\n"))) {
    const auto& [name, resources] = entry;
    Properties unit = properties_in(paragraph);
    const std::string id = unit["Id"].empty() ? name : *unit["Id"].begin();
    if (has_name_of_host_unit(name) || has_name_of_host_unit(id) ||
        is_part_of_the_boot(unit["Before"])) {
      continue;
    }
    all[id].insert_range(resources);
    for (const std::string& member : members_of(unit)) {
      all[member].insert_range(resources);
    }
  }
  return all;
}

std::string guard_drop_in(const std::set<std::string>& resources, const RestartState& state) {
  const std::string names = resources | std::views::transform(pattern_of) |
                            std::views::join_with(',') | std::ranges::to<std::string>();
  const std::string any = names.contains(',') ? "{" + names + "}" : names;
  return formatted(
      "# The cluster manages this unit. To start it by hand, use maintenance mode.\n"
      "# Without a running cluster: mkdir -p {0} && touch {0}/{1}\n"
      "[Unit]\n"
      "ConditionPathExistsGlob=/{{{2}/{3}{{,:*}}.json,{4}/{3}}}\n",
      state.start_by_hand, *resources.begin(), state.started.substr(1), any,
      state.start_by_hand.substr(1));
}

}  // namespace mainstay::daemon
