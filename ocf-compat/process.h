// SPDX-License-Identifier: Apache-2.0
// The limits within which scripts run.
#pragma once

#include "core/base/process.h"

namespace mainstay::ocf {

/// What of one run's stderr reaches the log.
inline constexpr int kMaxLoggedLines = 50;

/// A script gets a process group of its own, which its timeout ends. What it leaves running after
/// a normal exit stays: that is how agents start services.
inline ProcessRequest script_request() {
  return {.arguments = {},
          .own_group = true,
          .max_output = 65'536,
          .timeout = Duration{20'000},
          .grace = Duration{1'000},
          .abandon_after = Duration{200}};
}

}  // namespace mainstay::ocf
