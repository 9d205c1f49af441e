// SPDX-License-Identifier: Apache-2.0
// Parameters whose values are in files of the hosts instead of the configuration.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/secrets.h"
#include "core/cib/document.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

/// The file with this ending has the digest of the value. Pacemaker's tools look for it.
inline constexpr const char* kSecretDigestEnding = ".sign";

/// The file with the value on this host.
std::string secret_path(const std::string& resource, const std::string& parameter);

/// Writes the value on all hosts of the cluster; an empty one wipes it out.
Procedure write_secret(const std::string& resource, const std::string& parameter,
                       const std::string& value);

/// The secret on this host. Errors: not_found; corrupt if its checksum differs; a read error.
Result<std::string> read_secret(const std::string& resource, const std::string& parameter);

/// Replaces the placeholders in a copy of the CIB with this host's secrets, for display. Prints a
/// warning for each secret that it cannot read. Errors: those of Document::apply().
Status reveal_secrets(cib::Document& cib);

/// Resource and parameter of each that this host has.
std::vector<std::pair<std::string, std::string>> known_secrets();

}  // namespace mainstay::cli
