// SPDX-License-Identifier: Apache-2.0
// See choice.h.
#include "core/fencing/choice.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/base/format.h"

namespace mainstay::fencing {
namespace {

constexpr std::size_t kMostAttempts = 64;

class Choice {
 public:
  Choice(const Fencing& fencing, const Means& means, std::uint64_t random)
      : fencing_(fencing), means_(means), random_(random) {}

  Next next() const {
    const std::vector<Attempt>& tried = fencing_.attempts;
    if (std::any_of(tried.begin(), tried.end(),
                    [](const Attempt& it) { return it.outcome == Outcome::running; })) {
      return Wait{};
    }
    const std::optional<Next> found = fencing_.action == "on" ? by_all_that_unfence()
                                      : means_.levels.empty() ? by_any_device()
                                                              : by_level();
    return found ? *found : Next(Failed{reason()});
  }

 private:
  const Device* device(const std::string& id) const {
    const auto found = std::find_if(means_.devices.begin(), means_.devices.end(),
                                    [&](const Device& it) { return it.id == id; });
    return found == means_.devices.end() ? nullptr : &*found;
  }

  /// The last that is known of the device; nobody knows what a lost one did.
  const Attempt* tried(const Device& by, const std::string& action) const {
    const Attempt* last = nullptr;
    for (const Attempt& it : fencing_.attempts) {
      if (uses(it, by) && it.action == action && it.outcome != Outcome::lost) {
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
    if (fencing_.attempts.size() >= kMostAttempts || tried_from(by, action, place) != nullptr) {
      return std::nullopt;
    }
    // The cluster's own delay is waited once, before the first that can do harm.
    const bool is_first = std::none_of(
        fencing_.attempts.begin(), fencing_.attempts.end(),
        [&](const Attempt& it) { return it.action != "list" && it.action != "status"; });
    const bool harms = action == "off" || action == "reboot";
    return Attempt{.device = by.id,
                   .action = action,
                   .executor = place,
                   .delay = delay_of(by, fencing_.target, action, random_) +
                            (is_first && harms ? means_.delay : Duration{0}),
                   .timeout = timeout_of(by, action, means_.timeout),
                   .kind = by.kind};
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

  /// Whether it can fence the target, as far as that node knows; none: it must ask.
  std::optional<bool> is_capable(const Device& by, const std::string& place) const {
    const std::string question = question_of(by);
    if (question.empty()) {
      return can_fence(by, fencing_.target);
    }
    const Attempt* answer = tried_from(by, question, place);
    return answer == nullptr ? std::nullopt : std::optional(answer->outcome == Outcome::succeeded);
  }

  std::optional<Next> by_any_device() const {
    for (const Attempt& it : fencing_.attempts) {
      if (it.action == fencing_.action && it.outcome == Outcome::succeeded) {
        return Succeeded{it.executor};
      }
    }
    std::optional<Next> next = by_any_agent();
    const Device* watchdog = watchdog_in(means_);
    return next || watchdog == nullptr ? next : attempt(*watchdog, fencing_.action);
  }

  /// One node after the other; where a device does not answer in time, it does for nobody.
  std::optional<Next> by_any_agent() const {
    std::size_t most = 0;
    for (const Device& it : means_.devices) {
      most = std::max(most, it.places.size());
    }
    for (std::size_t rank = 0; rank < most; ++rank) {
      for (const Device& it : means_.devices) {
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
        if (auto next = attempt(it, capable ? fencing_.action : question_of(it), place)) {
          return next;
        }
      }
    }
    return std::nullopt;
  }

  /// Each of them guards something else.
  std::optional<Next> by_all_that_unfence() const {
    bool any = false;
    for (const Device& it : means_.devices) {
      if (!it.unfences || !is_for_target(it)) {
        continue;
      }
      any = true;
      if (has_succeeded(it, "on")) {
        continue;
      }
      return attempt(it, "on", fencing_.target);
    }
    return any ? std::optional<Next>(Succeeded{fencing_.target}) : std::nullopt;
  }

  /// The topology's word is enough for a device that does not name its targets itself.
  bool is_for_target(const Device& by) const {
    return !question_of(by).empty() || can_fence(by, fencing_.target);
  }

  std::optional<Next> by_level() const {
    for (const Level& level : means_.levels) {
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
        return switch_on(tried(*device(level.devices.back()), action)->executor);
      }
    }
    return std::nullopt;
  }

  /// What a reboot has switched off, in a level that then failed, too. The target was off, which is
  /// what counts: whether it comes back does not.
  std::optional<Next> switch_on(const std::string& delegate) const {
    for (const Device& it : means_.devices) {
      if (fencing_.action != "reboot" || !has_succeeded(it, "off") || tried(it, "on") != nullptr ||
          stays_off(it)) {
        continue;
      }
      if (auto next = attempt(it, "on")) {
        return next;
      }
    }
    return Succeeded{delegate};
  }

  /// A fabric device leaves the target running, so "on" would give it access to the data again.
  static bool stays_off(const Device& device) {
    if (device.unfences || device.kind == DeviceKind::watchdog) {
      return true;
    }
    const auto told = device.parameters.find("pcmk_reboot_action");
    return told != device.parameters.end() && told->second == "off";
  }

  std::string reason() const {
    std::vector<std::string> said;
    for (const Attempt& it : fencing_.attempts) {
      if (it.outcome != Outcome::succeeded) {  // also of devices that do not know the target
        said.push_back(formatted("{} from {}: {}", it.device, it.executor,
                                 it.reason.empty() ? "failed" : it.reason));
      }
    }
    return said.empty() ? why_none() : join(said, "; ");
  }

  /// Nothing was tried.
  std::string why_none() const {
    std::vector<std::string> why;
    for (const Device& it : means_.devices) {
      const auto names_it = [&](const Level& level) {
        return std::find(level.devices.begin(), level.devices.end(), it.id) != level.devices.end();
      };
      const bool in_topology = std::any_of(means_.levels.begin(), means_.levels.end(), names_it);
      if (in_topology && !is_for_target(it)) {
        why.push_back(it.id + " is in its topology and names other nodes as its targets");
      } else if (in_topology || (means_.levels.empty() && is_for_target(it))) {
        why.push_back("no other node that is online may run " + it.id);
      }
    }
    return "no device can fence " + fencing_.target + (why.empty() ? "" : ": " + join(why, "; "));
  }

  const Fencing& fencing_;
  const Means& means_;
  std::uint64_t random_;
};

}  // namespace

Next next(const Fencing& fencing, const Means& means, std::uint64_t random) {
  return Choice(fencing, means, random).next();
}

}  // namespace mainstay::fencing
