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

using Dependencies = std::map<std::string, std::set<std::string>>;

/// A group stops on one node before it starts on another, so this starts no second copy.
void share_dependencies(GuardedUnits& units, Dependencies& dependencies, const std::string& unit,
                        const UnitOwner& owner) {
  for (const std::string& needed : dependencies[unit]) {
    const auto found = units.find(needed);
    if (found != units.end() && !owner.group.empty() &&
        std::ranges::contains(found->second, owner.group, &UnitOwner::group) &&
        found->second.insert(owner).second) {
      share_dependencies(units, dependencies, needed, owner);
    }
  }
}

std::string any_of_patterns(const Strings& patterns) {
  return patterns.size() == 1 ? patterns.front() : "{" + join(patterns, ",") + "}";
}

/// The record of a started resource has three characters for each byte that is not ASCII.
std::string pattern_of(const std::string& resource) {
  std::string escaped;
  for (const char byte : resource) {
    escaped += static_cast<unsigned char>(byte) < 0x80 ? std::string(1, byte) : "???";
  }
  return escaped == resource ? resource : any_of_patterns({resource, escaped});
}

std::string link_to_permits(const RestartState& state) {
  return state.start_by_hand + ".valid";
}

}  // namespace

GuardedUnits parse_guarded_units(std::string_view lines) {
  GuardedUnits units;
  for (const std::string& line : parts_of(lines, "\n")) {
    Strings words = parts_of(line, " ");
    if (words.size() >= 2 && systemd::unit_name(words[0]) == words[0]) {
      words.resize(4);
      units[words[0]].insert({words[1], words[2] == "bypassed", words[3]});
    }
  }
  return units;
}

std::string text_of(const GuardedUnits& units) {
  std::string text = "# Only the cluster starts these units. mainstay rewrites this file.\n";
  for (const auto& [unit, owners] : units) {
    for (const UnitOwner& owner : owners) {
      text += systemd::guard_line(unit, owner.resource, owner.bypasses_unit, owner.group) + "\n";
    }
  }
  return text;
}

GuardedUnits complete(const GuardedUnits& units, std::string_view shown) {
  GuardedUnits all;
  Dependencies dependencies;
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
    for (const char* relation : {"BindsTo", "Requires", "Wants"}) {
      dependencies[id].insert_range(unit[relation]);
    }
  }
  for (const auto& [unit, owners] : GuardedUnits(all)) {
    for (const UnitOwner& owner : owners) {
      share_dependencies(all, dependencies, unit, owner);
    }
  }
  return all;
}

/// The arguments of a process include the path of its script.
std::string permit_unit(const RestartState& state) {
  return formatted(
      "[Unit]\n"
      "Description=Allow starts by hand, but not by a package upgrade\n"
      "DefaultDependencies=no\n"
      "StartLimitIntervalSec=0\n"
      "ConditionDirectoryNotEmpty={0}\n"
      "[Service]\n"
      "Type=oneshot\n"
      "ExecStart=/bin/sh -c 'if grep -qsxz \"{2}/.*[.]postinst\" "
      "/proc/[0-9]*/cmdline; then rm -f {1}; else ln -sfn {0} {1}; fi'\n",
      state.start_by_hand, link_to_permits(state), distributions::kPackageScripts);
}

std::string guard_drop_in(const std::set<UnitOwner>& owners, const RestartState& state,
                          bool is_debian) {
  const std::string permits = is_debian ? link_to_permits(state) : state.start_by_hand;
  Strings files;
  for (const UnitOwner& owner : owners) {
    const std::string name = pattern_of(owner.resource);
    if (!owner.bypasses_unit) {
      files.push_back(formatted("{}/{}{{,:*}}.json", state.started.substr(1), name));
    }
    files.push_back(formatted("{}/{}", permits.substr(1), name));
  }
  return formatted(
      "# The cluster manages this unit. To start it by hand, use maintenance mode.\n"
      "# Without a running cluster: mkdir -p {0} && touch {0}/{1}\n"
      "[Unit]\n{2}"
      "ConditionPathExistsGlob=/{3}\n",
      state.start_by_hand, owners.begin()->resource,
      is_debian ? formatted("Wants={0}\nAfter={0}\n", kPermitUnit) : "", any_of_patterns(files));
}

}  // namespace mainstay::daemon
