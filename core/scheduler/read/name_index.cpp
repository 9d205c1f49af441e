// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/read/name_index.h"

#include "core/scheduler/read/lookup.h"

namespace mainstay::scheduler {
namespace {

std::uint32_t name_hash(std::string_view name) {
  return static_cast<std::uint32_t>(std::hash<std::string_view>()(name));
}

}  // namespace

std::size_t NameIndex::slot_of(std::string_view name, std::uint32_t hash) const {
  const std::size_t mask = slots_.size() - 1;
  for (std::size_t slot = hash & mask;; slot = (slot + 1) & mask) {
    const int entry = slots_[slot];
    if (entry < 0 || (entries_[at(entry)].hash == hash && entries_[at(entry)].name == name)) {
      return slot;
    }
  }
}

void NameIndex::grow() {
  slots_.assign(4 * slots_.size(), -1);
  int position = 0;
  for (const Entry& entry : entries_) {
    slots_[slot_of(entry.name, entry.hash)] = position++;
  }
}

int NameIndex::find(std::string_view name) const {
  const int entry = slots_[slot_of(name, name_hash(name))];
  return entry < 0 ? -1 : entries_[at(entry)].index;
}

int& NameIndex::operator[](std::string_view name) {
  if (entries_.size() >= slots_.size() / 2) {
    grow();
  }
  const std::uint32_t hash = name_hash(name);
  int& entry = slots_[slot_of(name, hash)];
  if (entry < 0) {
    entry = static_cast<int>(entries_.size());
    entries_.push_back({std::string(name), hash, -1});
  }
  return entries_[at(entry)].index;
}

}  // namespace mainstay::scheduler
