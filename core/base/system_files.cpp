// SPDX-License-Identifier: Apache-2.0
// Files, with system calls.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "core/base/files.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/unique_fd.h"

namespace mainstay {
namespace {

Status write_text(const UniqueFd& file, std::string_view text, const std::string& path) {
  while (!text.empty()) {
    const ssize_t written = ::write(file.get(), text.data(), text.size());
    if (written < 0 && errno != EINTR) {
      return fail_errno("cannot write " + path);
    }
    text.remove_prefix(written > 0 ? static_cast<std::size_t>(written) : 0);
  }
  return Done{};
}

Status write_and_sync(const UniqueFd& file, std::string_view text, mode_t mode,
                      const std::string& path) {
  if (Status written = write_text(file, text, path); !written) {
    return written;
  }
  if (::fchmod(file.get(), mode) != 0) {
    return fail_errno("cannot set the permissions of " + path);
  }
  return ::fsync(file.get()) == 0 ? Status(Done{}) : fail_errno("cannot fsync " + path);
}

class SystemFiles final : public Files {
 public:
  Result<std::string> read(const std::string& path, std::size_t limit) override {
    return read_file(path, limit);
  }

  std::optional<FileStatus> status(const std::string& path) override {
    struct stat file {};
    if (::stat(path.c_str(), &file) != 0) {
      return std::nullopt;
    }
    return FileStatus{.is_program = S_ISREG(file.st_mode) && ::access(path.c_str(), X_OK) == 0,
                      .modified = WallTime(std::chrono::seconds(file.st_mtim.tv_sec)),
                      .version = formatted("{}:{}:{}.{}", file.st_ino, file.st_size,
                                           file.st_mtim.tv_sec, file.st_mtim.tv_nsec)};
  }

  Result<std::vector<std::string>> list(const std::string& directory) override {
    std::vector<std::string> names;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
         entry.increment(error)) {
      names.push_back(entry->path().filename());
    }
    if (error) {
      return fail_errno("cannot read " + directory, error.value());
    }
    return names;
  }

  Status make_directory(const std::string& path, std::optional<mode_t> mode) override {
    std::error_code error;
    std::filesystem::create_directories(path, error);
    if (error) {
      return fail_errno("cannot create " + path, error.value());
    }
    if (mode && ::chmod(path.c_str(), *mode) != 0 && errno != EROFS) {
      return fail_errno("cannot set the permissions of " + path);
    }
    return Done{};
  }

  /// Truncates last, so that a full file system does not cost the space that the file has.
  Status overwrite(const std::string& path, std::string_view text) override {
    const UniqueFd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
    if (!file) {
      return fail_errno("cannot create " + path);
    }
    Status written = write_text(file, text, path);
    if (written && ::ftruncate(file.get(), static_cast<off_t>(text.size())) != 0) {
      return fail_errno("cannot write " + path);
    }
    return written;
  }

  Status sync(const std::string& path) override {
    const UniqueFd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    return file && ::fsync(file.get()) == 0 ? Status(Done{}) : fail_errno("cannot fsync " + path);
  }

  Status create(const std::string& path, std::string_view text, mode_t mode) override {
    remove(path);
    // No other user may open the file before it has its mode.
    const UniqueFd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
    if (!file) {
      return fail_errno("cannot create " + path);
    }
    Status written = write_and_sync(file, text, mode, path);
    if (!written) {
      remove(path);
    }
    return written;
  }

  Status sync_directory(const std::string& directory) override {
    const UniqueFd fd(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    return fd && ::fsync(fd.get()) == 0 ? Status(Done{}) : fail_errno("cannot fsync " + directory);
  }

  Status rename(const std::string& from, const std::string& to) override {
    return ::rename(from.c_str(), to.c_str()) == 0
               ? Status(Done{})
               : fail_errno("cannot rename " + from + " to " + to);
  }

  Status link(const std::string& existing, const std::string& name) override {
    return ::link(existing.c_str(), name.c_str()) == 0 ? Status(Done{})
                                                       : fail_errno("cannot create " + name);
  }

  void remove(const std::string& path) override { ::unlink(path.c_str()); }
};

}  // namespace

Files& system_files() {
  static SystemFiles files;
  return files;
}

}  // namespace mainstay
