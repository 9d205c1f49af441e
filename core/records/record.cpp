// SPDX-License-Identifier: Apache-2.0
#include "core/records/record.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace mainstay::records {
namespace {

Record newest(const std::vector<const Copy*>& copies, const std::string& resource) {
  Record best;
  std::set<std::uint64_t> origins;
  for (const Copy* copy : copies) {
    Record record = copy->record_of(resource);
    if (record.takeovers > best.takeovers) {
      origins.clear();
    }
    if (record.takeovers >= best.takeovers) {
      origins.insert(record.origin);
    }
    if (std::tie(record.takeovers, record.version) > std::tie(best.takeovers, best.version)) {
      best = std::move(record);
    }
  }
  if (origins.size() > 1) {
    best.erase();
  }
  return best;
}

}  // namespace

Record Copy::record_of(const std::string& resource) const {
  const auto found = records.find(resource);
  return found == records.end() ? Record{.version = opened} : found->second;
}

Copy merged(const std::vector<const Copy*>& copies) {
  Copy result;
  for (const Copy* copy : copies) {
    result.opened = std::max(result.opened, copy->opened);
    result.promised = std::max(result.promised, copy->promised);
    for (const auto& [resource, record] : copy->records) {
      if (!result.records.contains(resource)) {
        result.records[resource] = newest(copies, resource);
      }
    }
  }
  return result;
}

}  // namespace mainstay::records
