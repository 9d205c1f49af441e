// SPDX-License-Identifier: Apache-2.0
// Archives of a few files, as the system's tar and bzip2 make them. All of these block.
#pragma once

#include <map>
#include <string>

#include "core/base/result.h"

namespace mainstay::cli {

/// By their names in the archive: "cib.xml", "node1/journal.txt".
using Files = std::map<std::string, std::string>;

inline constexpr std::size_t kMaxArchive = 64UL << 20U;  ///< bytes, compressed

/// A .tar.bz2.
Result<std::string> pack(const Files& files);

/// Accepts any compression that tar supports. Returns only regular files. Errors: those of tar.
Result<Files> unpack(const std::string& archive);

}  // namespace mainstay::cli
