// SPDX-License-Identifier: Apache-2.0
// The records of resources, and how the copies of several nodes are merged.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace mainstay::records {

inline constexpr std::size_t kMaxValueSize = 4096;
inline constexpr std::size_t kMaxRecords = 256;

/// Each membership has its own term, and counts its changes in the serial.
struct Version {
  std::uint64_t term = 0;
  std::uint64_t serial = 0;
  auto operator<=>(const Version&) const = default;
};

struct Record {
  std::string value = {};  ///< opaque; empty if there is none
  Version version = {};
  std::uint64_t takeovers = 0;
  std::uint64_t origin = 0;  ///< identifies the last takeover; 0 after an erasure
  bool operator==(const Record&) const = default;

  /// Removes a value that cannot be trusted, so that no other copy brings it back.
  void erase() { *this = {.version = version, .takeovers = takeovers + 1}; }
};

/// What a node has on disk. A node with a missing or damaged file has the default.
struct Copy {
  std::map<std::string, Record> records = {};  ///< by resource
  Version opened = {};                         ///< the version of all other resources
  std::uint64_t promised = 0;                  ///< the highest term that the node has received
  bool is_witness = false;                     ///< it has every write that it has ever confirmed
  bool operator==(const Copy&) const = default;

  Record record_of(const std::string& resource) const;
};

/// Takes each record from the copy with the most takeovers, and then with the highest version. A
/// record is erased if two different takeovers have the same number. The result is no witness.
Copy merged(const std::vector<const Copy*>& copies);

}  // namespace mainstay::records
