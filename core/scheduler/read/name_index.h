// SPDX-License-Identifier: Apache-2.0
// A map from names to indices. Each history needs a lookup, and the linked nodes of a
// std::unordered_map would cost several cache misses for each. Private to core/scheduler.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay::scheduler {

class NameIndex {
 public:
  /// Returns -1 for an unknown name.
  int find(std::string_view name) const;
  /// Adds an unknown name with the index -1. The reference is valid until the next addition.
  int& operator[](std::string_view name);

 private:
  struct Entry {
    std::string name;
    std::uint32_t hash;
    int index;
  };

  /// The slot of the name, or else the free slot for it.
  std::size_t slot_of(std::string_view name, std::uint32_t hash) const;
  void grow();

  std::vector<Entry> entries_;
  std::vector<int> slots_{-1};  ///< positions in `entries_`, or -1; the size is a power of two
};

}  // namespace mainstay::scheduler
