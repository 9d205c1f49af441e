// SPDX-License-Identifier: Apache-2.0
// A CIB that lies in a file, compressed by bzip2 or not: Pacemaker keeps what its scheduler was
// given as pe-input-*.bz2.
#pragma once

#include <functional>
#include <string>

#include "core/cib/document.h"

namespace mainstay::cli {

/// Bytes. 10,000 resources on 32 nodes with their history are 137 MB.
inline constexpr std::size_t kMaxFileSize = cib::Document::kMaxBytes;

/// Reads what is in it; "-" is the standard input. Errors name the file; Errc::invalid_input: it is
/// damaged, Errc::limit_exceeded: larger than kMaxFileSize. Blocks.
Result<std::string> read_cib_text(const std::string& path);
/// The same, parsed. Errc::invalid_input: it was read and holds no CIB.
Result<cib::Document> read_cib_file(const std::string& path);

/// Into the file as it is, for who holds it open: a failed write leaves a part.
Status overwrite_file(const std::string& path, const std::string& text);

/// Differs after each change of the file. Empty for a blank file.
std::string stamp_of_file(const std::string& path);
/// Calls `write` while no other command writes the file. Errors: conflict if the file no longer has
/// that stamp.
Status write_unless_changed(const std::string& path, const std::string& stamp,
                            const std::function<Status()>& write);

/// Whether the file does not exist, or is a regular file without content.
bool is_blank_file(const std::string& path);

}  // namespace mainstay::cli
