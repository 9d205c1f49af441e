// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/systemd/unit_watch.h"

#include <fcntl.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/distributions.h"
#include "core/base/unique_fd.h"
#include "plugins/shared/systemd/sdbus_version.h"
#include "plugins/shared/systemd/units.h"

namespace mainstay::systemd {
namespace {

/// An answer takes milliseconds; systemd gives none while it reads its configuration anew.
constexpr std::uint64_t kCallTimeoutUs = 5'000'000;

/// The bus allows a connection some hundred rules, so there are two for all units. What systemd
/// tells of units that nobody here watches costs a look into the table: it is told to everybody who
/// has subscribed, anyway.
constexpr const char* kUnitChanged =
    "type='signal',sender='org.freedesktop.systemd1',interface='org.freedesktop.DBus.Properties',"
    "member='PropertiesChanged',path_namespace='/org/freedesktop/systemd1/unit',"
    "arg0='org.freedesktop.systemd1.Unit'";

constexpr std::chrono::seconds kPackagePollInterval{1};

/// Package scripts keep a service stopped while they replace its files.
bool is_installing_packages() {
  return std::ranges::any_of(distributions::kPackageLocks, [](const char* path) {
    const UniqueFd file(::open(path, O_RDONLY | O_CLOEXEC));
    struct flock lock {};
    lock.l_type = F_RDLCK;
    return file && ::fcntl(file.get(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  });
}

/// Has no other owner than the watches: the last one takes it along.
class Hub {
 public:
  using Clock = std::chrono::steady_clock;
  struct Entry {
    std::string unit;
    agent::Watcher watcher;
    bool is_stopped_by_job = false;
    std::optional<Clock::time_point> due = {};  ///< the end of the pause after a job
  };
  using Watched = std::multimap<std::string, Entry>;  ///< by the unit's object
  using Place = Watched::iterator;

  explicit Hub(std::unique_ptr<sdbus::IConnection> connection)
      : connection_(std::move(connection)),
        manager_(sdbus::createProxy(*connection_, ServiceName(kService),
                                    sdbus::ObjectPath(kManagerPath))) {
    connection_->setMethodCallTimeout(kCallTimeoutUs);
    matches_.push_back(add_match(*connection_, kUnitChanged, [this](auto&& message) {
      const std::string path = message.getPath();
      if (all_.contains(path)) {
        on_change(path, message);
      }
    }));
    matches_.push_back(add_match(*connection_, kJobRemoved, [this](auto&& message) {
      on_job_end(object_of(unit_of_job(message)));
    }));
    manager_->callMethod("Subscribe").onInterface(kManager);
  }

  bool listen(const agent::Watcher& watcher) {
    listening_ =
        watcher.listen(connection_->getEventLoopPollData().fd, [this] { handle_arrived(); });
    timing_ = watcher.listen(timer_.get(), [this] { end_pauses(); });
    return *listening_ && *timing_;
  }

  Place add(const std::string& unit, const agent::Watcher& watcher) {
    const std::lock_guard lock(mutex_);
    sdbus::ObjectPath path;
    manager_->callMethod("LoadUnit").onInterface(kManager).withArguments(unit).storeResultsTo(path);
    const auto place = all_.emplace(path, Entry{unit, watcher});
    // While we waited for answers, signals may have been taken from the socket.
    drain();
    return place;
  }

  void remove(Place place) {
    const std::lock_guard lock(mutex_);
    all_.erase(place);
  }

  bool is_broken() {
    const std::lock_guard lock(mutex_);
    return broken_;
  }

  bool is_in_pause(const std::string& unit) {
    const std::lock_guard lock(mutex_);
    return !broken_ && std::ranges::any_of(all_, [&](const auto& each) {
      return each.second.is_stopped_by_job && each.second.unit == unit;
    });
  }

 private:
  void handle_arrived() {
    const std::lock_guard lock(mutex_);
    drain();
  }

  void drain() {
    try {
      while (!broken_ && process_one(*connection_)) {
      }
    } catch (const sdbus::Error& error) {
      broken_ = true;
      for (const auto& [path, entry] : all_) {
        entry.watcher.lost("lost the D-Bus connection: " + error.getMessage());
      }
    }
  }

  void on_change(const std::string& path, sdbus::Message& message) {
    std::string interface;
    std::map<std::string, sdbus::Variant> changed;
    message >> interface >> changed;
    if (!changed.contains("ActiveState")) {
      return;
    }
    const bool runs = activity({.active_state = changed.at("ActiveState").get<std::string>()}) ==
                      Activity::running;
    using JobId = sdbus::Struct<std::uint32_t, sdbus::ObjectPath>;
    const bool has_job =
        changed.contains("Job") && std::get<0>(changed.at("Job").get<JobId>()) != 0;
    for (auto [place, end] = all_.equal_range(path); place != end; ++place) {
      Entry& entry = place->second;
      entry.is_stopped_by_job = !runs && (has_job || entry.is_stopped_by_job);
      if (has_job) {
        entry.due.reset();
      } else if (!runs && !entry.is_stopped_by_job) {
        entry.watcher.changed();
      }
    }
  }

  void on_job_end(const std::string& path) {
    for (auto [place, end] = all_.equal_range(path); place != end; ++place) {
      place->second.due = Clock::now() + kPauseAfterJob;
    }
    if (all_.contains(path)) {
      arm_timer();
    }
  }

  void end_pauses() {
    const std::lock_guard lock(mutex_);
    const Clock::time_point now = Clock::now();
    const bool is_extended = is_installing_packages();
    for (auto& [path, entry] : all_) {
      if (entry.due && *entry.due <= now) {
        entry.due = is_extended ? std::optional(now + kPackagePollInterval) : std::nullopt;
        if (!is_extended) {
          entry.is_stopped_by_job = false;
          entry.watcher.changed();
        }
      }
    }
    arm_timer();
  }

  /// This also clears an expiration, so the timer is never read.
  void arm_timer() {
    std::optional<Clock::time_point> first;
    for (const auto& [path, entry] : all_) {
      first = entry.due && (!first || *entry.due < *first) ? entry.due : first;
    }
    const auto since = first.value_or(Clock::time_point{}).time_since_epoch();
    const auto seconds = std::chrono::floor<std::chrono::seconds>(since);
    const itimerspec time{
        .it_interval = {},
        .it_value = {.tv_sec = seconds.count(),
                     .tv_nsec = std::chrono::nanoseconds(since - seconds).count()}};
    ::timerfd_settime(timer_.get(), TFD_TIMER_ABSTIME, &time, nullptr);
  }

  std::mutex mutex_;
  std::unique_ptr<sdbus::IConnection> connection_;
  std::unique_ptr<sdbus::IProxy> manager_;
  Watched all_;
  std::vector<sdbus::Slot> matches_;
  bool broken_ = false;
  UniqueFd timer_{::timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC)};
  std::unique_ptr<agent::Listening> listening_;  // These two end before what they use.
  std::unique_ptr<agent::Listening> timing_;
};

class UnitWatch final : public agent::Watch {
 public:
  explicit UnitWatch(std::shared_ptr<Hub> hub) : hub_(std::move(hub)) {}
  ~UnitWatch() override {
    for (const Hub::Place place : places_) {
      hub_->remove(place);
    }
  }
  UnitWatch(const UnitWatch&) = delete;
  UnitWatch& operator=(const UnitWatch&) = delete;

  void add(const std::string& unit, const agent::Watcher& watcher) {
    places_.push_back(hub_->add(unit, watcher));
  }

 private:
  std::shared_ptr<Hub> hub_;
  std::vector<Hub::Place> places_;
};

/// The one connection of this process, while anybody watches.
class Hubs {
 public:
  agent::WatchStart begin(const std::vector<std::string>& units, const agent::Watcher& watcher) {
    const std::lock_guard lock(mutex_);
    try {
      std::shared_ptr<Hub> hub = hub_.lock();
      if (!hub || hub->is_broken()) {
        hub = std::make_shared<Hub>(sdbus::createSystemBusConnection());
        if (!hub->listen(watcher)) {
          return {.watch = nullptr, .failure = "the agent host has too many watches"};
        }
        hub_ = hub;
      }
      auto watch = std::make_unique<UnitWatch>(std::move(hub));
      for (const std::string& unit : units) {
        watch->add(unit, watcher);
      }
      return {.watch = std::move(watch), .failure = {}};
    } catch (const std::exception& error) {
      return {.watch = nullptr, .failure = "cannot watch " + units.back() + ": " + error.what()};
    }
  }

  bool is_in_pause(const std::string& unit) {
    const std::lock_guard lock(mutex_);
    const std::shared_ptr<Hub> hub = hub_.lock();
    return hub && hub->is_in_pause(unit);
  }

 private:
  std::mutex mutex_;
  std::weak_ptr<Hub> hub_;
};

Hubs& hubs() {
  static Hubs all;
  return all;
}

}  // namespace

agent::WatchStart watch_units(const std::vector<std::string>& units,
                              const agent::Watcher& watcher) {
  return hubs().begin(units, watcher);
}

bool is_in_pause_after_job(const std::string& unit) {
  return hubs().is_in_pause(unit);
}

}  // namespace mainstay::systemd
