// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/systemd/unit_watch.h"

#include <systemd/sd-bus.h>

#include <cstdlib>
#include <map>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "plugins/shared/systemd/sdbus_version.h"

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
constexpr const char* kJobRemoved =
    "type='signal',sender='org.freedesktop.systemd1',interface='org.freedesktop.systemd1.Manager',"
    "member='JobRemoved'";

/// True for a PropertiesChanged by which the unit is not, or not any more, simply active.
bool leaves_active(sdbus::Message& message) {
  std::string interface;
  std::map<std::string, sdbus::Variant> changed;
  message >> interface >> changed;
  const auto state = changed.find("ActiveState");
  return state != changed.end() && state->second.get<std::string>() != "active";
}

/// The object of the unit that a JobRemoved is about.
std::string unit_of_job(sdbus::Message& message) {
  std::uint32_t id = 0;
  sdbus::ObjectPath job;
  std::string unit;
  message >> id >> job >> unit;
  char* path = nullptr;
  ::sd_bus_path_encode("/org/freedesktop/systemd1/unit", unit.c_str(), &path);
  const std::unique_ptr<char, void (*)(void*)> owner(path, std::free);
  return path == nullptr ? "" : path;
}

/// Has no other owner than the watches: the last one takes it along.
class Hub {
 public:
  using Watched = std::multimap<std::string, agent::Watcher>;  ///< by the unit's object
  using Place = Watched::iterator;

  explicit Hub(std::unique_ptr<sdbus::IConnection> connection)
      : connection_(std::move(connection)),
        manager_(sdbus::createProxy(*connection_, ServiceName(kService),
                                    sdbus::ObjectPath(kManagerPath))) {
    connection_->setMethodCallTimeout(kCallTimeoutUs);
    matches_.push_back(add_match(*connection_, kUnitChanged, [this](auto&& message) {
      const std::string path = message.getPath();
      if (all_.contains(path) && leaves_active(message)) {
        tell(path);
      }
    }));
    matches_.push_back(add_match(*connection_, kJobRemoved,
                                 [this](auto&& message) { tell(unit_of_job(message)); }));
    manager_->callMethod("Subscribe").onInterface(kManager);
  }

  bool listen(const agent::Watcher& watcher) {
    listening_ =
        watcher.listen(connection_->getEventLoopPollData().fd, [this] { handle_arrived(); });
    return static_cast<bool>(*listening_);
  }

  Place add(const std::string& unit, const agent::Watcher& watcher) {
    const std::lock_guard lock(mutex_);
    sdbus::ObjectPath path;
    manager_->callMethod("LoadUnit").onInterface(kManager).withArguments(unit).storeResultsTo(path);
    const auto place = all_.emplace(path, watcher);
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
      for (const auto& [path, watcher] : all_) {
        watcher.lost("lost the D-Bus connection: " + error.getMessage());
      }
    }
  }

  void tell(const std::string& path) const {
    const auto [begin, end] = all_.equal_range(path);
    for (auto place = begin; place != end; ++place) {
      place->second.changed();
    }
  }

  std::mutex mutex_;
  std::unique_ptr<sdbus::IConnection> connection_;
  std::unique_ptr<sdbus::IProxy> manager_;
  Watched all_;
  std::vector<sdbus::Slot> matches_;
  bool broken_ = false;
  std::unique_ptr<agent::Listening> listening_;  // ends before what it uses
};

class UnitWatch final : public agent::Watch {
 public:
  UnitWatch(std::shared_ptr<Hub> hub, Hub::Place place) : hub_(std::move(hub)), place_(place) {}
  ~UnitWatch() override { hub_->remove(place_); }
  UnitWatch(const UnitWatch&) = delete;
  UnitWatch& operator=(const UnitWatch&) = delete;

 private:
  std::shared_ptr<Hub> hub_;
  Hub::Place place_;
};

/// The one connection of this process, while anybody watches.
class Hubs {
 public:
  agent::WatchStart begin(const std::string& unit, const agent::Watcher& watcher) {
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
      const Hub::Place place = hub->add(unit, watcher);
      return {.watch = std::make_unique<UnitWatch>(std::move(hub), place), .failure = {}};
    } catch (const std::exception& error) {
      return {.watch = nullptr, .failure = "cannot watch " + unit + ": " + error.what()};
    }
  }

 private:
  std::mutex mutex_;
  std::weak_ptr<Hub> hub_;
};

}  // namespace

agent::WatchStart watch_unit(const std::string& unit, const agent::Watcher& watcher) {
  static Hubs hubs;
  return hubs.begin(unit, watcher);
}

}  // namespace mainstay::systemd
