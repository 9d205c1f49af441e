// SPDX-License-Identifier: Apache-2.0
// Groups the facts of the history into incidents, and derives the state of each service over time.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/history/fact.h"

namespace mainstay::history {

struct Period {
  WallTime from;
  WallTime to;

  Duration length() const { return to - from; }
  bool overlaps(const Period& other) const { return from <= other.to && other.from <= to; }
};

/// `absent`: the service is not configured, or no node has recorded the time.
enum class Condition : std::uint8_t { up, planned, unplanned, disabled, unknown, absent };
enum class Severity : std::uint8_t { info, warning, critical };
enum class Progress : std::uint8_t { resolved, ongoing, unknown };

constexpr bool is_outage(Condition condition) {
  return condition == Condition::planned || condition == Condition::unplanned;
}

struct Phase : Period {
  Condition condition = Condition::absent;
  std::optional<std::size_t> incident;  ///< in Timeline::incidents
};

struct ServiceTimeline {
  std::vector<Phase> phases;                        ///< without gaps
  std::map<std::string, std::vector<Period>> runs;  ///< by node
  std::string top;
  bool is_hidden = false;
};

struct Incident : Period {
  struct Impact {
    const Fact* last = nullptr;  ///< it has the resulting state
    Duration downtime{0};
  };

  std::string id{};
  std::vector<const Fact*> steps{};  ///< the first one is the cause
  std::map<std::string, Impact> services{};
  std::set<std::string> nodes{};
  bool is_planned = false;  ///< its cause is
  bool has_gaps = false;    ///< a part was not recorded, so the downtime is a lower bound
  Severity severity = Severity::info;
  Progress progress = Progress::resolved;
};

struct Timeline {
  std::map<std::string, ServiceTimeline> services;
  std::map<std::string, std::vector<Period>> offline;  ///< by node
  std::vector<Incident> incidents;
  std::vector<Period> gaps;  ///< no node has recorded these; the first one begins in 1970
};

/// `facts`: of splice(); they must outlive the result. Whatever is open at `end` lasts until then.
Timeline timeline_of(const std::vector<Fact>& facts, WallTime end);

}  // namespace mainstay::history
