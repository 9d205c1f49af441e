// SPDX-License-Identifier: Apache-2.0
// The hazards of a configuration that only a node can see. cib_edit/hazards.h has the others.
#pragma once

#include "core/base/words.h"
#include "core/cib/document.h"
#include "core/cib_edit/hazards.h"

namespace mainstay::cli {

/// A sentence with a remedy for each virtual IP address that belongs to a node, and for each alert
/// agent that cannot run on this node. Values that `known` also has are skipped. It reads
/// corosync.conf and resolves the names of the nodes; whatever it cannot read causes no sentence.
Strings node_hazards(const cib::Document& cib, const cib::Document& known = {});

/// The hazards of both kinds that a change would introduce. Call it before the change, while no new
/// resource has started. `is_file`: this node may not be one of the cluster's, so it is ignored.
cib_edit::NewHazards new_hazards(const cib::Document& before, const cib::Document& after,
                                 bool is_file);

/// Errors: there is a danger among them.
Status refuse_dangers(const cib_edit::NewHazards& hazards);

}  // namespace mainstay::cli
