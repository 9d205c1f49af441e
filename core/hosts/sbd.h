// SPDX-License-Identifier: Apache-2.0
// sbd, by which hosts that see one disk switch each other off: its settings on each host. It reads
// them when it starts, with corosync.
#pragma once

#include "core/base/result.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

/// "device=PATH[@HOST]… [watchdog=PATH[@HOST]]… [SBD_NAME=VALUE]…". Errors: a host without a disk,
/// one that is not of the cluster, settings that sbd does not have or cannot read.
Result<Procedure> enable_sbd(const Strings& hosts, const Strings& args);
/// For a new host: the `settings` of one that is there, with its disks unless the words name
/// others.
Result<Procedure> join_sbd(const std::string& host, const std::string& settings, Strings args);
Procedure disable_sbd(const Strings& hosts);

/// The arguments of "enable-sbd" in orders.sh, from lines NAME=VALUE that another host may have
/// sent. Errors: Errc::invalid_input unless all are plain settings of sbd.
Result<Strings> sbd_enabling_arguments(const std::string& lines);
/// NAME=VALUE of sbd's configuration file, without quotes.
Options sbd_settings_in(const std::string& text);

}  // namespace mainstay::cli
