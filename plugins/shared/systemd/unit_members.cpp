// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/systemd/unit_members.h"

#include <algorithm>
#include <set>

namespace mainstay::systemd {
namespace {

using Units = std::vector<std::string>;

/// `unit`, followed by all that `next` leads to. systemd limits the number of units.
template <class Next>
Result<Units> closure(const std::string& unit, Next next) {
  Units all{unit};
  std::set<std::string> seen{unit};
  for (std::size_t index = 0; index < all.size(); ++index) {
    const Result<Units> found = next(std::string(all[index]));
    if (!found) {
      return found.error();
    }
    for (const std::string& other : *found) {
      // A device cannot be stopped.
      if (!other.ends_with(".device") && seen.insert(other).second) {
        all.push_back(other);
      }
    }
  }
  return all;
}

bool had_worked(const UnitState& state) {
  constexpr std::chrono::seconds kProvenUptime{10};
  return state.was_up >= kProvenUptime || state.result == "signal" || state.result == "core-dump" ||
         state.result == "oom-kill" || state.result == "watchdog";
}

}  // namespace

Result<Units> stopped_with(Bus& bus, const std::string& unit, Deadline deadline) {
  return closure(unit, [&](const std::string& one) {
    return bus.related(
        one, {"ConsistsOf", "BoundBy", "RequiredBy", "RequisiteOf", "PropagatesStopTo"}, deadline);
  });
}

Result<Units> members_of(Bus& bus, const std::string& unit, Deadline deadline) {
  auto all = closure(unit, [&](const std::string& one) -> Result<Units> {
    auto bound = bus.related(one, {"ConsistsOf", "BoundBy"}, deadline);
    if (!bound || bound->empty()) {
      return bound;
    }
    const auto started = bus.related(one, {"Wants", "Requires"}, deadline);
    if (!started) {
      return started.error();
    }
    std::erase_if(*bound,
                  [&](const auto& other) { return std::ranges::count(*started, other) == 0; });
    return bound;
  });
  if (all) {
    all->erase(all->begin());
  }
  return all;
}

Result<std::string> missing_device(Bus& bus, const std::string& unit, Deadline deadline) {
  std::string missing;
  const auto searched = closure(unit, [&](const std::string& one) -> Result<Units> {
    const auto state = bus.unit_state(one, deadline);
    if (!state || activity(*state) == Activity::running) {
      return state ? Result<Units>(Units()) : state.error();
    }
    auto required = bus.related(one, {"Requires", "BindsTo", "Requisite"}, deadline);
    for (const std::string& other : required.value_or({})) {
      if (other.ends_with(".device") &&
          activity(bus.unit_state(other, deadline).value_or({})) != Activity::running) {
        missing = other;
      }
    }
    return required;
  });
  return searched ? Result<std::string>(missing) : searched.error();
}

Result<MemberFailure> failure_among(Bus& bus, const std::string& unit, const Units& members,
                                    Deadline deadline) {
  MemberFailure failure;
  bool is_any_left = false;
  for (const std::string& member : members) {
    const auto state = bus.unit_state(member, deadline);
    if (!state) {
      return state.error();
    }
    if (state->active_state == "failed" && !state->has_job && !failure.requires_restart) {
      failure = {describe_stopped(member, *state) + ", and is a part of " + unit,
                 had_worked(*state)};
    }
    is_any_left |= activity(*state) != Activity::stopped && !member.ends_with(".target");
  }
  if (failure.text.empty() || failure.requires_restart || is_any_left) {
    return failure;
  }
  const auto own = bus.processes(unit, deadline);
  if (!own) {
    return own.error();
  }
  failure.requires_restart = own->count == 0;
  return failure;
}

}  // namespace mainstay::systemd
