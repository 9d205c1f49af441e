// SPDX-License-Identifier: Apache-2.0
// The hosts of a cluster and the server of its quorum device get certificates for each other.
// Scripts print what the next one is given, as base64. The names of clusters need no quotes.
#pragma once

#include "core/base/result.h"
#include "core/cli/nodes/procedure.h"

namespace mainstay::cli {

inline constexpr const char* kQdeviceServerFile = "/etc/corosync/qdevice/net/server.base64";
inline constexpr const char* kQdeviceKeyFile = "/etc/corosync/qdevice/net/key.base64";

/// On the server: it runs, and prints its certificate.
Script serve_quorum();
/// On the server: makes its certificates if it has none; ends it and removes them.
Script prepare_quorum_server();
Script destroy_quorum_server();
/// On the server: prints the cluster's certificate that is made of the request.
Script sign_certificate(const std::string& cluster, const std::string& request);

/// What each host has: the server's certificate, and the cluster's with its key.
std::vector<HostFile> device_files(const std::string& server, const std::string& key);
/// Prints the two that this host has, a line each.
Script show_device_files();
/// On a host that has got the server's file: prints a request for the cluster's certificate.
Script request_certificate(const std::string& cluster);
/// On that host: takes the signed certificate, and prints it with its key.
Script take_certificate(const std::string& cluster, const std::string& certificate);
/// On a host that has got both files.
Script use_device_files();

/// The device's daemon, where corosync runs or starts at boot.
Procedure start_device(const Words& hosts);
Procedure restart_device(const Words& hosts);
Procedure stop_device(const Words& hosts);

/// The certificate or key in the output of one of these scripts on `host`.
/// Errors: Errc::invalid_input if the output is anything but one line of base64.
Result<std::string> base64_output(const std::string& host, std::string output);

}  // namespace mainstay::cli
