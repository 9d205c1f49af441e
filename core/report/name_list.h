// SPDX-License-Identifier: Apache-2.0
// Lists and counts in running text.
#pragma once

#include <cstddef>
#include <string>

#include "core/base/words.h"

namespace mainstay::report {

/// "VIP", "VIP and Web", or with more than `limit` names "VIP, Web, DB and 4 more".
std::string listed_names(const Strings& names, std::size_t limit = 8);

/// "1 node", "2 nodes".
std::string counted(std::size_t count, const std::string& noun);

}  // namespace mainstay::report
