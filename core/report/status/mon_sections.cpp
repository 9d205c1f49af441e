// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/mon_sections.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace mainstay::report {
namespace {

constexpr unsigned bits(std::initializer_list<Section> sections) {
  unsigned all = 0;
  for (const Section each : sections) {
    all |= static_cast<unsigned>(each);
  }
  return all;
}

constexpr unsigned kSummary =
    bits({Section::stack, Section::dc, Section::times, Section::counts, Section::maintenance});
constexpr unsigned kFencing =
    bits({Section::fencing_failed, Section::fencing_pending, Section::fencing_succeeded});
constexpr unsigned kAll = (static_cast<unsigned>(Section::bans) << 1U) - 1;
constexpr unsigned kUsualText =
    kSummary | bits({Section::nodes, Section::resources, Section::failures, Section::fencing_failed,
                     Section::fencing_pending});

constexpr std::array<std::pair<std::string_view, unsigned>, 20> kNames{{
    {"attributes", bits({Section::attributes})},
    {"bans", bits({Section::bans})},
    {"counts", bits({Section::counts})},
    {"dc", bits({Section::dc})},
    {"failcounts", bits({Section::fail_counts})},
    {"failures", bits({Section::failures})},
    {"fencing", kFencing},
    {"fencing-failed", bits({Section::fencing_failed})},
    {"fencing-pending", bits({Section::fencing_pending})},
    {"fencing-succeeded", bits({Section::fencing_succeeded})},
    {"maint-mode", bits({Section::maintenance})},
    {"nodes", bits({Section::nodes})},
    {"operations", bits({Section::operations})},
    {"options", bits({Section::options})},
    {"resources", bits({Section::resources})},
    {"stack", bits({Section::stack})},
    {"summary", kSummary},
    {"tickets", bits({Section::tickets})},
    {"times", bits({Section::times})},
    {"all", kAll},
}};

std::optional<unsigned> section_named(std::string_view name) {
  const auto* const found = std::find_if(kNames.begin(), kNames.end(),
                                         [name](const auto& each) { return each.first == name; });
  return found == kNames.end() ? std::nullopt : std::optional(found->second);
}

Error unknown(const char* option) {
  std::string all = std::string(option) + " options: all, attributes, bans[:PREFIX]";
  for (const auto& [name, section] : kNames) {
    if (name > "bans") {
      all += ", " + std::string(name);
    }
  }
  return fail(Errc::invalid_input, all + ", none");
}

/// Each of the names; false: one is none.
template <typename Use>
bool each_name(std::string_view names, Use use) {
  while (!names.empty()) {
    const std::size_t end = std::min(names.find(','), names.size());
    if (!use(names.substr(0, end))) {
      return false;
    }
    names.remove_prefix(std::min(end + 1, names.size()));
  }
  return true;
}

}  // namespace

Sections Sections::usual(bool as_xml) {
  Sections sections;
  sections.bits_ = as_xml ? kAll : kUsualText;
  return sections;
}

bool Sections::any_of_summary() const {
  return (bits_ & (kSummary | bits({Section::options})) & ~bits({Section::maintenance})) != 0;
}

Status Sections::include(std::string_view names, bool as_xml) {
  const bool known = each_name(names, [&](std::string_view name) {
    constexpr std::string_view kBans = "bans:";
    if (name == "none") {
      bits_ = 0;
    } else if (name == "default" || name == "defaults") {
      bits_ |= usual(as_xml).bits_;
    } else if (name == "all" && !as_xml) {
      bits_ |= kAll & ~bits({Section::options});
    } else if (name.starts_with(kBans)) {
      ban_prefix_ = name.substr(kBans.size());
      add(Section::bans);
    } else if (const auto section = section_named(name)) {
      bits_ |= *section;
    } else {
      return false;
    }
    return true;
  });
  return known ? Status(Done{}) : unknown("--include");
}

Status Sections::exclude(std::string_view names) {
  const bool known = each_name(names, [&](std::string_view name) {
    const auto section = section_named(name);
    if (name == "none") {
      bits_ = kAll;
    } else if (section) {
      bits_ &= ~*section;
    }
    return section || name == "none";
  });
  return known ? Status(Done{}) : unknown("--exclude");
}

}  // namespace mainstay::report
