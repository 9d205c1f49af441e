// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/archive.h"

#include <filesystem>

#include "core/base/files.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/cib/document.h"
#include "core/client/cib_file.h"
#include "core/client/temporary_directory.h"

namespace mainstay::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* kArchive = "archive";  ///< beside the directory of its files
constexpr const char* kContent = "content";

Status run_tar(const std::vector<std::string>& arguments) {
  const auto ended = run_captured(arguments);
  if (!ended) {
    return ended.error();
  }
  // The first line is the reason, the last one that there was one.
  const std::string& output = ended->errors;
  return ended->exit_status == 0 ? Status(Done{})
                                 : fail(Errc::invalid_input, output.substr(0, output.find('\n')));
}

Result<fs::path> make_content(const TemporaryDirectory& place) {
  const fs::path content = fs::path(place.path()) / kContent;
  std::error_code failure;
  if (place.path().empty() || !fs::create_directory(content, failure)) {
    return fail(Errc::unavailable,
                "cannot create a temporary directory. Check that TMPDIR, or /tmp if it is not set, "
                "is writable");
  }
  return content;
}

}  // namespace

Result<std::string> pack(const Files& files) {
  const TemporaryDirectory place;
  const auto content = make_content(place);
  if (!content) {
    return content.error();
  }
  for (const auto& [name, text] : files) {
    std::error_code failure;
    fs::create_directories((*content / name).parent_path(), failure);
    if (const Status written = system_files().create(*content / name, text, 0600); !written) {
      return written.error();
    }
  }
  const std::string archive = fs::path(place.path()) / kArchive;
  std::vector<std::string> tar{"tar",   "--owner=root", "--group=root",   "-cjf",
                               archive, "-C",           content->string()};
  for (const auto& entry : fs::directory_iterator(*content)) {
    tar.push_back(entry.path().filename());  // without "./" before it, which pcs would not know
  }
  const Status packed = run_tar(tar);
  return packed ? read_file(archive, kMaxArchive) : packed.error();
}

Result<Files> unpack(const std::string& archive) {
  const TemporaryDirectory place;
  const auto content = make_content(place);
  if (!content) {
    return content.error();
  }
  const std::string path = fs::path(place.path()) / kArchive;
  if (const Status written = system_files().create(path, archive, 0600); !written) {
    return written.error();
  }
  if (const Status unpacked =
          run_tar({"tar", "--no-same-owner", "--no-same-permissions", "-xf", path, "-C", *content});
      !unpacked) {
    return unpacked.error();
  }
  Files files;
  for (const auto& entry : fs::recursive_directory_iterator(*content)) {
    if (entry.is_symlink() || !entry.is_regular_file()) {
      continue;
    }
    auto text = read_file(entry.path(), kMaxFileSize);
    if (!text) {
      return text.error();
    }
    files[fs::relative(entry.path(), *content)] = std::move(*text);
  }
  return files;
}

}  // namespace mainstay::cli
