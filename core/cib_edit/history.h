// SPDX-License-Identifier: Apache-2.0
// `resource cleanup` and `refresh`: forgetting what happened, so that the cluster looks again.
#pragma once

#include <optional>

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// Which failures are meant; what is empty means all.
struct Failures {
  std::string resource = {};
  std::string node = {};
  std::string operation = {};
  std::optional<Duration> interval = {};

  bool are_of(std::string_view its_operation, Duration its_interval) const;
  /// `key`: "monitor_10000", as fail counts have it behind "#".
  bool are_of(std::string_view key) const;
};

/// "[ID [NODE]] [node=NODE] [operation=NAME [interval=DURATION]]". Errors: bad words.
Result<Failures> parse_failures(const Strings& words);

enum class Forget {
  failures,  ///< fail counts and failures; a resource that does not run again is probed
  all,       ///< the whole history: everything is probed again
};

/// Of a part of a group or clone the whole is looked at again, unless `strict`. Messages: "Cleaned
/// up Web on node1". The history of a resource that may be active on an offline node is kept, and a
/// warning names it.
Result<CibChange> forget_history(const cib::Document& cib, const Failures& which, Forget what,
                                 bool strict = false);

/// Erases the successful results of the recurring monitors of one instance. The cluster then starts
/// those monitors again, and their first run is immediate. Empty if there is no such result.
cib::Change forget_monitors(const cib::Document& cib, const std::string& node,
                            const std::string& resource);

}  // namespace mainstay::cib_edit
