// SPDX-License-Identifier: Apache-2.0
#include "core/client/cib_file.h"

#include <bzlib.h>
#include <fcntl.h>
#include <iconv.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "core/base/format.h"
#include "core/base/memory.h"
#include "core/base/read_file.h"
#include "core/base/unique_fd.h"

namespace mainstay::cli {
namespace {

/// Several streams, one after the other, are one text: parallel compressors write those.
Result<std::string> decompress(std::string packed, const std::string& path) {
  std::string text;
  std::array<char, 64UL << 10U> piece{};
  bz_stream stream{};
  stream.next_in = packed.data();
  stream.avail_in = static_cast<unsigned>(packed.size());
  while (stream.avail_in > 0) {
    int state = BZ2_bzDecompressInit(&stream, 0, 0);
    while (state == BZ_OK && text.size() <= kMaxFileSize) {
      stream.next_out = piece.data();
      stream.avail_out = static_cast<unsigned>(piece.size());
      state = BZ2_bzDecompress(&stream);
      const std::size_t got = piece.size() - stream.avail_out;
      text.append(piece.data(), got);
      if (state == BZ_OK && got == 0) {
        state = BZ_UNEXPECTED_EOF;
      }
    }
    BZ2_bzDecompressEnd(&stream);
    if (text.size() > kMaxFileSize) {
      return fail(Errc::limit_exceeded, path + " exceeds the limit of " +
                                            std::to_string(kMaxFileSize) +
                                            " bytes when decompressed");
    }
    if (state != BZ_STREAM_END) {
      return fail(Errc::invalid_input, path + " cannot be decompressed: the bzip2 data is " +
                                           (state == BZ_UNEXPECTED_EOF ? "truncated" : "corrupt"));
    }
  }
  return text;
}

/// Some editors save UTF-16 as "Unicode". It begins with a byte order mark.
Result<std::string> from_utf16(std::string text, const std::string& path) {
  iconv_t converter = ::iconv_open("UTF-8", "UTF-16");
  if (std::bit_cast<std::intptr_t>(converter) == -1) {
    return fail(Errc::unsupported,
                "this system cannot convert " + path + " from UTF-16. Save the file as UTF-8");
  }
  std::string converted(text.size() / 2 * 3, '\0');
  char* from = text.data();
  char* to = converted.data();
  std::size_t left = text.size() / 2 * 2;  // A Unix editor may have appended a line break.
  std::size_t room = converted.size();
  ::iconv(converter, &from, &left, &to, &room);
  ::iconv_close(converter);
  converted.resize(converted.size() - room);
  if (left > 0) {
    return fail(Errc::invalid_input,
                formatted("{}:{}: the text is not valid UTF-16. Save the file as UTF-8", path,
                          std::ranges::count(converted, '\n') + 1));
  }
  // The XML declaration may name UTF-16.
  const std::size_t end = converted.starts_with("<?xml") ? converted.find("?>") : std::string::npos;
  return end == std::string::npos ? converted : converted.substr(end + 2);
}

/// Pacemaker's tools write in place, under the lock of write_unless_changed().
UniqueFd lock_for_reading(const std::string& path) {
  std::error_code ignored;
  UniqueFd lock(std::filesystem::is_regular_file(path, ignored)
                    ? ::open(path.c_str(), O_RDONLY | O_CLOEXEC)
                    : -1);
  ::flock(lock.get(), LOCK_SH);
  return lock;
}

std::string stamp_of_locked_file(const std::string& path) {
  struct stat file {};
  return ::stat(path.c_str(), &file) != 0 || !S_ISREG(file.st_mode) || file.st_size == 0
             ? ""
             : formatted("{} {} {}.{}", file.st_ino, file.st_size, file.st_mtim.tv_sec,
                         file.st_mtim.tv_nsec);
}

}  // namespace

Result<std::string> read_cib_text(const std::string& path) {
  const UniqueFd lock = lock_for_reading(path);
  auto text = read_file(path, kMaxFileSize);
  if (text && (text->starts_with("\xFF\xFE") || text->starts_with("\xFE\xFF"))) {
    return from_utf16(std::move(*text), path);
  }
  return text && text->starts_with("BZh") ? decompress(std::move(*text), path) : std::move(text);
}

Result<cib::Document> read_cib_file(const std::string& path) {
  std::error_code unknown;
  const std::uintmax_t size = std::filesystem::file_size(path, unknown);
  if (!unknown && size <= kMaxFileSize) {
    constexpr std::uintmax_t kTextTreeAndPlan = 6;  // times the text, for large clusters
    expect_memory(kTextTreeAndPlan * size);
  }
  auto text = read_cib_text(path);
  if (!text) {
    return text.error();
  }
  return cib::Document::parse(std::move(*text), path);
}

bool is_blank_file(const std::string& path) {
  const UniqueFd lock = lock_for_reading(path);
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  return !path.empty() && (error ? error == std::errc::no_such_file_or_directory : size == 0);
}

std::string stamp_of_file(const std::string& path) {
  const UniqueFd lock = lock_for_reading(path);
  return stamp_of_locked_file(path);
}

/// A writer that replaces the file leaves the lock on the old one, but also changes the stamp.
Status write_unless_changed(const std::string& path, const std::string& stamp,
                            const std::function<Status()>& write) {
  const UniqueFd lock(::open(path.c_str(), O_RDONLY | O_CREAT | O_NONBLOCK | O_CLOEXEC, 0600));
  ::flock(lock.get(), LOCK_EX);  // The write reports a file that cannot be opened.
  if (stamp_of_locked_file(path) != stamp) {
    return fail(Errc::conflict, "another command has changed " + path + ". Run this one again");
  }
  Status written = write();
  if (written) {  // The kernel gives all writes within one of its ticks the same time.
    std::error_code ignored;
    std::filesystem::last_write_time(path, std::filesystem::file_time_type::clock::now(), ignored);
  }
  return written;
}

Status overwrite_file(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  file << text;
  return file.flush() ? Status(Done{}) : fail_errno("cannot write " + path);
}

}  // namespace mainstay::cli
