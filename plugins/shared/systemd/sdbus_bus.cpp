// SPDX-License-Identifier: Apache-2.0
// Bus by sdbus-c++.
#include <poll.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "plugins/shared/systemd/bus.h"
#include "plugins/shared/systemd/sdbus_version.h"
#include "plugins/shared/systemd/unit_journal.h"

namespace mainstay::systemd {
namespace {

using std::chrono::microseconds;
using std::chrono::milliseconds;

constexpr const char* kServiceInterface = "org.freedesktop.systemd1.Service";
using JobOfUnit = sdbus::Struct<std::uint32_t, sdbus::ObjectPath>;
/// Name, description, LoadState, ActiveState, SubState, followed unit, path, and the ID, type and
/// path of the job.
using UnitListing =
    sdbus::Struct<std::string, std::string, std::string, std::string, std::string, std::string,
                  sdbus::ObjectPath, std::uint32_t, std::string, sdbus::ObjectPath>;
/// The ID, unit, type and state of a job, and the paths of the job and of the unit.
using JobListing = sdbus::Struct<std::uint32_t, std::string, std::string, std::string,
                                 sdbus::ObjectPath, sdbus::ObjectPath>;
constexpr std::uint64_t kSpaceForReload = std::uint64_t{16} << 20U;
/// A signal can be lost while systemd executes itself anew: after this long without one, its state
/// is read.
constexpr std::chrono::seconds kDoubt{5};

bool is_any_of(const std::string& name, std::initializer_list<const char*> names) {
  return std::any_of(names.begin(), names.end(), [&](const char* one) { return name == one; });
}

Errc classify(const std::string& name) {
  if (is_any_of(name, {"org.freedesktop.systemd1.NoSuchUnit", "org.freedesktop.systemd1.LoadFailed",
                       "org.freedesktop.systemd1.InvalidName"})) {
    return Errc::not_found;
  }
  if (is_any_of(name, {"org.freedesktop.DBus.Error.AccessDenied", "System.Error.EACCES",
                       "org.freedesktop.DBus.Error.InteractiveAuthorizationRequired"})) {
    return Errc::permission_denied;
  }
  if (is_any_of(
          name,
          {"org.freedesktop.DBus.Error.NoReply", "org.freedesktop.DBus.Error.Disconnected",
           "org.freedesktop.DBus.Error.ServiceUnknown", "org.freedesktop.DBus.Error.NameHasNoOwner",
           "org.freedesktop.DBus.Error.NoServer", "org.freedesktop.DBus.Error.Timeout",
           "org.freedesktop.DBus.Error.TimedOut", "org.freedesktop.DBus.Error.IOError",
           "org.freedesktop.DBus.Error.LimitsExceeded", "System.Error.ENOTCONN",
           "System.Error.ECONNRESET", "System.Error.ECONNREFUSED", "System.Error.EPIPE",
           "System.Error.ENOENT", "System.Error.ETIMEDOUT", "System.Error.ESHUTDOWN",
           "System.Error.EIO", "System.Error.EAGAIN", "System.Error.EBADF"})) {
    return Errc::unavailable;
  }
  return Errc::internal;
}

/// Runs `work`; what the library throws becomes an Error.
template <class Work>
auto attempt(const std::string& what, Work work) -> Result<decltype(work())> {
  try {
    return work();
  } catch (const sdbus::Error& error) {
    const std::string name = error.getName();
    const std::string text = error.getMessage().empty() ? name : error.getMessage();
    return fail(classify(name), what + ": " + text);
  } catch (const std::exception& error) {
    return fail(Errc::internal, what + ": " + error.what());
  }
}

/// Rounds up. A wait that ended early would be followed by a request with no time for its reply.
milliseconds left_until(Deadline deadline) {
  const auto left = std::chrono::ceil<milliseconds>(deadline - Clock::now());
  return std::clamp(left, milliseconds(0), milliseconds(std::chrono::hours(24)));
}

class SdbusBus : public Bus {
 public:
  explicit SdbusBus(std::unique_ptr<sdbus::IConnection> connection)
      : connection_(std::move(connection)), manager_(proxy_of(kManagerPath)) {}

  Result<UnitState> unit_state(const std::string& unit, Deadline deadline) override {
    return attempt("cannot query " + unit, [&] { return read_state(unit, deadline); });
  }

  Result<UnitState> settled_state(const std::string& unit, Deadline deadline) override {
    return attempt("cannot query " + unit, [&] {
      UnitState state = read_state(unit, deadline);
      if (activity(state) != Activity::changing) {
        return state;
      }
      bool changed = false;
      const auto watch = add_match(
          *connection_,
          "type='signal',sender='org.freedesktop.systemd1',"
          "interface='org.freedesktop.DBus.Properties',member='PropertiesChanged',path='" +
              load(unit, deadline) + "'",
          [&changed](auto&&) { changed = true; });
      subscribe(deadline);
      for (;;) {
        changed = false;
        state = read_state(unit, deadline);
        if (activity(state) != Activity::changing) {
          return state;
        }
        pump(std::min(deadline, Clock::now() + kDoubt), [&] { return changed; });
        if (Clock::now() >= deadline) {
          return state;
        }
      }
    });
  }

  Result<std::string> start(const std::string& unit, Deadline deadline) override {
    const std::string what = "cannot start " + unit;
    auto result = attempt(what, [&]() -> std::optional<std::string> {
      std::string job;
      std::optional<std::string> outcome;
      const auto watch = add_match(*connection_, kJobRemoved, [&](auto&& message) {
        std::uint32_t id = 0;
        sdbus::ObjectPath path;
        std::string name;
        std::string word;
        message >> id >> path >> name >> word;
        if (path == job) {
          outcome = word;
        }
      });
      subscribe(deadline);
      limit(deadline);
      sdbus::ObjectPath made;
      manager_->callMethod("StartUnit")
          .onInterface(kManager)
          .withArguments(unit, std::string("replace"))
          .storeResultsTo(made);
      job = made;
      while (!outcome && Clock::now() < deadline) {
        pump(std::min(deadline, Clock::now() + kDoubt), [&] { return outcome.has_value(); });
        if (!outcome && Clock::now() < deadline && !has_job(unit, job, deadline)) {
          outcome = "";
        }
      }
      return outcome;
    });
    if (!result) {
      return result.error();
    }
    if (!*result) {
      return fail(Errc::timed_out, what + ": the systemd job did not complete before the timeout");
    }
    return **result;
  }

  Status request_stop(const std::string& unit, Ordering ordering, Deadline deadline) override {
    return attempt("cannot stop " + unit, [&] {
      limit(deadline);
      if (!ended_jobs_match_) {
        ended_jobs_match_ = add_match(*connection_, kJobRemoved, [this](auto&& message) {
          ended_jobs_.insert(unit_of_job(message));
        });
      }
      subscribe(deadline);
      manager_->callMethod("StopUnit")
          .onInterface(kManager)
          .withArguments(
              unit, std::string(ordering == Ordering::kept ? "replace" : "ignore-dependencies"));
      return Done{};
    });
  }

  Status await_job_end(const std::vector<std::string>& units, Deadline until) override {
    return attempt("cannot wait for a systemd job", [&] {
      pump(until, [&] {
        const std::set<std::string> ended = std::exchange(ended_jobs_, {});
        return std::ranges::any_of(units, [&](const auto& unit) { return ended.contains(unit); });
      });
      return Done{};
    });
  }

  Result<std::vector<Job>> jobs(Deadline deadline) override {
    return attempt("cannot list the systemd jobs", [&] {
      limit(deadline);
      std::vector<JobListing> listed;
      manager_->callMethod("ListJobs").onInterface(kManager).storeResultsTo(listed);
      std::vector<Job> all;
      all.reserve(listed.size());
      for (const JobListing& row : listed) {
        all.push_back({.unit = std::get<1>(row),
                       .stops = std::get<2>(row) == "stop",
                       .is_running = std::get<3>(row) == "running"});
      }
      return all;
    });
  }

  Result<std::vector<std::string>> related(const std::string& unit,
                                           std::initializer_list<const char*> properties,
                                           Deadline deadline) override {
    return attempt("cannot query the dependencies of " + unit, [&] {
      limit(deadline);
      const auto proxy = proxy_of(object_of(unit));
      std::vector<std::string> units;
      for (const char* name : properties) {
        try {
          const sdbus::Variant value = proxy->getProperty(name).onInterface(kUnit);
          std::ranges::copy(value.get<std::vector<std::string>>(), std::back_inserter(units));
        } catch (const sdbus::Error& error) {
          if (error.getName() != "org.freedesktop.DBus.Error.UnknownProperty") {
            throw;
          }
        }
      }
      return units;
    });
  }

  Result<bool> stops_when_unneeded(const std::string& unit, Deadline deadline) override {
    return attempt("cannot query " + unit, [&] {
      limit(deadline);
      const sdbus::Variant value =
          proxy_of(object_of(unit))->getProperty("StopWhenUnneeded").onInterface(kUnit);
      return value.get<bool>();
    });
  }

  Status kill(const std::string& unit, int signal, Deadline deadline) override {
    return attempt("cannot signal the processes of " + unit, [&] {
      limit(deadline);
      manager_->callMethod("KillUnit")
          .onInterface(kManager)
          .withArguments(unit, std::string("all"), static_cast<std::int32_t>(signal));
      return Done{};
    });
  }

  Result<LoadedFiles> loaded_files(const std::string& unit, Deadline deadline) override {
    return attempt("cannot query the unit files of " + unit, [&] {
      limit(deadline);
      sdbus::ObjectPath path;
      manager_->callMethod("GetUnit").onInterface(kManager).withArguments(unit).storeResultsTo(
          path);
      const auto proxy = proxy_of(path);
      const sdbus::Variant drop_ins = proxy->getProperty("DropInPaths").onInterface(kUnit);
      const sdbus::Variant outdated = proxy->getProperty("NeedDaemonReload").onInterface(kUnit);
      return LoadedFiles{drop_ins.get<std::vector<std::string>>(), outdated.get<bool>()};
    });
  }

  void keep_loaded(const std::string& unit, bool keep, Deadline deadline) override {
    static_cast<void>(attempt("cannot reference " + unit, [&] {
      limit(deadline);
      manager_->callMethod(keep ? "RefUnit" : "UnrefUnit")
          .onInterface(kManager)
          .withArguments(unit);
      return Done{};
    }));
  }

  Status begin_reload(Deadline deadline) override {
    const std::string what = "cannot reload the systemd configuration";
    // systemd refuses the request then, and the wait for its signal would delay the action.
    if (struct statvfs run{}; ::statvfs("/run/systemd", &run) == 0 &&
                              std::uint64_t{run.f_bavail} * run.f_frsize < kSpaceForReload) {
      return fail(Errc::limit_exceeded, what + ": less than 16 MiB is free in /run");
    }
    bool begun = false;
    auto sent = attempt(what, [&] {
      // systemd asks the bus who we are before it says that it begins: the connection must last
      // until then.
      const auto watch =
          add_match(*connection_,
                    "type='signal',sender='org.freedesktop.systemd1',"
                    "interface='org.freedesktop.systemd1.Manager',member='Reloading'",
                    [&begun](auto&&) { begun = true; });
      subscribe(deadline);
      manager_->callMethod("Reload").onInterface(kManager).dontExpectReply();
      pump(std::min(deadline, Clock::now() + kDoubt), [&] { return begun; });
      return Done{};
    });
    if (sent && !begun) {
      return fail(Errc::timed_out, what + ": systemd did not begin the reload before the timeout");
    }
    return sent;
  }

  Status reset_failed(const std::string& unit, Deadline deadline) override {
    return attempt("cannot reset the failed state of " + unit, [&] {
      limit(deadline);
      manager_->callMethod("ResetFailedUnit").onInterface(kManager).withArguments(unit);
      return Done{};
    });
  }

  Result<std::vector<std::string>> unit_files(Deadline deadline) override {
    return attempt("cannot list the systemd unit files", [&] {
      limit(deadline);
      std::vector<sdbus::Struct<std::string, std::string>> files;
      manager_->callMethod("ListUnitFiles").onInterface(kManager).storeResultsTo(files);
      std::vector<std::string> paths;
      paths.reserve(files.size());
      for (const auto& file : files) {
        paths.push_back(std::get<0>(file));
      }
      return paths;
    });
  }

  Result<int> main_process(const std::string& unit, Deadline deadline) override {
    return attempt("cannot query the main process of " + unit, [&] {
      if (!unit.ends_with(".service")) {
        return 0;
      }
      const auto proxy = proxy_of(load(unit, deadline));
      limit(deadline);
      const sdbus::Variant pid = proxy->getProperty("MainPID").onInterface(kServiceInterface);
      return static_cast<int>(pid.get<std::uint32_t>());
    });
  }

  Result<std::string> control_group(const std::string& unit, Deadline deadline) override {
    return attempt("cannot query the control group of " + unit, [&] {
      if (!unit.ends_with(".service")) {
        return std::string();
      }
      const sdbus::Variant path = proxy_of(load(unit, deadline))
                                      ->getProperty("ControlGroup")
                                      .onInterface(kServiceInterface);
      return path.get<std::string>();
    });
  }

  Result<UnitProcesses> processes(const std::string& unit, Deadline deadline) override {
    const auto listed = attempt("cannot list the processes of " + unit, [&] {
      std::vector<sdbus::Struct<std::string, std::uint32_t, std::string>> all;
      limit(deadline);
      manager_->callMethod("GetUnitProcesses")
          .onInterface(kManager)
          .withArguments(unit)
          .storeResultsTo(all);
      UnitProcesses found{.count = all.size()};
      if (!all.empty() && unit.ends_with(".service")) {
        const sdbus::Variant mode =
            proxy_of(load(unit, deadline))->getProperty("KillMode").onInterface(kServiceInterface);
        found.survive_stop = is_any_of(mode.get<std::string>(), {"process", "none"});
      }
      return found;
    });
    // systemd unloads a unit only when its control group is empty.
    return !listed && listed.error().code == Errc::not_found ? UnitProcesses{} : listed;
  }

  std::string last_words(const std::string& unit, milliseconds patience,
                         Deadline deadline) override {
    const auto begun = attempt("cannot query " + unit, [&] {
      const auto proxy = proxy_of(load(unit, deadline));
      limit(deadline);
      // The last moment before systemd begins: what it notes of the start itself is later than the
      // first words of a quick service.
      const sdbus::Variant time = proxy->getProperty("ConditionTimestamp").onInterface(kUnit);
      return microseconds(time.get<std::uint64_t>());
    });
    return begun ? cause_in(newest_lines(unit, *begun, std::min(deadline, Clock::now() + patience)))
                 : std::string();
  }

 private:
  std::unique_ptr<sdbus::IProxy> proxy_of(const std::string& path) {
    return sdbus::createProxy(*connection_, ServiceName(kService), sdbus::ObjectPath(path));
  }

  /// Every call ends at the deadline. The library takes 0 for "its own default".
  void limit(Deadline deadline) {
    const auto left = std::max(left_until(deadline), milliseconds(1));
    connection_->setMethodCallTimeout(
        static_cast<std::uint64_t>(std::chrono::duration_cast<microseconds>(left).count()));
  }

  void subscribe(Deadline deadline) {
    if (!subscribed_) {
      limit(deadline);
      manager_->callMethod("Subscribe").onInterface(kManager);
      subscribed_ = true;
    }
  }

  /// LoadUnit answers for units that do not exist, too: their LoadState says so.
  std::string load(const std::string& unit, Deadline deadline) {
    limit(deadline);
    sdbus::ObjectPath path;
    manager_->callMethod("LoadUnit").onInterface(kManager).withArguments(unit).storeResultsTo(path);
    return path;
  }

  /// Loads the units. The result lacks a name that systemd considers invalid.
  std::vector<UnitListing> list(const std::vector<std::string>& units, Deadline deadline) {
    limit(deadline);
    std::vector<UnitListing> listed;
    manager_->callMethod("ListUnitsByNames")
        .onInterface(kManager)
        .withArguments(units)
        .storeResultsTo(listed);
    return listed;
  }

  UnitState read_state(const std::string& unit, Deadline deadline) {
    // One request reads the states and the job, because a restart can end between two requests.
    // GetAll would also compute UnitFileState, for which systemd searches all unit directories.
    const std::vector<UnitListing> listed = list({unit}, deadline);
    if (listed.empty()) {
      load(unit, deadline);  // It throws systemd's error.
    }
    const UnitListing& row = listed.at(0);
    UnitState state{.load_state = std::get<2>(row),
                    .active_state = std::get<3>(row),
                    .sub_state = std::get<4>(row),
                    .has_job = std::get<7>(row) != 0,
                    .id = std::get<0>(row)};
    if (state.active_state == "active" || !unit.ends_with(".service")) {
      return state;
    }
    const auto proxy = proxy_of(std::get<6>(row));
    const sdbus::Variant result = proxy->getProperty("Result").onInterface(kServiceInterface);
    state.result = result.get<std::string>();
    const auto time = [&](const char* name) {
      const sdbus::Variant value = proxy->getProperty(name).onInterface(kUnit);
      return microseconds(value.get<std::uint64_t>());
    };
    if (state.result == "exit-code") {
      if (const auto entered = time("ActiveEnterTimestamp");
          entered >= time("InactiveExitTimestamp")) {
        state.was_up = time("ActiveExitTimestamp") - entered;
      }
    }
    return state;
  }

  bool has_job(const std::string& unit, const std::string& job, Deadline deadline) {
    const auto proxy = proxy_of(load(unit, deadline));
    const sdbus::Variant value = proxy->getProperty("Job").onInterface(kUnit);
    return std::get<1>(value.get<JobOfUnit>()) == job;
  }

  /// Handles what arrives until `done` says so or `until` comes.
  template <class Predicate>
  void pump(Deadline until, Predicate done) {
    while (!done()) {
      if (process_one(*connection_)) {
        continue;
      }
      const auto left = left_until(until);
      if (left.count() == 0) {
        return;
      }
      const auto data = connection_->getEventLoopPollData();
      std::array<pollfd, 2> waiting{
          {{data.fd, data.events, 0}, {wake_descriptor(data), POLLIN, 0}}};
      const int due = data.getPollTimeout();
      const int limit = static_cast<int>(left.count());
      ::poll(waiting.data(), waiting.size(), due < 0 ? limit : std::min(due, limit));
    }
  }

  std::unique_ptr<sdbus::IConnection> connection_;
  std::unique_ptr<sdbus::IProxy> manager_;
  bool subscribed_ = false;
  std::set<std::string> ended_jobs_;  ///< their units
  sdbus::Slot ended_jobs_match_;
};

}  // namespace

Result<std::unique_ptr<Bus>> connect_system_bus() {
  auto bus = attempt("cannot connect to the D-Bus system bus", [] {
    return std::unique_ptr<Bus>(std::make_unique<SdbusBus>(sdbus::createSystemBusConnection()));
  });
  if (!bus && bus.error().code == make_error_code(Errc::internal)) {
    return fail(Errc::unavailable, bus.error().context);
  }
  return bus;
}

}  // namespace mainstay::systemd
