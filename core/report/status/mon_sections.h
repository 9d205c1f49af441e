// SPDX-License-Identifier: Apache-2.0
// The parts of crm_mon's answer, and how its options --include and --exclude name them.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace mainstay::report {

enum class Section : unsigned {
  stack = 1U << 0U,
  dc = 1U << 1U,
  times = 1U << 2U,
  counts = 1U << 3U,
  options = 1U << 4U,
  maintenance = 1U << 5U,
  nodes = 1U << 6U,
  resources = 1U << 7U,
  attributes = 1U << 8U,
  fail_counts = 1U << 9U,
  operations = 1U << 10U,
  failures = 1U << 11U,
  fencing_failed = 1U << 12U,
  fencing_pending = 1U << 13U,
  fencing_succeeded = 1U << 14U,
  tickets = 1U << 15U,
  bans = 1U << 16U,
};

class Sections {
 public:
  /// The default sections. For XML, these are all.
  static Sections usual(bool as_xml);

  bool has(Section section) const { return (bits_ & static_cast<unsigned>(section)) != 0; }
  bool any_of_summary() const;
  void add(Section section) { bits_ |= static_cast<unsigned>(section); }
  void remove(Section section) { bits_ &= ~static_cast<unsigned>(section); }

  /// "none,resources", from left to right; "bans:cli-" sets the prefix of the bans' IDs. An error
  /// lists the valid names.
  Status include(std::string_view names, bool as_xml);
  Status exclude(std::string_view names);

  const std::string& ban_prefix() const { return ban_prefix_; }

 private:
  unsigned bits_ = 0;
  std::string ban_prefix_;
};

}  // namespace mainstay::report
