// SPDX-License-Identifier: Apache-2.0
// In a bundle's container, mainstay's programs are started through a copy of the host's dynamic
// loader (core/executor/host/replica_runtime.h).
#pragma once

namespace mainstay {

/// The file name of that copy.
inline constexpr const char* kBundleLoader = "mainstay-loader";

/// Whether this process was started that way. /proc/self/exe is then the loader, not the program.
bool is_in_bundle();

}  // namespace mainstay
