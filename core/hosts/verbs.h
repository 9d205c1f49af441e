// SPDX-License-Identifier: Apache-2.0
// The fixed things that can be done to a host: whoever may manage it can ask for these and no
// others.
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

/// For the log of the host that is told to; empty: it is only asked.
std::string audited_action_of(const HostAction& action);

/// One of the files that make a cluster, by its label: where it lies is not for others to say.
/// Errors: Errc::invalid_input, it is none of them.
Result<HostFile> cluster_file(const std::string& label, std::string content);

/// An order or a file for another host's mainstay-gate, as JSON; files may hold any bytes. Errors:
/// Errc::unsupported, it is no cluster_file().
Result<std::string> encode(const HostAction& action);
Result<HostAction> decode_host_action(std::string_view json);

/// What became of an order there.
struct HostOutcome {
  int exit_status = 0;
  std::string output = {};
  std::string complaints = {};
  std::string did = {};  ///< deed_of() the order, for that host's log alone
};
std::string encode(const HostOutcome& outcome);
Result<HostOutcome> decode_host_outcome(std::string_view json);

}  // namespace mainstay::cli
