// SPDX-License-Identifier: Apache-2.0
// Gives repaired data its configuration: the node's own if it has one, and otherwise the primary's.
#pragma once

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

/// Saves the configuration and the certificates in the data directory, which a repair overwrites.
/// Of another database, it saves only the files that were edited.
void save_configuration(const Site& site, const Data& data);
void restore_configuration(const Site& site);

/// Copies the configuration that Debian keeps outside the data directory from the primary. A file
/// of this node stays, unless it belongs to an unused cluster and was never edited.
void import_configuration(const Site& site, Session& primary, const Data& data);

}  // namespace mainstay::postgresql
