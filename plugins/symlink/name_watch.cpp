// SPDX-License-Identifier: Apache-2.0
#include "plugins/symlink/name_watch.h"

#include <sys/inotify.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <list>
#include <mutex>

#include "core/base/error.h"
#include "core/base/unique_fd.h"

namespace mainstay::symlinks {
namespace {

struct Subscriber {
  int directory;  ///< the inotify watch descriptor
  std::string name;
  agent::Watcher watcher;
};

void notify(const Subscriber& subscriber, const inotify_event& event, std::string_view name) {
  const bool is_same_directory = event.wd == subscriber.directory;
  if (is_same_directory && (event.mask & (IN_IGNORED | IN_MOVE_SELF)) != 0) {
    subscriber.watcher.lost("the directory of the link was removed, renamed or unmounted");
  } else if ((is_same_directory && name == subscriber.name) || (event.mask & IN_Q_OVERFLOW) != 0) {
    subscriber.watcher.changed();
  }
}

struct Inotify {
  /// The listener is called again if more events are queued.
  void receive() {
    std::array<char, 4096> buffer{};
    const ssize_t size = ::read(descriptor.get(), buffer.data(), buffer.size());
    const std::lock_guard lock(mutex);
    for (const char* next = buffer.data(); next - buffer.data() < size;) {
      inotify_event event{};
      std::memcpy(&event, next, sizeof event);
      const char* name = next + sizeof event;
      for (const Subscriber& subscriber : subscribers) {
        notify(subscriber, event, {name, ::strnlen(name, event.len)});
      }
      next = name + event.len;
    }
  }

  UniqueFd descriptor{::inotify_init1(IN_NONBLOCK | IN_CLOEXEC)};
  std::mutex mutex;
  std::list<Subscriber> subscribers;
  std::unique_ptr<agent::Listening> listening;  // Destroyed first: it uses the other members.
};

class NameWatch final : public agent::Watch {
 public:
  /// The caller holds the mutex.
  NameWatch(std::shared_ptr<Inotify> inotify, Subscriber subscriber)
      : inotify_(std::move(inotify)),
        place_(inotify_->subscribers.insert(inotify_->subscribers.end(), std::move(subscriber))) {}
  NameWatch(const NameWatch&) = delete;
  NameWatch& operator=(const NameWatch&) = delete;

  ~NameWatch() override {
    const std::lock_guard lock(inotify_->mutex);
    const int directory = place_->directory;
    auto& others = inotify_->subscribers;
    others.erase(place_);
    if (std::none_of(others.begin(), others.end(),
                     [&](const Subscriber& other) { return other.directory == directory; })) {
      ::inotify_rm_watch(inotify_->descriptor.get(), directory);
    }
  }

 private:
  std::shared_ptr<Inotify> inotify_;
  std::list<Subscriber>::iterator place_;
};

/// The instance lives as long as a watch uses it. Null if it cannot be created.
std::shared_ptr<Inotify> shared_inotify(const agent::Watcher& watcher) {
  static std::mutex mutex;
  static std::weak_ptr<Inotify> current;
  const std::lock_guard lock(mutex);
  if (auto existing = current.lock()) {
    return existing;
  }
  auto made = std::make_shared<Inotify>();
  if (made->descriptor) {
    made->listening =
        watcher.listen(made->descriptor.get(), [self = made.get()] { self->receive(); });
  }
  if (!made->listening || !*made->listening) {
    return nullptr;
  }
  current = made;
  return made;
}

}  // namespace

agent::WatchStart watch_name(const std::string& directory, const std::string& name,
                             const agent::Watcher& watcher) {
  const auto inotify = shared_inotify(watcher);
  if (!inotify) {
    return {.failure = "cannot watch " + directory + ": too many inotify instances or watches"};
  }
  const std::lock_guard lock(inotify->mutex);
  const int watched = ::inotify_add_watch(inotify->descriptor.get(), directory.c_str(),
                                          IN_CREATE | IN_DELETE | IN_MOVE | IN_MOVE_SELF);
  if (watched < 0) {
    return {.failure = fail_errno("cannot watch " + directory).context};
  }
  return {.watch = std::make_unique<NameWatch>(inotify, Subscriber{watched, name, watcher})};
}

}  // namespace mainstay::symlinks
