// SPDX-License-Identifier: Apache-2.0
#include "core/cib_store/cib_store.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/types.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/cib/accepted.h"
#include "core/cib/digest.h"
#include "core/cib/query.h"
#include "core/cib_store/files.h"

namespace mainstay::cib_store {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kDigestEnd = " -->\n";
constexpr const char* kOldPrefix = "cib-";
constexpr const char* kAsidePrefix = "cib-aside-";

/// The text without its digest line, if that matches.
Result<std::string_view> checked(std::string_view stored) {
  const std::size_t at = stored.rfind(kDigestStart);
  if (at == std::string_view::npos ||
      stored.size() < at + kDigestStart.size() + kDigestEnd.size() ||
      stored.substr(stored.size() - kDigestEnd.size()) != kDigestEnd) {
    return fail(
        Errc::corrupt,
        "the file is truncated or was not written by mainstay (it does not end with a digest)");
  }
  const std::string_view text = stored.substr(0, at);
  const std::size_t from = at + kDigestStart.size();
  if (stored.substr(from, stored.size() - kDigestEnd.size() - from) != cib::md5_hex(text)) {
    return fail(Errc::corrupt, "the file's digest does not match its content");
  }
  return text;
}

/// Files "<prefix>N.xml" of the directory, newest first.
std::vector<Generation> generations(const std::string& directory, std::string_view prefix) {
  std::vector<Generation> found;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(directory, error)) {
    const std::string name = entry.path().filename().string();
    if (name.compare(0, prefix.size(), prefix) != 0) {
      continue;
    }
    std::uint64_t number = 0;
    const char* const begin = name.data() + prefix.size();
    const auto [end, failed] = std::from_chars(begin, name.data() + name.size(), number);
    if (failed == std::errc() && std::string_view(end) == ".xml") {
      found.push_back({number, entry.path().string()});
    }
  }
  std::sort(found.begin(), found.end(),
            [](const Generation& a, const Generation& b) { return a.number > b.number; });
  return found;
}

std::string next_path(const std::string& directory, std::string_view prefix,
                      const std::vector<Generation>& existing) {
  const std::uint64_t next = existing.empty() ? 1 : existing.front().number + 1;
  return directory + "/" + std::string(prefix) + std::to_string(next) + ".xml";
}

void prune(const std::vector<Generation>& existing, std::size_t keep) {
  for (std::size_t i = keep; i < existing.size(); ++i) {
    ::unlink(existing[i].path.c_str());
  }
}

}  // namespace

bool has_valid_digest(std::string_view stored) {
  return static_cast<bool>(checked(stored));
}

std::string next_generation_path(const std::string& directory) {
  return next_path(directory, kOldPrefix, generations(directory, kOldPrefix));
}

void write_copy(const std::string& directory, std::string_view stored) {
  const std::string path = directory + "/" + kCopy;
  const std::string temporary = path + ".new";
  if (!write_new_file(temporary, stored, kMode) || ::rename(temporary.c_str(), path.c_str()) != 0) {
    ::unlink(path.c_str());
  }
  const UniqueFd signature(::open((directory + "/" + kSignature).c_str(),
                                  O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, kMode));
}

std::vector<Generation> past_generations(const std::string& directory) {
  return generations(directory, kOldPrefix);
}

Result<Loaded> load_generation(const std::string& path) {
  const auto stored = read_file(path, cib::Document::kMaxBytes);
  if (!stored) {
    return stored.error();
  }
  const auto text = checked(*stored);
  if (!text) {
    return text.error();
  }
  auto document = cib::Document::parse(std::string(*text), path);
  if (!document) {
    return document.error();
  }
  return Loaded{std::move(*document), cib::accepted_in(*text), {}};
}

std::string with_digest(std::string_view text) {
  std::string out(text);
  if (!out.empty() && out.back() != '\n') {
    out += '\n';
  }
  const std::string digest = cib::md5_hex(out);
  return out.append(kDigestStart).append(digest).append(kDigestEnd);
}

Result<UniqueFd> lock_directory(const std::string& directory) {
  UniqueFd fd(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!fd) {
    return fail_errno("cannot open " + directory);
  }
  if (::flock(fd.get(), LOCK_EX | LOCK_NB) == 0) {
    return fd;
  }
  if (errno == EWOULDBLOCK) {
    log(LogLevel::notice, "store_waiting",
        "waiting for an earlier configuration change to be written to disk",
        {{"directory", directory}});
  }
  while (::flock(fd.get(), LOCK_EX) != 0) {
    if (errno != EINTR) {
      return fail_errno("cannot lock " + directory);
    }
  }
  return fd;
}

Status write_generation(const std::string& directory, std::string_view text, int keep) {
  const std::string newest = directory + "/" + kNewest;
  const std::string temporary = directory + "/cib.xml.new";
  const std::string stored = with_digest(text);
  if (auto written = write_new_file(temporary, stored, kMode); !written) {
    return written;
  }
  if (::link(newest.c_str(), next_generation_path(directory).c_str()) != 0 && errno != ENOENT) {
    return fail_errno("cannot keep the previous version of " + newest);
  }
  if (::rename(temporary.c_str(), newest.c_str()) != 0) {
    return fail_errno("cannot rename " + temporary);
  }
  write_copy(directory, stored);
  if (auto synced = sync_directory(directory); !synced) {
    return synced;
  }
  prune(generations(directory, kOldPrefix), static_cast<std::size_t>(std::max(keep, 1)));
  return Done{};
}

Result<Loaded> load_newest(const std::string& directory) {
  std::vector<std::string> candidates;
  const std::string newest = directory + "/" + kNewest;
  std::error_code error;
  if (fs::exists(newest, error)) {
    candidates.push_back(newest);
  }
  for (const Generation& old : generations(directory, kOldPrefix)) {
    candidates.push_back(old.path);
  }
  Loaded loaded;
  if (candidates.empty()) {
    // A directory that cannot be read is not one without a configuration.
    const fs::directory_iterator readable(directory, error);
    if (error && error != std::errc::no_such_file_or_directory) {
      return Error{error, "cannot read " + directory + ": " + error.message()};
    }
    return loaded;
  }
  std::string complaints;
  for (const std::string& path : candidates) {
    auto found = load_generation(path);
    if (found) {
      if (!complaints.empty()) {
        loaded.notices.push_back(
            formatted("The configuration on disk is damaged. Using {} (version {}) instead. "
                      "Damaged files: {}",
                      path, found->document.version().text(), complaints));
      } else if (path != newest) {
        loaded.notices.push_back(formatted("{} is missing. Using {} (version {}) instead", newest,
                                           path, found->document.version().text()));
      }
      found->notices = std::move(loaded.notices);
      return found;
    }
    complaints += (complaints.empty() ? "" : "; ") + path + ": " + found.error().context;
  }
  return fail(Errc::corrupt, "cannot load the configuration: no valid CIB file in " + directory +
                                 " (" + complaints +
                                 "). Restore a file from another node or from a backup, or move "
                                 "the files away to start with an empty configuration");
}

bool belongs_to_cluster(const Loaded& loaded) {
  const bool accepted_here = loaded.accepted.version.epoch == loaded.document.version().epoch;
  return loaded.accepted.ring > 0 ||
         (!accepted_here && cib::count_cluster_nodes(loaded.document) > 1);
}

Result<std::string> copy_damaged(const std::string& directory) {
  const fs::path target = fs::path(directory) / "damaged";
  std::error_code error;
  fs::create_directory(target, directory, error);
  for (fs::directory_iterator file(directory, error), end; !error && file != end;
       file.increment(error)) {
    if (file->path().extension() == ".xml") {
      fs::copy_file(file->path(), target / file->path().filename(),
                    fs::copy_options::overwrite_existing, error);
      if (error) {
        break;
      }
    }
  }
  if (error) {
    return Error{error, "cannot copy to " + target.string() + ": " + error.message()};
  }
  return target.string();
}

Result<std::string> keep_aside(const std::string& directory, std::string_view text) {
  const std::string path = next_path(directory, kAsidePrefix, generations(directory, kAsidePrefix));
  if (auto written = write_new_file(path, with_digest(text), kMode); !written) {
    return written.error();
  }
  if (auto synced = sync_directory(directory); !synced) {
    return synced.error();
  }
  prune(generations(directory, kAsidePrefix), kAsideKept);
  return path;
}

}  // namespace mainstay::cib_store
