// SPDX-License-Identifier: Apache-2.0
#include "core/remote_key/remote_key.h"

#include <unistd.h>

#include <cstdlib>
#include <sstream>
#include <vector>

#include "core/base/format.h"
#include "core/base/hashes.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/text.h"

namespace mainstay::remote_key {
namespace {

constexpr std::string_view kMagic = "mainstay-node-key";
constexpr std::size_t kMaxFile = 1UL << 20U;
constexpr std::size_t kKeySize = 32;

/// Ends at the first pair that is not hexadecimal.
std::string from_hex(std::string_view hex) {
  std::string bytes;
  for (; hex.size() >= 2; hex.remove_prefix(2)) {
    const auto byte = parse_number<std::uint8_t>(hex.substr(0, 2), 16);
    if (!byte) {
      break;
    }
    bytes += static_cast<char>(*byte);
  }
  return bytes;
}

const char* configured_path() {
  const char* path = std::getenv("PCMK_authkey_location");  // NOLINT(concurrency-mt-unsafe)
  return path != nullptr && *path != '\0' ? path : nullptr;
}

}  // namespace

/// RFC 5869 with one block of output. The salt is kMagic, and the info is the node's name.
Key derive(const Key& parent, const std::string& node) {
  return {node, hmac_sha256(hmac_sha256(kMagic, parent.bytes), node + '\x01')};
}

Result<Key> key_of(const Key& available, const std::string& node) {
  if (available.node.empty()) {
    return derive(available, node);
  }
  if (available.node != node) {
    return fail(Errc::permission_denied,
                formatted("this host has the key of node {}, not of node {}. Check the address in "
                          "the connection resource",
                          available.node, node));
  }
  return available;
}

std::string file_text(const Key& key) {
  return formatted("{} 1 {} {}\n", kMagic, key.node, hexadecimal(key.bytes));
}

Result<Key> read(const std::string& path) {
  const Result<std::string> text = read_file(path, kMaxFile);
  if (!text) {
    return text.error();
  }
  if (text->empty()) {
    return fail(Errc::invalid_input,
                formatted("the key file {} is empty. Copy it from a cluster node", path));
  }
  std::istringstream words{std::string(without_byte_order_mark(*text))};
  std::string magic;
  std::string format;
  std::string node;
  std::string hex;
  words >> magic >> format >> node >> hex;
  const bool is_secret = magic != kMagic;
  Key key{is_secret ? "" : node, is_secret ? *text : from_hex(hex)};
  if (!is_secret && (format != "1" || hex.size() != 2 * kKeySize || key.bytes.size() != kKeySize)) {
    return fail(Errc::corrupt,
                formatted("the key file {} is damaged or has a newer format. Remove the node from "
                          "the cluster and add it again",
                          path));
  }
  return key;
}

std::string secret_path() {
  const char* path = configured_path();
  return path != nullptr ? path : kSecretFile;
}

std::string own_path() {
  return configured_path() == nullptr && ::access(RebootState::kRemoteKey, F_OK) == 0
             ? RebootState::kRemoteKey
             : secret_path();
}

}  // namespace mainstay::remote_key
