// SPDX-License-Identifier: Apache-2.0
#include "core/cib_store/record_files.h"

#include <array>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/cib/digest.h"
#include "core/cib_store/files.h"

namespace mainstay::cib_store {
namespace {

constexpr std::array kRecordFiles{"/records", "/records.copy"};
/// A file has this prefix, the size and the digest in its first line, the bytes, and padding.
constexpr std::string_view kRecordsFormat = "mainstay-records 1 ";
constexpr std::size_t kAllocation = 64UL << 10U;
constexpr std::size_t kMaxRecordFile = 16UL << 20U;

std::string with_header(std::string_view bytes) {
  return formatted("{}{} {}\n", kRecordsFormat, bytes.size(), cib::md5_hex(bytes)).append(bytes);
}

Result<std::string> read_record_file(Files& files, const std::string& path) {
  const Result<std::string> text = files.read(path, kMaxRecordFile);
  if (!text) {
    return text.error();
  }
  if (const std::size_t end = text->find('\n');
      end != std::string::npos && text->starts_with(kRecordsFormat)) {
    const auto size = leading_number<std::size_t>(text->substr(kRecordsFormat.size()));
    if (std::string bytes = text->substr(end + 1, size.value_or(0));
        text->starts_with(with_header(bytes))) {
      return bytes;
    }
  }
  return fail(Errc::corrupt, path + " is damaged. Check the disk");
}

}  // namespace

Status write_records(Files& files, const std::string& directory, std::string_view bytes) {
  std::string text = with_header(bytes);
  text.resize((text.size() / kAllocation + 1) * kAllocation, '\n');
  // While one file is overwritten, the other must be intact and durable, with its name. An earlier
  // writer may have been interrupted at any step.
  std::array paths{directory + kRecordFiles.front(), directory + kRecordFiles.back()};
  bool has_intact = read_record_file(files, paths.back()).has_value();
  if (!has_intact && read_record_file(files, paths.front())) {
    std::swap(paths.front(), paths.back());
    has_intact = true;
  }
  Status written = has_intact ? files.sync(paths.back()) : Done{};
  for (const std::string& path : paths) {
    written = written ? files.sync_directory(directory) : written;
    written = written ? files.overwrite(path, text) : written;
    written = written ? files.sync(path) : written;
  }
  return written;
}

Result<std::string> read_records(Files& files, const std::string& directory) {
  const std::string first = directory + kRecordFiles.front();
  const std::string second = directory + kRecordFiles.back();
  if (is_absent(files, first) && is_absent(files, second)) {
    return std::string();
  }
  Result<std::string> bytes = read_record_file(files, first);
  return bytes ? std::move(bytes) : read_record_file(files, second);
}

}  // namespace mainstay::cib_store
