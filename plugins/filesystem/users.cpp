// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/users.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/unique_fd.h"

namespace mainstay::filesystem {
namespace {

namespace fs = std::filesystem;

std::optional<pid_t> process_of(const fs::path& folder) {
  const std::string name = folder.filename();
  pid_t process = 0;
  const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), process);
  return error == std::errc() && end == name.data() + name.size() ? std::optional(process)
                                                                  : std::nullopt;
}

/// What the kernel remembers of a file, without asking a server that may be gone.
std::optional<struct statx> glance_at(const fs::path& path) {
  struct statx known {};
  constexpr int kAsRemembered = AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT;
  if (::statx(AT_FDCWD, path.c_str(), kAsRemembered, STATX_MNT_ID, &known) != 0) {
    return std::nullopt;
  }
  return known;
}

dev_t device_of(const struct statx& known) {
  return makedev(known.stx_dev_major, known.stx_dev_minor);
}

/// The fourth word of a line of maps: "fd:01".
std::string_view device_in(std::string_view line) {
  for (int word = 0; word < 3; ++word) {
    line.remove_prefix(std::min(line.find(' ') + 1, line.size()));
  }
  return line.substr(0, line.find(' '));
}

/// Which mounts of a process are copies of ours: a service with PrivateTmp= has a mount namespace
/// of its own, and keeps ours busy by its copy. A container may have something else of the same
/// name.
std::vector<int> copies_in(const fs::path& process, const Mount& mount) {
  std::error_code gone;
  if (fs::read_symlink(process / "ns/mnt", gone) == fs::read_symlink("/proc/self/ns/mnt", gone)) {
    return {mount.id};
  }
  const std::string root = fs::read_symlink(process / "root", gone);
  const auto mounts = list_mounts(process / "mountinfo");
  std::vector<int> copies;
  for (const Mount& one : mounts ? *mounts : std::vector<Mount>()) {
    const std::string target = root == "/" ? one.target : root + one.target;
    if (one.device == mount.device && one.root == mount.root && target == mount.target) {
      copies.push_back(one.id);
    }
  }
  return copies;
}

class Search {
 public:
  Search(const Mount& mount, Reach reach) : mount_(mount), inside_(mount.target + "/") {
    // By the path of a covered mount everybody on the covering filesystem would be found.
    const bool all_count = reach == Reach::filesystem && !is_covered(mount);
    if (const auto known = all_count ? glance_at(mount.target) : std::nullopt) {
      set_device(device_of(*known));
    }
  }
  /// No path contains a NUL, so only the device matches.
  Search(int mount_id, dev_t device)
      : mount_{.id = mount_id,
               .source = {},
               .root = {},
               .target = std::string(1, '\0'),
               .fstype = {},
               .device = device},
        inside_(mount_.target),
        is_detached_(true) {
    set_device(device);
  }

  /// Of a folder in /proc.
  bool finds(const fs::path& process) const {
    std::error_code ended;  // a process may be gone at any time
    for (const char* name : {"cwd", "root", "exe"}) {
      if (is_there(process, process / name)) {
        return true;
      }
    }
    for (fs::directory_iterator one(process / "fd", ended), last; !ended && one != last;
         one.increment(ended)) {
      if (is_there(process, one->path())) {
        return true;
      }
    }
    std::ifstream maps(process / "maps");
    for (std::string line; std::getline(maps, line);) {
      if ((device_ && device_in(line) == device_in_maps_) ||
          (line.find(" " + inside_) != std::string::npos && !copies_in(process, mount_).empty())) {
        return true;
      }
    }
    return false;
  }

 private:
  void set_device(dev_t of_files) {
    device_ = of_files;
    std::array<char, 32> number{};
    std::snprintf(number.data(), number.size(), "%02x:%02x", major(mount_.device),
                  minor(mount_.device));
    device_in_maps_ = number.data();
  }

  /// A file on btrfs has the device number of its subvolume, so only its mount identifies the
  /// filesystem. That is the detached mount, which no table lists, or one in another namespace.
  bool is_on_detached(const fs::path& process, const struct statx& file) const {
    if (!is_detached_ || major(mount_.device) != 0 || (file.stx_mask & STATX_MNT_ID) == 0) {
      return false;
    }
    if (std::exchange(listed_for_, process) != process) {
      listed_ = list_mounts(process / "mountinfo").value_or({});
    }
    const int id = static_cast<int>(file.stx_mnt_id);
    if (const auto found = std::ranges::find(listed_, id, &Mount::id); found != listed_.end()) {
      return found->device == mount_.device;
    }
    // The kernel may have reused the number for a mount that a chroot hides from the process.
    return id == mount_.id && std::ranges::count(list_mounts().value_or({}), id, &Mount::id) == 0;
  }

  /// What a link in /proc leads to. Its text is the name that the file has for the process.
  bool is_there(const fs::path& process, const fs::path& link) const {
    if (device_) {
      const auto known = glance_at(link);
      if (known && (device_of(*known) == device_ || is_on_detached(process, *known))) {
        return true;
      }
    }
    std::error_code gone;
    const std::string name = fs::read_symlink(link, gone);
    if (name != mount_.target && !name.starts_with(inside_)) {
      return false;
    }
    const std::vector<int> copies = copies_in(process, mount_);
    const auto known = glance_at(link);
    const bool is_told = known && (known->stx_mask & STATX_MNT_ID) != 0;
    return is_told ? std::find(copies.begin(), copies.end(), static_cast<int>(known->stx_mnt_id)) !=
                         copies.end()
                   : !copies.empty();
  }

  Mount mount_;
  std::string inside_;
  bool is_detached_ = false;
  mutable fs::path listed_for_;  ///< the process whose mounts are in `listed_`
  mutable std::vector<Mount> listed_;
  std::optional<dev_t> device_;  ///< as its files have it, if all of the filesystem counts
  std::string device_in_maps_;
};

std::vector<pid_t> found_by(const Search& search) {
  std::vector<pid_t> found;
  std::error_code none;
  for (fs::directory_iterator one("/proc", none), last; !none && one != last; one.increment(none)) {
    const auto process = process_of(one->path());
    if (process && *process != ::getpid() && *process != ::getppid() && *process != 1 &&
        search.finds(one->path())) {
      found.push_back(*process);
    }
  }
  return found;
}

}  // namespace

std::vector<pid_t> users_of(const Mount& mount, Reach reach) {
  return found_by(Search(mount, reach));
}

std::vector<pid_t> users_of_detached(int mount_id, dev_t device) {
  return found_by(Search(mount_id, device));
}

std::string describe_process(pid_t process) {
  std::ifstream in("/proc/" + std::to_string(process) + "/comm");
  std::string name;
  std::getline(in, name);
  return std::to_string(process) + " (" + name + ")";
}

void signal_and_wait(const std::vector<pid_t>& processes, int signal,
                     std::chrono::milliseconds longest) {
  using Clock = std::chrono::steady_clock;
  std::vector<UniqueFd> handles;
  for (const pid_t process : processes) {
    // A handle first, so that the signal cannot reach a successor of the same number.
    UniqueFd handle(static_cast<int>(::syscall(SYS_pidfd_open, process, 0)));
    if (handle && ::syscall(SYS_pidfd_send_signal, handle.get(), signal, nullptr, 0) == 0) {
      handles.push_back(std::move(handle));
    }
  }
  const auto until = Clock::now() + longest;
  if (handles.empty()) {
    ::poll(nullptr, 0, static_cast<int>(longest.count()));
  }
  for (const UniqueFd& handle : handles) {
    const auto left =
        std::chrono::duration_cast<std::chrono::milliseconds>(until - Clock::now()).count();
    pollfd ended{handle.get(), POLLIN, 0};
    ::poll(&ended, 1, static_cast<int>(std::max<std::int64_t>(left, 0)));
  }
}

}  // namespace mainstay::filesystem
