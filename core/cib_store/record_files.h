// SPDX-License-Identifier: Apache-2.0
// The records of resources on disk, beside the configuration.
//
// Two files have the same content, and are overwritten in place one after the other. A full disk
// therefore does not prevent a write, and one torn or damaged file loses nothing.
#pragma once

#include <string>
#include <string_view>

#include "core/base/files.h"
#include "core/base/result.h"

namespace mainstay::cib_store {

/// The `kind` of write_for_daemon().
inline constexpr const char* kRecordsKind = "records";

/// After success, `bytes` are durable. Blocks: not for the reactor.
Status write_records(Files& files, const std::string& directory, std::string_view bytes);

/// Empty if none were ever written. Errors: neither file is readable and intact.
Result<std::string> read_records(Files& files, const std::string& directory);

}  // namespace mainstay::cib_store
