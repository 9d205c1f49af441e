// SPDX-License-Identifier: Apache-2.0
// File descriptors and deadlines, for the implementation of <mainstay/agent_tools.h>.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <climits>
#include <optional>
#include <span>
#include <string>
#include <system_error>
#include <utility>

namespace mainstay::agent::detail {

[[noreturn]] inline void throw_errno(const std::string& what) {
  throw std::system_error(errno, std::generic_category(), what);
}

/// Owns a file descriptor.
class Descriptor {
 public:
  explicit Descriptor(int fd = -1) : fd_(fd) {}
  ~Descriptor() {
    if (fd_ >= 0) {
      ::close(fd_);
    }
  }
  Descriptor(Descriptor&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(fd_, other.fd_);
    return *this;
  }
  int get() const { return fd_; }
  explicit operator bool() const { return fd_ >= 0; }

 private:
  int fd_;
};

class Deadline {
 public:
  explicit Deadline(std::chrono::milliseconds limit)
      : end_(std::chrono::steady_clock::now() + std::min(limit, kLongest)) {}

  std::chrono::milliseconds left() const {
    const auto rest = end_ - std::chrono::steady_clock::now();
    return std::max(std::chrono::ceil<std::chrono::milliseconds>(rest), {});
  }
  bool has_passed() const { return left().count() == 0; }

  /// Returns false if no event occurs before the deadline.
  bool wait(std::span<pollfd> events) const {
    int ready = 0;
    while ((ready = ::poll(events.data(), events.size(), static_cast<int>(left().count()))) < 0) {
      if (errno != EINTR) {
        throw_errno("cannot wait for a file descriptor");
      }
    }
    return ready > 0;
  }
  bool wait(const Descriptor& descriptor, short events = POLLIN) const {
    pollfd one{descriptor.get(), events, 0};
    return wait({&one, 1});
  }

 private:
  static constexpr std::chrono::milliseconds kLongest{INT_MAX};  // the limit of poll()
  std::chrono::steady_clock::time_point end_;
};

/// Returns the first 4 KiB of a file, or nothing if the file or its process does not exist.
inline std::optional<std::string> read_small_file(const std::string& path) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  std::array<char, 4096> buffer{};
  const ssize_t count = file ? ::read(file.get(), buffer.data(), buffer.size()) : -1;
  if (count >= 0) {
    return std::string(buffer.data(), static_cast<std::size_t>(count));
  }
  if (errno != ENOENT && errno != ESRCH && errno != ENOTDIR) {
    throw_errno("cannot read " + path);
  }
  return std::nullopt;
}

}  // namespace mainstay::agent::detail
