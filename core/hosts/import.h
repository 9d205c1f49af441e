// SPDX-License-Identifier: Apache-2.0
// `mainstay import --take-over`: mainstay in the place of Pacemaker, while the resources run on.
#pragma once

#include <optional>

#include "core/cib/document.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

/// The steps that precede the first change.
Procedure take_over_checks(const Strings& hosts);

/// Stops Pacemaker in maintenance mode.
Procedure stop_pacemaker(const Strings& hosts);

/// The newest of `known` and the configurations that Pacemaker has stored on the hosts. An
/// administrator can change the configuration until Pacemaker has stopped on the last host.
/// Prints each host whose configuration cannot be read, and then returns none unless forced.
std::optional<cib::Document> last_pacemaker_cib(const Strings& hosts, cib::Document known,
                                                bool force);

/// `cib` must set maintenance mode.
Procedure start_mainstay(const Strings& hosts, const HostFile& cib);

/// The last step of start_mainstay().
HostStep start_daemons(const Strings& hosts);

/// Whether a take-over has reached that step on any host, so that the other steps must not be
/// repeated.
bool has_started_daemons(const Strings& hosts);

}  // namespace mainstay::cli
