// SPDX-License-Identifier: Apache-2.0
// Declares whose data is the database: at the first start, and by the commands adopt and reinit.
#pragma once

#include "plugins/postgresql/condition.h"

namespace mainstay::postgresql {

/// The part of the report that the first start requires.
Report report_data(const Site& site);

/// For a cluster without a record. Writes the first one if this node has the database.
void begin_database(Site& site, Condition& condition);

/// These two return what they have done. They throw if they refuse.
std::string adopt(Site& site);
std::string reinit(Site& site, bool discards_data);

}  // namespace mainstay::postgresql
