// SPDX-License-Identifier: Apache-2.0
// The hosts of a cluster and the server of its quorum device get certificates for each other.
// Each order of orders.sh prints the argument of the next one, as base64.
#pragma once

#include "core/base/result.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

inline constexpr const char* kQdeviceServerFile = "/etc/corosync/qdevice/net/server.base64";
inline constexpr const char* kQdeviceKeyFile = "/etc/corosync/qdevice/net/key.base64";
inline constexpr const char* kQdeviceDatabase = "/etc/corosync/qdevice/net/nssdb";

/// The files for each node: the server's certificate, and the cluster's with its key.
std::vector<HostFile> device_files(const std::string& server, const std::string& key);

/// The device's daemon, where corosync runs or starts at boot.
Procedure start_device(const Strings& hosts);
Procedure restart_device(const Strings& hosts);
Procedure stop_device(const Strings& hosts);

/// The certificate or key in the output of one of these orders on `host`.
/// Errors: Errc::invalid_input if the output is anything but one line of base64.
Result<std::string> base64_output(const std::string& host, std::string output);

}  // namespace mainstay::cli
