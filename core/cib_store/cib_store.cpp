// SPDX-License-Identifier: Apache-2.0
#include "core/cib_store/cib_store.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/types.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/number.h"
#include "core/base/secrets.h"
#include "core/cib/accepted.h"
#include "core/cib/digest.h"
#include "core/cib/query.h"
#include "core/cib/stored_level.h"
#include "core/cib_store/files.h"
#include "core/cib_store/former_secrets.h"
#include "core/cib_store/record_files.h"

namespace mainstay::cib_store {
namespace {

constexpr std::string_view kDigestEnd = " -->\n";
constexpr const char* kOldPrefix = "cib-";
constexpr const char* kAsidePrefix = "cib-aside-";

bool is_missing(const Error& error) {
  return error.code == std::errc::no_such_file_or_directory;
}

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
Result<std::vector<Generation>> generations(Files& files, const std::string& directory,
                                            std::string_view prefix) {
  std::vector<Generation> found;
  const auto names = files.list(directory);
  if (!names) {
    return is_missing(names.error()) ? Result<std::vector<Generation>>(found) : names.error();
  }
  for (const std::string& name : *names) {
    if (name.compare(0, prefix.size(), prefix) != 0) {
      continue;
    }
    std::string_view rest = std::string_view(name).substr(prefix.size());
    if (const auto number = take_number<std::uint64_t>(rest); number && rest == ".xml") {
      found.push_back({*number, formatted("{}/{}", directory, name)});
    }
  }
  std::sort(found.begin(), found.end(),
            [](const Generation& a, const Generation& b) { return a.number > b.number; });
  return found;
}

Result<std::string> next_path(Files& files, const std::string& directory, std::string_view prefix) {
  const auto existing = generations(files, directory, prefix);
  if (!existing) {
    return existing.error();
  }
  const std::uint64_t next = existing->empty() ? 1 : existing->front().number + 1;
  return formatted("{}/{}{}.xml", directory, prefix, next);
}

void prune(Files& files, const std::string& directory, std::string_view prefix, std::size_t keep) {
  const std::vector<Generation> existing = generations(files, directory, prefix).value_or({});
  for (std::size_t i = keep; i < existing.size(); ++i) {
    files.remove(existing[i].path);
  }
}

Status hide_new_secrets(Files& files, const std::string& directory, std::string_view text) {
  std::vector<Generation> past = generations(files, directory, kOldPrefix).value_or({});
  if (past.empty() ||
      !has_new_secret(text, files.read(past.front().path, cib::Document::kMaxBytes).value_or(""))) {
    return Done{};
  }
  past.append_range(generations(files, directory, kAsidePrefix).value_or({}));
  Status hidden = Done{};
  for (auto each = past.begin(); hidden && each != past.end(); ++each) {
    hidden = hide_former_secrets(files, each->path, text);
  }
  return hidden;
}

Status sync_and_unmark(Files& files, const std::string& directory) {
  Status synced = files.sync_directory(directory);
  if (synced) {
    files.remove(directory + "/" + kUnsynced);
  }
  return synced;
}

}  // namespace

bool has_valid_digest(std::string_view stored) {
  return static_cast<bool>(checked(stored));
}

bool is_absent(Files& files, const std::string& path) {
  const Result<std::string> content = files.read(path, 0);
  return !content && is_missing(content.error());
}

Result<std::string> next_generation_path(Files& files, const std::string& directory) {
  return next_path(files, directory, kOldPrefix);
}

void write_copy(Files& files, const std::string& directory, std::string_view stored) {
  const std::string path = directory + "/" + kCopy;
  const std::string temporary = path + ".new";
  if (!files.create(temporary, stored, kMode) || !files.rename(temporary, path)) {
    files.remove(path);
  }
  static_cast<void>(files.overwrite(directory + "/" + kSignature, ""));
}

Result<std::vector<Generation>> past_generations(Files& files, const std::string& directory) {
  return generations(files, directory, kOldPrefix);
}

Result<Loaded> load_generation(Files& files, const std::string& path) {
  const auto stored = files.read(path, cib::Document::kMaxBytes);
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
  return Loaded{std::move(*document),
                cib::accepted_in(*text),
                {},
                cib::lineage_in(*text),
                cib::level_in(*text)};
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

Status complete_write(Files& files, const std::string& directory) {
  return is_absent(files, directory + "/" + kUnsynced) ? Done{} : sync_and_unmark(files, directory);
}

Status write_generation(Files& files, const std::string& directory, std::string_view text,
                        int keep) {
  const std::string newest = directory + "/" + kNewest;
  const std::string temporary = directory + "/cib.xml.new";
  const std::string stored = with_digest(text);
  if (auto written = files.create(temporary, stored, kMode); !written) {
    return written;
  }
  if (Status marked = files.overwrite(directory + "/" + kUnsynced, ""); !marked) {
    return marked;
  }
  const Result<std::string> previous = next_generation_path(files, directory);
  if (const Status kept = previous ? files.link(newest, *previous) : previous.error();
      !kept && !is_missing(kept.error())) {
    return fail_errno("cannot keep the previous version of " + newest, kept.error().code.value());
  }
  if (Status renamed = files.rename(temporary, newest); !renamed) {
    return renamed;
  }
  write_copy(files, directory, stored);
  if (auto synced = sync_and_unmark(files, directory); !synced) {
    return synced;
  }
  prune(files, directory, kOldPrefix, static_cast<std::size_t>(std::max(keep, 1)));
  return text.contains(kSecretMark) ? hide_new_secrets(files, directory, text) : Done{};
}

std::optional<Loaded> load_copy(Files& files, const std::string& directory,
                                const std::optional<cib::Version>& checkpoint) {
  Result<Loaded> copy = load_generation(files, directory + "/" + kCopy);
  if (!copy || checkpoint > copy->document.version()) {
    return std::nullopt;
  }
  return std::move(*copy);
}

Result<Loaded> load_newest(Files& files, const std::string& directory) {
  std::string path = directory + "/" + kNewest;
  Result<Loaded> found = load_generation(files, path);
  if (found) {
    return found;
  }
  const bool has_newest = !is_missing(found.error());
  const auto past = past_generations(files, directory);
  if (!past) {
    return past.error();
  }
  if (!has_newest && past->empty()) {
    return Loaded();
  }
  std::string errors = has_newest ? path + ": " + found.error().context : "";
  for (auto old = past->begin(); old != past->end() && !found; ++old) {
    path = old->path;
    found = load_generation(files, path);
    if (!found) {
      errors += (errors.empty() ? "" : "; ") + path + ": " + found.error().context;
    }
  }
  const auto checkpoint = found ? std::optional(found->document.version()) : std::nullopt;
  if (auto copy = has_newest ? load_copy(files, directory, checkpoint) : std::nullopt) {
    path = directory + "/" + kCopy;
    found = std::move(*copy);
  }
  if (found) {
    const std::string version = found->document.version().text();
    found->notices.push_back(
        errors.empty()
            ? formatted("{} is missing. Using {} (version {}) instead", directory + "/" + kNewest,
                        path, version)
            : formatted("The configuration on disk is damaged. Using {} (version {}) instead. "
                        "Damaged files: {}",
                        path, version, errors));
    return found;
  }
  return fail(Errc::corrupt, "cannot load the configuration: no valid CIB file in " + directory +
                                 " (" + errors +
                                 "). Restore a file from another node or from a backup, or move "
                                 "the files away to start with an empty configuration");
}

bool belongs_to_cluster(const Loaded& loaded) {
  const bool accepted_here = loaded.accepted.version.epoch == loaded.document.version().epoch;
  return loaded.accepted.ring > 0 ||
         (!accepted_here && cib::count_cluster_nodes(loaded.document) > 1);
}

Result<std::string> copy_damaged(Files& files, const std::string& directory) {
  const std::string target = directory + "/damaged";
  const auto names = files.list(directory);
  Status copied = names ? files.make_directory(target, 0750) : names.error();
  for (const std::string& name : names.value_or({})) {
    if (copied && name.ends_with(".xml")) {
      const auto text = files.read(formatted("{}/{}", directory, name), cib::Document::kMaxBytes);
      copied = text ? files.create(formatted("{}/{}", target, name), *text, kMode) : text.error();
    }
  }
  copied = copied ? files.sync_directory(target) : copied;
  return copied ? Result<std::string>(target) : copied.error();
}

Result<std::string> keep_aside(Files& files, const std::string& directory, std::string_view text) {
  Result<std::string> path = next_path(files, directory, kAsidePrefix);
  if (const Status written = path ? files.replace(*path, with_digest(text), kMode) : path.error();
      !written) {
    return written.error();
  }
  prune(files, directory, kAsidePrefix, kAsideKept);
  return path;
}

Result<std::string> write_for_daemon(Files& files, const std::string& directory,
                                     const std::string& kind, std::string_view text) {
  if (kind == "aside") {
    return keep_aside(files, directory, text);
  }
  const int keep = leading_number<int>(kind).value_or(0);
  const Status written = kind == kRecordsKind ? write_records(files, directory, text)
                                              : write_generation(files, directory, text, keep);
  return written ? Result<std::string>("") : written.error();
}

}  // namespace mainstay::cib_store
