// SPDX-License-Identifier: Apache-2.0
// `resource config` as pcs 0.11 prints it, the values of defaults, and `resource latency`.
#pragma once

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib_edit/history.h"
#include "core/cib_edit/snapshot.h"
#include "core/cib_edit/words.h"
#include "core/model/monitor_times.h"

namespace mainstay::report {

/// The named resources, or all. Errors: a name that does not exist.
Result<std::string> resource_config_text(const cib::Document& cib, const Strings& ids);

/// Of what stands alone, without fencing devices.
Strings top_level_ids(const cib::Document& cib);

/// Each line behind `margin`.
std::string indented(const std::string& text, const std::string& margin);

/// "grp: A B".
std::string group_list_text(const cib::Document& cib);

/// How often what has failed where; `full`: by operation.
Result<std::string> failcount_text(const cib::Document& cib, LocalTime now,
                                   const cib_edit::Failures& which, bool full = false);

/// `tag` is "rsc_defaults" or "op_defaults". `full`: with ids; `expired`: also what no time brings
/// back.
std::string defaults_text(const cib_edit::Snapshot& at, const std::string& tag, bool full = false,
                          bool expired = false);

/// How long monitors take, a line for each; of the named resources, or of all.
std::string latency_text(const std::vector<model::MonitorTimes>& times, const Strings& resources);

}  // namespace mainstay::report
