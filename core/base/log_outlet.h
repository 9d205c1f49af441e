// SPDX-License-Identifier: Apache-2.0
// Lines to a descriptor whose reader may stand still: a journal that hangs must not hang us.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/base/log.h"
#include "core/base/unique_fd.h"

namespace mainstay {

/// Never waits for the reader of a socket, pipe or terminal. Output that it does not accept
/// immediately is buffered, up to kMaxKept bytes. Further lines are dropped, and their number is
/// logged later. Threading: one caller at a time.
class LogOutlet {
 public:
  static constexpr std::size_t kMaxKept = 256UL * 1024;

  /// The caller keeps `fd`, and its flags do not change, because other writers may need to block.
  /// If `fd` is a stream to journald, `journal_socket` is the path of journald's stream socket.
  /// When journald has closed the stream, a new connection then takes the place of `fd`.
  explicit LogOutlet(int fd, std::string journal_socket = {});

  /// `line` ends with a newline.
  void write(std::string_view line);

  /// Offers again what was kept.
  void flush();

 private:
  std::size_t write_some(std::string_view text) const;
  bool reconnect() const;

  int fd_;
  std::string journal_socket_;
  bool is_socket_ = false;
  UniqueFd own_;  ///< another opening of the same pipe or terminal, which does not block
  std::string kept_;
  std::size_t dropped_ = 0;
};

/// Makes log() non-blocking, for a program that must not stall with the journal. Call it before any
/// thread starts.
void log_without_waiting();
/// For a simulation: from now on, log() calls `sink` instead of writing to stderr.
using LogSink = void (*)(std::string_view message, const LogFields& fields);
void redirect_log(LogSink sink);
/// Offers lines again that were not taken; to be called now and then, and at the end.
void flush_log() noexcept;

}  // namespace mainstay
