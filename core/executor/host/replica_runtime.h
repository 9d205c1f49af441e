// SPDX-License-Identifier: Apache-2.0
// The files that make a container a bundle replica, whatever its image contains.
//
// - bin/: a starter script for each program, the dynamic loader, and crm/ with the tools' names
// - programs/: mainstay-remoted, mainstay-agent-host and mainstay
// - lib/: their shared libraries
// - key: the replica's key
//
// They are copies, so that a package upgrade does not affect a running container, and SELinux can
// label them for containers. There are no plugins: the image's own agents run.
#pragma once

#include <filesystem>
#include <string>

#include "core/base/result.h"
#include "core/remote_key/remote_key.h"

namespace mainstay::executor::host {

/// Writes the files to `directory`, and keeps those that exist, which a container may be using.
/// Returns the options of `podman run` or `docker run` that mount them. Blocks.
/// Errors: a program or library is missing, or a file cannot be written.
Result<std::string> install_replica_runtime(const std::filesystem::path& directory,
                                            const remote_key::Key& key);

/// After the container has stopped. The next installation replaces files that cannot be removed.
void remove_replica_runtime(const std::filesystem::path& directory);

}  // namespace mainstay::executor::host
