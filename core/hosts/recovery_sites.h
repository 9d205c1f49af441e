// SPDX-License-Identifier: Apache-2.0
// `dr`: two clusters that know of each other, so that each shows the status of both.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

struct Site {
  std::string role;  ///< "Primary" or "Recovery"
  Strings hosts;
};
/// As a host of `local` has them.
struct Sites {
  Site local;
  Site remote;
};

/// Of the file. Errors: Errc::corrupt.
Result<Sites> parse_sites(std::string_view text);
/// `dr config`.
std::string sites_text(const Sites& sites);

/// Errors: Errc::invalid_input, a host is of both.
Result<Procedure> introduce_sites(const Strings& primary, const Strings& recovery);
Procedure forget_sites(const Strings& hosts);

}  // namespace mainstay::cli
