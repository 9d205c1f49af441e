// SPDX-License-Identifier: Apache-2.0
#include "core/client/cib_file.h"

#include <bzlib.h>

#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "core/base/memory.h"
#include "core/base/read_file.h"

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

void append_utf8(std::string& text, char32_t point) {
  const auto put = [&](char32_t bits) { text += static_cast<char>(bits); };
  if (point < 0x80) {
    put(point);
  } else if (point < 0x800) {
    put(0xC0 | (point >> 6U));
    put(0x80 | (point & 0x3F));
  } else {
    put(point < 0x10000 ? 0xE0 | (point >> 12U) : 0xF0 | (point >> 18U));
    if (point >= 0x10000) {
      put(0x80 | ((point >> 12U) & 0x3F));
    }
    put(0x80 | ((point >> 6U) & 0x3F));
    put(0x80 | (point & 0x3F));
  }
}

/// Some editors save UTF-16 as "Unicode". It begins with a byte order mark.
std::string from_utf16(const std::string& text) {
  const bool little = text[0] == '\xFF';
  const auto unit_at = [&](std::size_t place) -> char32_t {
    const char32_t first = static_cast<unsigned char>(text[place]);
    const char32_t second = static_cast<unsigned char>(text[place + 1]);
    return little ? (second << 8U) | first : (first << 8U) | second;
  };
  std::string converted;
  for (std::size_t place = 2; place + 1 < text.size(); place += 2) {
    char32_t point = unit_at(place);
    if (point >= 0xD800 && point < 0xDC00 && place + 3 < text.size()) {
      place += 2;
      point = 0x10000 + ((point - 0xD800) << 10U) + (unit_at(place) - 0xDC00);
    }
    append_utf8(converted, point);
  }
  // The XML declaration may name UTF-16.
  const std::size_t end = converted.starts_with("<?xml") ? converted.find("?>") : std::string::npos;
  return end == std::string::npos ? converted : converted.substr(end + 2);
}

}  // namespace

Result<std::string> read_cib_text(const std::string& path) {
  auto text = read_file(path, kMaxFileSize);
  if (text && (text->starts_with("\xFF\xFE") || text->starts_with("\xFE\xFF"))) {
    return from_utf16(*text);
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
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  return !path.empty() && (error ? error == std::errc::no_such_file_or_directory : size == 0);
}

Status overwrite_file(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  file << text;
  return file.flush() ? Status(Done{}) : fail_errno("cannot write " + path);
}

}  // namespace mainstay::cli
