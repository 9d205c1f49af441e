// SPDX-License-Identifier: Apache-2.0
// The configuration on disk: one file per generation, each with its digest, the newest called
// cib.xml.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/files.h"
#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "core/cib/accepted.h"
#include "core/cib/document.h"
#include "core/cib/lineage.h"

namespace mainstay::cib_store {

/// The right to write in `directory`, as long as a copy of the descriptor is open anywhere: the
/// daemon holds it and its writers inherit it. Waits until a writer that outlived its daemon has
/// ended, so that an old configuration never comes after a newer one. Blocks: not for the reactor.
Result<UniqueFd> lock_directory(const std::string& directory);

/// Writes `text` as the newest generation: temporary file, fsync, the old cib.xml linked as
/// cib-N.xml, rename, fsync of the directory. At most `keep` old generations stay. Whenever it is
/// interrupted, cib.xml is either the old or the new one, whole. Blocks: not for the reactor.
Status write_generation(Files& files, const std::string& directory, std::string_view text,
                        int keep);

/// Makes the newest generation durable if its writer has failed or was killed before it did so.
/// Otherwise this does not wait for the disk.
Status complete_write(Files& files, const std::string& directory);

/// The text in the format of load_newest(), for a configuration that is copied to a node directly.
std::string with_digest(std::string_view text);

struct Loaded {
  cib::Document document;
  cib::Accepted accepted;
  std::vector<std::string>
      notices;  ///< for the administrator: damaged files, or the use of an older one
  cib::Lineage lineage = {};
  int level = 0;  ///< see cib::level_in()
};

/// Whether the configuration was last used by a cluster of several nodes. A standalone node notes
/// each of its configurations as accepted in ring 0; 0.1.0 wrote no such note.
bool belongs_to_cluster(const Loaded& loaded);

/// The newest generation whose digest and structure are good. No file at all: a new, empty CIB.
/// If cib.xml is damaged or unreadable, its copy takes its place.
/// Files, but none good: an error that names each with what is wrong with it.
Result<Loaded> load_newest(Files& files, const std::string& directory);

/// Copies the files of a store that load_newest() refused into its subdirectory "damaged", where
/// new generations do not replace them. Returns that path. Blocks: not for the reactor.
Result<std::string> copy_damaged(Files& files, const std::string& directory);

struct Generation {
  std::uint64_t number = 0;
  std::string path;
};
/// Those before the newest, the youngest first. Errors: the directory exists but cannot be read.
Result<std::vector<Generation>> past_generations(Files& files, const std::string& directory);
/// Errors: it cannot be read; Errc::corrupt.
Result<Loaded> load_generation(Files& files, const std::string& path);

/// Writes `text` to a file of its own (cib-aside-N.xml) that no other function here touches; at
/// most kAsideKept of them stay. Gives the file's path.
inline constexpr int kAsideKept = 10;
Result<std::string> keep_aside(Files& files, const std::string& directory, std::string_view text);

/// The job of mainstay-cib-writer. `kind` is "aside" for keep_aside(), whose path is the result,
/// kRecordsKind for write_records(), or the `keep` of write_generation().
Result<std::string> write_for_daemon(Files& files, const std::string& directory,
                                     const std::string& kind, std::string_view text);

}  // namespace mainstay::cib_store
