// SPDX-License-Identifier: Apache-2.0
// The keys of remote nodes. The cluster has one secret. Each node's key is derived from it, so a
// remote node or container cannot act as another one.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/saved_state.h"

namespace mainstay::remote_key {

/// The cluster's secret, in any length and format. Pacemaker uses the same file.
inline constexpr const char* kSecretFile = "/etc/pacemaker/authkey";

struct Key {
  std::string node;  ///< empty: `bytes` is the cluster's secret
  std::string bytes;
};

/// HKDF-SHA-256. A remote or guest node has derive(secret, name). A bundle replica has
/// derive(key of its container's host, name), which a host without the secret can compute.
Key derive(const Key& parent, const std::string& node);

/// The key of `node`, from the secret or from that node's own key. Errors: permission_denied if
/// `available` belongs to another node.
Result<Key> key_of(const Key& available, const std::string& node);

/// The content of a node's key file, format 1: "mainstay-node-key 1 NAME HEX".
std::string file_text(const Key& key);

/// Reads a node's key file; any other content is a secret. Errors name the file and never its
/// content: it is unreadable, empty, over 1 MiB or a damaged key file. Blocks.
Result<Key> read(const std::string& path);

/// The file that has this host's secret: $PCMK_authkey_location, or kSecretFile.
std::string secret_path();
/// The file that mainstay-remoted uses: RebootState::kRemoteKey if it exists and
/// $PCMK_authkey_location is not set, otherwise secret_path().
std::string own_path();

}  // namespace mainstay::remote_key
