// SPDX-License-Identifier: Apache-2.0
// What mainstayd can be told, by command line and by mainstay.conf.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/command_line.h"
#include "core/base/log.h"

namespace mainstay::daemon {

extern const char* const kVersion;
extern const char* const kConfigFile;  ///< mainstay.conf, unless the command line names another

enum class MembershipKind { automatic, corosync, standalone };

struct Options {
  /// automatic: corosync where /etc/corosync/corosync.conf names a cluster, else standalone.
  MembershipKind membership = MembershipKind::automatic;
  std::string node_name;    ///< where corosync.conf gives none; unless told, `uname -n`
  std::string state_dir;    ///< the CIB lives in <state_dir>/cib
  std::string run_dir;      ///< control socket, lock, and as what resources were started
  std::string agent_dir;    ///< agent plugins
  std::string libexec_dir;  ///< mainstay-agent-host, mainstay-cib-writer
  std::string watchdog;     ///< the device that resets this host unless it is fed; empty: none
  std::uint32_t watchdog_timeout = 10;  ///< in seconds
  LogLevel log_level = LogLevel::info;
  std::vector<std::string> warnings;  ///< about lines of mainstay.conf that have no effect
  std::span<char*> arguments;         ///< main()'s, of which all this was read

  std::string socket_path() const { return run_dir + "/mainstayd.sock"; }
  std::string cib_dir() const { return state_dir + "/cib"; }
};

/// Adds the options that mainstay-remoted has too, and sets their defaults.
void add_host_options(const Grammar& grammar, Options& options);

/// What main() should do after the command line was read.
struct ParsedOptions {
  Options options;
  bool run =
      true;  ///< false: end now with `exit_code` (help, version, bad usage; the text is printed)
  int exit_code = 0;
};

ParsedOptions parse_options(std::span<char*> arguments);

/// The same command line with mainstay.conf as it is by now; nothing if that is wrong (what is
/// wrong is printed).
std::optional<Options> read_again(const Options& options);

}  // namespace mainstay::daemon
