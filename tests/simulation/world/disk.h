// SPDX-License-Identifier: Apache-2.0
// The files of one machine. A power cut loses, reorders and tears whatever was not synced,
// including the entries of directories. It guarantees no more than POSIX does, except that a rename
// is atomic.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/files.h"

namespace mainstay::simulation {

/// Paths are absolute. /run and /proc are in memory: they never fail, and a power cut clears them.
class Disk final : public Files {
 public:
  /// Returns a number below `count`.
  using Chooser = std::function<std::size_t(std::size_t count)>;
  struct State;
  /// One system call that changes something.
  struct Step {
    bool is_sync = false;
    std::function<void(State&)> apply;
  };

  Disk();
  Disk(const Disk& other);
  Disk& operator=(const Disk&) = delete;
  ~Disk() override;

  /// Called before each system call that writes to the disk. A result other than 0 is its errno.
  std::function<int()> write_error = [] { return 0; };
  /// The same for each system call that reads.
  std::function<int()> read_error = [] { return 0; };
  /// The programs of installed packages, which have no content here.
  std::function<bool(const std::string& path)> has_program = [](const auto&) { return false; };
  std::function<WallTime()> clock = [] { return WallTime(); };

  /// Runs `program` without changing anything, and returns the steps that it would have taken.
  std::vector<Step> record(const std::function<void()>& program);
  void apply(const Step& step);
  void lose_power(const Chooser& choose);

  /// Writes a file as an installation does, with its directories, and syncs everything.
  void install(const std::string& path, std::string_view text);
  /// The content that the path has if a power cut loses all that it can. Empty if there is none.
  const std::string& synced_content(const std::string& path) const;

  Result<std::string> read(const std::string& path, std::size_t limit) override;
  std::optional<FileStatus> status(const std::string& path) override;
  Result<std::vector<std::string>> list(const std::string& directory) override;
  Status make_directory(const std::string& path, std::optional<mode_t> mode) override;
  Status overwrite(const std::string& path, std::string_view text) override;
  Status create(const std::string& path, std::string_view text, mode_t mode) override;
  Status sync(const std::string& path) override;
  Status sync_directory(const std::string& directory) override;
  Status rename(const std::string& from, const std::string& to) override;
  Status link(const std::string& existing, const std::string& name) override;
  void remove(const std::string& path) override;

 private:
  Status call(const std::string& path, Step step);
  Status try_reading(const std::string& path) const;
  Status add_name(const std::string& path, bool is_directory);
  Status write(const std::string& path, std::string_view text);

  std::unique_ptr<State> state_;
  std::uint64_t last_inode_ = 0;
  std::vector<Step>* recording_ = nullptr;
};

}  // namespace mainstay::simulation
