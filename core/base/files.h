// SPDX-License-Identifier: Apache-2.0
// The file system as an interface, so that a simulation can lose what was not synced.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"

namespace mainstay {

struct FileStatus {
  bool is_program = false;  ///< a regular file that this process may execute
  WallTime modified = {};
  std::string version = {};  ///< differs after every change of the content
};

/// Every call blocks. Errors have the code of the operating system and name the path.
class Files {
 public:
  virtual ~Files() = default;

  /// Errc::limit_exceeded if the file has more than `limit` bytes.
  virtual Result<std::string> read(const std::string& path, std::size_t limit) = 0;
  /// None if the path does not exist or cannot be reached.
  virtual std::optional<FileStatus> status(const std::string& path) = 0;
  /// The names in the directory, in any order.
  virtual Result<std::vector<std::string>> list(const std::string& directory) = 0;

  /// Also creates the parents, and syncs nothing. An existing directory receives the mode too,
  /// unless it is read-only. Without a mode, the umask decides.
  virtual Status make_directory(const std::string& path, std::optional<mode_t> mode) = 0;
  /// Writes in place and does not sync. Only the owner can read a new file.
  virtual Status overwrite(const std::string& path, std::string_view text) = 0;
  /// Writes a new file and syncs its content, but not its name. It replaces any file of that name.
  /// After an error, the name does not exist.
  virtual Status create(const std::string& path, std::string_view text, mode_t mode) = 0;
  /// Makes the content of the file durable.
  virtual Status sync(const std::string& path) = 0;
  /// Makes the names in the directory durable.
  virtual Status sync_directory(const std::string& directory) = 0;
  virtual Status rename(const std::string& from, const std::string& to) = 0;
  virtual Status link(const std::string& existing, const std::string& name) = 0;
  /// Ignores errors.
  virtual void remove(const std::string& path) = 0;

  bool exists(const std::string& path) { return status(path).has_value(); }
  /// Creates the directory and its parents if they are missing, and syncs their names.
  Status make_durable_directory(const std::string& path);
  /// Readers and power cuts see the old file or the new one. After success, the new one is durable.
  Status replace(const std::string& path, std::string_view text, mode_t mode);
  /// The same without syncs, for a private directory in memory. Only one process may write the
  /// file.
  Status replace_unsynced(const std::string& path, std::string_view text);

 private:
  Status move_into_place(const std::string& temporary, const std::string& path);
};

/// The files of this machine. Threading: any thread.
Files& system_files();

}  // namespace mainstay
