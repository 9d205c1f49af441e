// SPDX-License-Identifier: Apache-2.0
// The data of the web UI's pages, as JSON. Only the web UI of the same release reads it, and
// core/api/ui/types.d.ts describes the keys. Secrets are masked.
#pragma once

#include <string>

#include "core/base/json.h"
#include "core/cib_edit/snapshot.h"
#include "core/report/status/status_view.h"

namespace mainstay::report {

/// Health, problems, actions in progress, nodes and resources. `view` was made from `at`.
Json cluster_page(const cib_edit::Snapshot& at, const StatusView& view);

/// One primitive, group, clone or bundle. Errors: Errc::not_found.
Result<Json> resource_page(const cib_edit::Snapshot& at, const StatusView& view,
                           const std::string& id);

/// Constraints, fencing levels, properties and defaults.
Json policy_page(const cib_edit::Snapshot& at);

}  // namespace mainstay::report
