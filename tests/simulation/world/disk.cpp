// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/disk.h"

#include <algorithm>
#include <cerrno>
#include <set>
#include <utility>

namespace mainstay::simulation {
namespace {

using Content = std::shared_ptr<const std::string>;
using Directory = std::map<std::string, std::uint64_t>;  ///< inodes by their full paths
/// Entries that change together. Inode 0 removes the entry.
using NameChange = std::vector<std::pair<std::string, std::uint64_t>>;

bool is_in_memory(const std::string& path) {
  return path.starts_with("/run") || path.starts_with("/proc");
}

std::string parent_of(const std::string& path) {
  return path.substr(0, path.rfind('/'));
}

void change(Directory& names, const NameChange& entries) {
  for (const auto& [path, inode] : entries) {
    if (inode == 0) {
      names.erase(path);
    } else {
      names[path] = inode;
    }
  }
}

/// The old content, the new one, the first half of that, or its size with a hole at the beginning.
Content after_power_cut(const Content& synced, const Content& written, std::size_t outcome) {
  if (outcome < 2) {
    return outcome == 0 ? synced : written;
  }
  const std::size_t half = written->size() / 2;
  return std::make_shared<const std::string>(
      outcome == 2 ? written->substr(0, half) : std::string(half, '\0') + written->substr(half));
}

}  // namespace

struct Disk::State {
  struct Inode {
    Content content;  ///< null for a directory
    Content synced;
    WallTime modified;
  };

  void rename(const NameChange& entries) {
    change(names, entries);
    if (!is_in_memory(entries.front().first)) {
      unsynced.push_back(entries);
    }
  }

  void sync_names(const std::string& directory) {
    std::erase_if(unsynced, [&](const NameChange& entries) {
      const bool is_here = parent_of(entries.front().first) == directory;
      if (is_here) {
        change(synced_names, entries);
      }
      return is_here;
    });
  }

  /// Runs when the unused inodes may outnumber the others.
  void drop_unused_inodes() {
    if (inodes.size() < 2 * (names.size() + synced_names.size()) + 16) {
      return;
    }
    std::set<std::uint64_t> used;
    const auto add = [&used](const auto& entries) {
      for (const auto& [path, inode] : entries) {
        used.insert(inode);
      }
    };
    add(names);
    add(synced_names);
    std::ranges::for_each(unsynced, add);
    std::erase_if(inodes, [&](const auto& entry) { return !used.contains(entry.first); });
  }

  const Inode* find(const std::string& path) const {
    const auto name = names.find(path);
    return name == names.end() ? nullptr : &inodes.at(name->second);
  }

  std::map<std::uint64_t, Inode> inodes;
  Directory names;
  Directory synced_names;
  std::vector<NameChange> unsynced;
};

Disk::Disk() : state_(std::make_unique<State>()) {}
Disk::Disk(const Disk& other)
    : state_(std::make_unique<State>(*other.state_)), last_inode_(other.last_inode_) {}
Disk::~Disk() = default;

// What happens to the disk

std::vector<Disk::Step> Disk::record(const std::function<void()>& program) {
  std::vector<Step> steps;
  State before = *state_;
  recording_ = &steps;
  program();
  recording_ = nullptr;
  *state_ = std::move(before);
  return steps;
}

void Disk::apply(const Step& step) {
  step.apply(*state_);
}

void Disk::lose_power(const Chooser& choose) {
  State& state = *state_;
  for (const NameChange& entries : std::exchange(state.unsynced, {})) {
    if (choose(2) == 1) {
      change(state.synced_names, entries);
    }
  }
  state.names.clear();
  for (const auto& [path, number] : state.synced_names) {
    if (parent_of(path).empty() || state.names.contains(parent_of(path))) {
      state.names[path] = number;
      State::Inode& inode = state.inodes.at(number);
      if (inode.content != inode.synced) {
        inode.content = inode.synced = after_power_cut(inode.synced, inode.content, choose(4));
      }
    }
  }
  state.synced_names = state.names;
}

void Disk::install(const std::string& path, std::string_view text) {
  const auto faults = std::exchange(write_error, [] { return 0; });
  MAINSTAY_CHECK(make_directory(parent_of(path), 0) && create(path, text, 0));
  for (std::string name = path; !name.empty(); name = parent_of(name)) {
    state_->sync_names(parent_of(name));
  }
  write_error = faults;
}

const std::string& Disk::synced_content(const std::string& path) const {
  static const std::string none;
  const auto name = state_->synced_names.find(path);
  return name == state_->synced_names.end() ? none : *state_->inodes.at(name->second).synced;
}

// System calls

Status Disk::call(const std::string& path, Step step) {
  if (const int error = is_in_memory(path) ? 0 : write_error(); error != 0) {
    return fail_errno("cannot write " + path, error);
  }
  apply(step);
  if (recording_ != nullptr) {
    recording_->push_back(std::move(step));
  }
  return Done{};
}

Status Disk::try_reading(const std::string& path) const {
  const int error = is_in_memory(path) ? 0 : read_error();
  return error == 0 ? Status(Done{}) : fail_errno("cannot read " + path, error);
}

Status Disk::add_name(const std::string& path, bool is_directory) {
  if (!parent_of(path).empty() && state_->find(parent_of(path)) == nullptr) {
    return fail_errno("cannot create " + path, ENOENT);
  }
  const Content empty = is_directory ? nullptr : std::make_shared<const std::string>();
  return call(path, {.apply = [path, empty, inode = ++last_inode_](State& state) {
                state.drop_unused_inodes();
                state.inodes[inode] = {empty, empty, {}};
                state.rename({{path, inode}});
              }});
}

Status Disk::write(const std::string& path, std::string_view text) {
  return call(path, {.apply = [inode = state_->names.at(path), now = clock(),
                               content = std::make_shared<const std::string>(text)](State& state) {
                state.inodes[inode].content = content;
                state.inodes[inode].modified = now;
              }});
}

Result<std::string> Disk::read(const std::string& path, std::size_t limit) {
  if (const Status readable = try_reading(path); !readable) {
    return readable.error();
  }
  const State::Inode* inode = state_->find(path);
  if (inode == nullptr || inode->content == nullptr) {
    return fail_errno("cannot read " + path, inode == nullptr ? ENOENT : EISDIR);
  }
  if (inode->content->size() > limit) {
    return fail(Errc::limit_exceeded, path + " exceeds the size limit");
  }
  return *inode->content;
}

std::optional<FileStatus> Disk::status(const std::string& path) {
  if (const State::Inode* inode = state_->find(path)) {
    return try_reading(path) ? std::optional(FileStatus{.modified = inode->modified})
                             : std::nullopt;
  }
  return has_program(path) ? std::optional(FileStatus{.is_program = true}) : std::nullopt;
}

Result<std::vector<std::string>> Disk::list(const std::string& directory) {
  if (const Status readable = try_reading(directory); !readable) {
    return readable.error();
  }
  if (state_->find(directory) == nullptr) {
    return fail_errno("cannot read " + directory, ENOENT);
  }
  std::vector<std::string> names;
  for (auto name = state_->names.lower_bound(directory + "/");
       name != state_->names.end() && name->first.starts_with(directory + "/"); ++name) {
    if (name->first.rfind('/') == directory.size()) {
      names.push_back(name->first.substr(directory.size() + 1));
    }
  }
  return names;
}

Status Disk::make_directory(const std::string& path, std::optional<mode_t> mode) {
  if (path.empty() || state_->find(path) != nullptr) {
    return Done{};
  }
  const Status made = make_directory(parent_of(path), mode);
  return made ? add_name(path, true) : made;
}

Status Disk::overwrite(const std::string& path, std::string_view text) {
  const Status opened = state_->find(path) == nullptr ? add_name(path, false) : Done{};
  return opened && *state_->find(path)->content != text ? write(path, text) : opened;
}

Status Disk::create(const std::string& path, std::string_view text, mode_t /*mode*/) {
  remove(path);
  Status done = add_name(path, false);
  done = done ? write(path, text) : done;
  done = done ? sync(path) : done;
  if (!done) {
    remove(path);
  }
  return done;
}

Status Disk::sync(const std::string& path) {
  return call(path, {true, [inode = state_->names.at(path)](State& state) {
                       state.inodes[inode].synced = state.inodes[inode].content;
                     }});
}

Status Disk::sync_directory(const std::string& directory) {
  const std::string name = directory == "/" ? "" : directory;
  return call(directory, {true, [name](State& state) { state.sync_names(name); }});
}

Status Disk::rename(const std::string& from, const std::string& to) {
  if (state_->find(from) == nullptr) {
    return fail_errno("cannot rename " + from, ENOENT);
  }
  return call(to, {.apply = [from, to, inode = state_->names.at(from)](State& state) {
                state.rename({{to, inode}, {from, 0}});
              }});
}

Status Disk::link(const std::string& existing, const std::string& name) {
  if (state_->find(existing) == nullptr || state_->find(name) != nullptr) {
    return fail_errno("cannot create " + name, state_->find(name) == nullptr ? ENOENT : EEXIST);
  }
  return call(name, {.apply = [name, inode = state_->names.at(existing)](State& state) {
                state.rename({{name, inode}});
              }});
}

void Disk::remove(const std::string& path) {
  if (state_->find(path) != nullptr) {
    static_cast<void>(call(path, {.apply = [path](State& state) { state.rename({{path, 0}}); }}));
  }
}

}  // namespace mainstay::simulation
