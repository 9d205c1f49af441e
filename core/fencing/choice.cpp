// SPDX-License-Identifier: Apache-2.0
// See choice.h.
#include "core/fencing/choice.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/agent/fence_actions.h"
#include "core/base/format.h"

namespace mainstay::fencing {
namespace {

constexpr std::size_t kMaxAttempts = 64;

bool is_query(const Attempt& attempt) {
  return attempt.action == "list" || attempt.action == "status";
}

class Choice {
 public:
  Choice(const Fencing& fencing, const FencingConfig& config, std::uint64_t random)
      : fencing_(fencing), config_(config), random_(random) {}

  Next next() const {
    if (is_running()) {
      return Wait{};
    }
    std::optional<Next> found = unfences_member()        ? by_all_that_unfence()
                                : config_.levels.empty() ? by_any_device()
                                                         : by_level();
    if (found && std::holds_alternative<Succeeded>(*found) && fencing_.action == "on" &&
        config_.by_operator && !unfences_member()) {
      found = by_all_automatic(*found);
    }
    return found ? *found : Next(Failed{reason()});
  }

  Next next_power_on() const {
    if (is_running()) {
      return Wait{};
    }
    bool is_on = true;
    for (const Device& it : config_.devices) {
      if (!awaits_power_on(it) || has_succeeded(it, "on")) {
        continue;
      }
      if (auto next = attempt(it, "on")) {
        return *next;
      }
      is_on = false;
    }
    return is_on ? Next(Succeeded{}) : Next(Failed{reason("on")});
  }

 private:
  bool is_running() const {
    return std::any_of(fencing_.attempts.begin(), fencing_.attempts.end(),
                       [](const Attempt& it) { return it.outcome == Outcome::running; });
  }

  /// Otherwise "on" is an operator's request to switch the target on, by any of its devices.
  bool unfences_member() const {
    const auto unfences = [this](const Device& it) { return it.unfences && is_for_target(it); };
    return fencing_.action == "on" &&
           (!config_.by_operator ||
            (!fencing_.session.empty() &&
             std::any_of(config_.devices.begin(), config_.devices.end(), unfences)));
  }

  const Device* device(const std::string& id) const {
    const auto found = std::find_if(config_.devices.begin(), config_.devices.end(),
                                    [&](const Device& it) { return it.id == id; });
    return found == config_.devices.end() ? nullptr : &*found;
  }

  /// The device's last attempt with a known outcome.
  const Attempt* tried(const Device& by, const std::string& action) const {
    const Attempt* last = nullptr;
    for (const Attempt& it : fencing_.attempts) {
      if (uses(it, by) && it.action == action && it.outcome != Outcome::lost && !it.declined) {
        last = &it;
      }
    }
    return last;
  }

  const Attempt* tried_from(const Device& by, const std::string& action,
                            const std::string& place) const {
    const auto found =
        std::find_if(fencing_.attempts.begin(), fencing_.attempts.end(), [&](const Attempt& it) {
          return uses(it, by) && it.action == action && it.executor == place;
        });
    return found == fencing_.attempts.end() ? nullptr : &*found;
  }

  bool has_succeeded(const Device& by, const std::string& action) const {
    const Attempt* last = tried(by, action);
    return last != nullptr && last->outcome == Outcome::succeeded;
  }

  /// Nothing where that node has had its chance.
  std::optional<Next> attempt(const Device& by, const std::string& action,
                              const std::string& place) const {
    if (fencing_.attempts.size() >= kMaxAttempts || tried_from(by, action, place) != nullptr) {
      return std::nullopt;
    }
    const bool harms = action == "off" || action == "reboot";
    if (by.kind == DeviceKind::watchdog && !harms) {
      return std::nullopt;
    }
    const Device there = as_on_node(by, place);
    return Attempt{
        .device = by.id,
        .action = action,
        .executor = place,
        .delay = harms ? delay_before(there, action) : Duration{0},
        .timeout = timeout_of(there, action, fencing_.timing.timeout.value_or(config_.timeout)),
        .kind = by.kind};
  }

  /// The cluster's own delay is waited once, before the first action that can do harm. The
  /// watchdog's delay is the time in which the target resets itself.
  Duration delay_before(const Device& by, const std::string& action) const {
    const bool is_first = !reached_device(fencing_);
    if (is_first && config_.race_delay && by.kind == DeviceKind::agent) {
      return std::max(*config_.race_delay - agents_own_delay(by), Duration{0});
    }
    const Timing& timing = fencing_.timing;
    const bool waits = !timing.skips_device_delays || by.kind == DeviceKind::watchdog;
    return (waits ? delay_of(by, fencing_.target, action, random_) : Duration{0}) +
           (is_first ? config_.delay + timing.delay : Duration{0});
  }

  /// From the first node that has not tried it.
  std::optional<Next> attempt(const Device& by, const std::string& action) const {
    for (const std::string& place : by.places) {
      if (auto next = attempt(by, action, place)) {
        return next;
      }
    }
    return std::nullopt;
  }

  /// Whether it can fence the target, by that node's results. None if the node must query the
  /// device.
  std::optional<bool> is_capable(const Device& by, const std::string& place) const {
    const Device there = as_on_node(by, place);
    const std::string query = query_of(there);
    if (query.empty()) {
      return can_fence(there, fencing_.target);
    }
    const Attempt* answer = tried_from(by, query, place);
    return answer == nullptr ? std::nullopt : std::optional(answer->outcome == Outcome::succeeded);
  }

  std::optional<Next> by_any_device() const {
    for (const Attempt& it : fencing_.attempts) {
      if (it.action == fencing_.action && it.outcome == Outcome::succeeded) {
        return Succeeded{it.executor};
      }
    }
    std::optional<Next> next = by_any_agent();
    const Device* watchdog = watchdog_in(config_);
    return next || watchdog == nullptr ? next : attempt(*watchdog, fencing_.action);
  }

  /// Tries one node after the other. A device that times out is not tried from further nodes.
  std::optional<Next> by_any_agent() const {
    std::size_t limit = 0;
    for (const Device& it : config_.devices) {
      limit = std::max(limit, it.places.size());
    }
    for (std::size_t rank = 0; rank < limit; ++rank) {
      for (const Device& it : config_.devices) {
        if (rank >= it.places.size() || it.kind == DeviceKind::watchdog) {
          continue;
        }
        const std::string& place = it.places[rank];
        const Attempt* last = tried(it, fencing_.action);
        const bool silent = last != nullptr && last->outcome == Outcome::timed_out;
        const std::optional<bool> capable = is_capable(it, place);
        if (silent || !capable.value_or(true)) {
          continue;
        }
        if (auto next =
                attempt(it, capable ? fencing_.action : query_of(as_on_node(it, place)), place)) {
          return next;
        }
      }
    }
    return std::nullopt;
  }

  /// Each of them guards something else.
  std::optional<Next> by_all_that_unfence() const {
    bool any = config_.is_target_remote;  // Most remote nodes have no such device.
    for (const Device& it : config_.devices) {
      if (!it.unfences || !is_for_target(it)) {
        continue;
      }
      any = true;
      if (has_succeeded(it, "on")) {
        continue;
      }
      return config_.is_target_remote ? attempt(it, "on") : attempt(it, "on", fencing_.target);
    }
    return any ? std::optional<Next>(Succeeded{fencing_.target}) : std::nullopt;
  }

  /// Each fabric device guards its own path to the data, so one device's "on" is not enough.
  std::optional<Next> by_all_automatic(const Next& success) const {
    for (const Device& it : config_.devices) {
      const std::string action = it.unfences ? "on" : kAutomaticOn;
      const bool is_usable = it.kind == DeviceKind::agent && (it.unfences || !it.places.empty());
      if (is_usable && is_for_target(it) && !has_succeeded(it, "on") &&
          !has_succeeded(it, action)) {
        return attempt(it, action);
      }
    }
    return success;
  }

  /// The topology's word is enough for a device that does not name its targets itself.
  bool is_for_target(const Device& by) const {
    return !query_of(by).empty() || can_fence(by, fencing_.target);
  }

  std::optional<Next> by_level() const {
    for (const Level& level : config_.levels) {
      const bool in_parts = fencing_.action == "reboot" && level.devices.size() > 1;
      const std::string action = in_parts ? "off" : fencing_.action;
      bool fails = level.devices.empty();
      for (auto id = level.devices.begin(); id != level.devices.end() && !fails; ++id) {
        const Device* by = device(*id);
        if (by != nullptr && has_succeeded(*by, action)) {
          continue;
        }
        fails = by == nullptr || !is_for_target(*by) || tried(*by, action) != nullptr;
        if (!fails) {
          if (auto next = attempt(*by, action)) {
            return next;
          }
          fails = true;
        }
      }
      if (!fails) {
        return Succeeded{tried(*device(level.devices.back()), action)->executor};
      }
    }
    return std::nullopt;
  }

  /// Also true for a device of a level that then failed. Only the agent's host can determine
  /// whether a deferred reboot has left the target off.
  bool awaits_power_on(const Device& by) const {
    return fencing_.action == "reboot" && !stays_off(by) &&
           (has_succeeded(by, "off") || has_succeeded(by, "reboot"));
  }

  /// A fabric device leaves the target running, so "on" would give it access to the data again.
  static bool stays_off(const Device& device) {
    if (device.unfences || device.kind == DeviceKind::watchdog) {
      return true;
    }
    return agent::replaced_fence_action(device.parameters, "reboot") == "off";
  }

  /// `action`: only the attempts of that action count.
  std::string reason(const std::string& action = {}) const {
    std::vector<std::string> output;
    for (const Attempt& it : fencing_.attempts) {
      // Also of devices that do not know the target.
      if (it.outcome != Outcome::succeeded && (action.empty() || it.action == action)) {
        output.push_back(formatted("{} from {}: {}", it.device, it.executor,
                                   it.reason.empty() ? "failed" : it.reason));
      }
    }
    return output.empty() ? why_none() : join(output, "; ");
  }

  /// Nothing was tried.
  std::string why_none() const {
    std::vector<std::string> why;
    for (const Device& it : config_.devices) {
      const auto names_it = [&](const Level& level) {
        return std::ranges::contains(level.devices, it.id);
      };
      const bool in_topology = std::any_of(config_.levels.begin(), config_.levels.end(), names_it);
      if (in_topology && !is_for_target(it)) {
        why.push_back(it.id +
                      " is in the node's fencing topology, but is configured only for other nodes");
      } else if (it.is_distrusted) {
        why.push_back(it.id + " has reported the node as off while it was running");
      } else if (in_topology || (config_.levels.empty() && is_for_target(it))) {
        why.push_back("no other online node is allowed to run " + it.id);
      }
    }
    return "no device can fence " + fencing_.target + (why.empty() ? "" : ": " + join(why, "; "));
  }

  const Fencing& fencing_;
  const FencingConfig& config_;
  std::uint64_t random_;
};

}  // namespace

Next next(const Fencing& fencing, const FencingConfig& config, std::uint64_t random) {
  return Choice(fencing, config, random).next();
}

bool reached_device(const Fencing& fencing) {
  return std::ranges::any_of(fencing.attempts,
                             [](const Attempt& it) { return !is_query(it) && !it.declined; });
}

Next next_power_on(const Fencing& reboot, const FencingConfig& config) {
  return Choice(reboot, config, 0).next_power_on();
}

/// A host with two power supplies runs on while one outlet is off.
bool proves_target_off(const Device& device, const FencingConfig& config) {
  const auto shares_level = [&](const Level& level) {
    return level.devices.size() > 1 && std::ranges::contains(level.devices, device.id);
  };
  return device.kind == DeviceKind::agent && !device.unfences &&
         std::none_of(config.levels.begin(), config.levels.end(), shares_level);
}

bool is_worth_checking(const Device& device, const FencingConfig& config,
                       const std::string& target) {
  const auto names_it = [&](const Level& level) {
    return std::ranges::contains(level.devices, device.id);
  };
  return proves_target_off(device, config) &&
         (!query_of(device).empty() || can_fence(device, target)) &&
         (config.levels.empty() || std::ranges::any_of(config.levels, names_it));
}

}  // namespace mainstay::fencing
