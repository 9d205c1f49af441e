// SPDX-License-Identifier: Apache-2.0
// The names of the primary's unlogged tables, which a switchover empties.
#pragma once

#include <string>

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

class UnloggedTables {
 public:
  /// The search reads all directories of the data, so a slow one is repeated less often.
  void refresh(const Site& site, Session& session);
  /// Short enough for a detail: "shop.public.cache and 3 more". Empty if there is none.
  const std::string& names() const { return names_; }

 private:
  Clock::time_point next_;
  std::string names_;
};

}  // namespace mainstay::postgresql
