// SPDX-License-Identifier: Apache-2.0
// What self-healing remembers of a resource on a node after it has cleared the fail count.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace mainstay::healing {

/// Since the Unix epoch, by the clock of the DC. 0 means never.
using Second = std::int64_t;

struct Record {
  int failures = 0;      ///< those of the current series that were cleared
  Second last = 0;       ///< the last of them
  int retries = 0;       ///< since the resource was last stable
  Second tried = 0;      ///< the last retry or deferral
  std::string protects;  ///< set by a deferral
  bool operator==(const Record&) const = default;
};

/// "failures=3 last=1700000000 retries=1 tried=1700000002"
std::string record_text(const Record& record);
/// Clients can set any value. Unknown words are ignored, and numbers are brought into their range.
Record parse_record(std::string_view text);
/// A time from the CIB, limited so that arithmetic cannot overflow.
Second limited(Second time);

}  // namespace mainstay::healing
