// SPDX-License-Identifier: Apache-2.0
#include "core/executor/installed_agents.h"

#include <sys/inotify.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>

#include "core/base/log.h"

namespace mainstay::executor {
namespace {

/// A package brings many files.
constexpr Duration kTogether{300};
constexpr std::uint32_t kChanges = IN_CREATE | IN_MODIFY | IN_CLOSE_WRITE | IN_ATTRIB |
                                   IN_MOVED_FROM | IN_MOVED_TO | IN_DELETE | IN_ONLYDIR;

}  // namespace

struct InstalledAgents::State {
  State(boost::asio::io_context& io, TimerService& service, Places where,
        CatalogReader::Callback callback)
      : reactor(io),
        timers(service),
        places(std::move(where)),
        reported(std::move(callback)),
        changes(io) {
    if (const int fd = ::inotify_init1(IN_NONBLOCK | IN_CLOEXEC); fd >= 0) {
      changes.assign(fd);
      await_change();
    } else {
      log(LogLevel::warning, "agent_watch_failed",
          "cannot watch the agent directories; newly installed agents will not be detected "
          "automatically",
          {{"reason", fail_errno("inotify").context}});
    }
    read_catalog();
  }
  ~State() { timers.cancel(timer); }
  State(const State&) = delete;
  State& operator=(const State&) = delete;

  void await_change() {
    changes.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                       [this, guard = std::weak_ptr<const int>(alive)](const auto& end) {
                         if (!end && !guard.expired()) {
                           note_changes();
                           await_change();
                         }
                       });
  }

  /// Which files they were does not matter: everything is looked at again.
  void note_changes() {
    std::array<char, 4096> events;
    while (::read(changes.native_handle(), events.data(), events.size()) > 0) {
    }
    if (!std::exchange(changed, true)) {
      look_again_soon();
    }
  }

  void look_again_soon() {
    timer = timers.arm(steady_now() + kTogether, [this] {
      if (reader) {
        look_again_soon();
      } else {
        read_catalog();
      }
    });
  }

  /// One hung listing must not make the native agents unusable, which fails their resources.
  void read_catalog(bool may_retry = true) {
    changed = false;
    watch_directories();
    reader.emplace(reactor, timers,
                   std::vector<std::string>{places.host_program, "--catalog", places.plugins},
                   [this, may_retry](Result<Catalog> catalog) {
                     reader.reset();
                     if (may_retry && !catalog && catalog.error().code == Errc::timed_out) {
                       read_catalog(false);
                     } else {
                       reported(std::move(catalog));
                     }
                   });
  }

  /// New folders of providers, too. Those that are watched already stay so.
  void watch_directories() {
    if (!changes.is_open()) {
      return;
    }
    const std::string providers = places.scripts.ocf_root + "/resource.d";
    watch(places.plugins);
    watch(places.scripts.init_directory());
    for (const std::string& directory : places.scripts.unit_directories()) {
      watch(directory);
    }
    watch(providers);
    std::error_code failure;
    for (std::filesystem::directory_iterator item(providers, failure), end; !failure && item != end;
         item.increment(failure)) {
      watch(item->path());
    }
  }

  void watch(const std::string& directory) {
    // A folder that is not there has no agents.
    (void)::inotify_add_watch(changes.native_handle(), directory.c_str(), kChanges);
  }

  boost::asio::io_context& reactor;
  TimerService& timers;
  Places places;
  CatalogReader::Callback reported;
  boost::asio::posix::stream_descriptor changes;
  timer::TimerId timer;
  std::optional<CatalogReader> reader;
  bool changed = false;
  std::shared_ptr<const int> alive = std::make_shared<const int>(0);
};

InstalledAgents::InstalledAgents(boost::asio::io_context& reactor, TimerService& timers,
                                 Places places, CatalogReader::Callback reported)
    : state_(std::make_unique<State>(reactor, timers, std::move(places), std::move(reported))) {}

InstalledAgents::~InstalledAgents() = default;

bool InstalledAgents::settled() const {
  return !state_->changed && !state_->reader;
}

}  // namespace mainstay::executor
