// SPDX-License-Identifier: Apache-2.0
// `config restore`, and the data that a report shows about a cluster.
#pragma once

#include "core/cib/document.h"
#include "core/cib/redaction.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

/// The files take the place of what the hosts have; a configuration that was there is kept aside.
/// The cluster must be stopped on them.
Procedure restore_cluster(const Strings& hosts, const std::vector<HostFile>& files);

/// The CIB for a report. Adds the values that it has masked to `masked`.
std::string without_secrets(const cib::Document& cib, std::vector<cib::MaskedValue>& masked);

}  // namespace mainstay::cli
