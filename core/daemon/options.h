// SPDX-License-Identifier: Apache-2.0
// What mainstayd can be told, by command line and by mainstay.conf.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "core/base/command_line.h"
#include "core/base/log.h"
#include "core/node/settings.h"

namespace mainstay::daemon {

extern const char* const kVersion;
extern const char* const kConfigFile;  ///< mainstay.conf, unless the command line names another

struct Options : node::Settings {
  LogLevel log_level = LogLevel::info;
  std::span<char*> arguments;  ///< main()'s, of which all this was read

  std::string socket_path() const { return run_dir + "/mainstayd.sock"; }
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
