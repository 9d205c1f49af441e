// SPDX-License-Identifier: Apache-2.0
// The first section of `status`: problems, their causes and their remedies.
#pragma once

#include <vector>

#include "core/report/status/status_view.h"

namespace mainstay::report {

struct Advice {
  std::string text;
  Strings command;            ///< the remedy, without "mainstay"; empty if no command suffices
  bool raises_level = true;   ///< false: the exit code of `status --check` stays OK
  std::string resource = {};  ///< the first one that is degraded for this reason
  bool is_degradation = false;

  /// "… After fixing the cause, run: mainstay resource cleanup VIP"
  std::string sentence() const;
};

/// For degraded services with the same forecast::degradation_text().
Advice degradation_advice(const StatusView& view, const Strings& ids);

std::vector<Advice> advice(const StatusView& view);

}  // namespace mainstay::report
