// SPDX-License-Identifier: Apache-2.0
// The files of the store. Internal to this directory.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <string_view>

#include "core/base/files.h"
#include "core/cib_store/cib_store.h"

namespace mainstay::cib_store {

// The digest is the file's last line and a comment: one file is one rename, and any XML reader
// takes it.
inline constexpr std::string_view kDigestStart = "<!-- digest: ";
inline constexpr mode_t kMode = 0600;  // there are passwords in it
inline constexpr const char* kNewest = "cib.xml";
/// The same content, which survives if another program overwrites kNewest. pcs removes `cib-*` when
/// it destroys a cluster.
inline constexpr const char* kCopy = "cib-last.xml";
/// Empty. Administrators of Pacemaker remove this file to release an edit of kNewest.
inline constexpr const char* kSignature = "cib.xml.sig";
/// Empty. It exists from before kNewest is replaced until that is durable.
inline constexpr const char* kUnsynced = "cib.xml.unsynced";

bool has_valid_digest(std::string_view stored);
/// False if a read error leaves it unknown.
bool is_absent(Files& files, const std::string& path);
Result<std::string> next_generation_path(Files& files, const std::string& directory);
/// None if kCopy is unusable or older than the newest checkpoint, as an earlier release leaves it.
std::optional<Loaded> load_copy(Files& files, const std::string& directory,
                                const std::optional<cib::Version>& checkpoint);

/// Writes kCopy and kSignature, which are durable after the next sync_directory(). If that fails,
/// an outdated copy is removed: kNewest is intact, and each start of the daemon tries again.
void write_copy(Files& files, const std::string& directory, std::string_view stored);

}  // namespace mainstay::cib_store
