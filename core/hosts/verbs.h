// SPDX-License-Identifier: Apache-2.0
// The fixed set of node commands. A client that may manage a host can request only these.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

/// The command line that carries out the order, as root.
/// Errors: Errc::invalid_input for an unknown verb or invalid arguments.
Result<Strings> command_for(const NodeCommand& order);

/// The same for any verb of orders.sh, also one that other hosts may not order. Checks nothing.
Strings orders_command(const std::string& verb, const Strings& arguments = {});
/// The text of orders.sh.
const char* orders_script();

/// For the audit log of the host that runs it. Empty for a query.
std::string audited_action_of(const HostAction& action);

/// One of a cluster's files, by its label, because a client must not choose the path. Errors:
/// Errc::invalid_input for an unknown label.
Result<HostFile> cluster_file(const std::string& label, std::string content);

/// An order or a file for another host's mainstay-gate, as JSON; files may hold any bytes. Errors:
/// Errc::unsupported, it is no cluster_file().
Result<std::string> encode(const HostAction& action);
Result<HostAction> decode_host_action(std::string_view json);

/// The result of a node command.
struct HostOutcome {
  int exit_status = 0;
  std::string output = {};
  std::string complaints = {};
  std::string did = {};  ///< deed_of() the order, for that host's log alone
};
std::string encode(const HostOutcome& outcome);
Result<HostOutcome> decode_host_outcome(std::string_view json);

}  // namespace mainstay::cli
