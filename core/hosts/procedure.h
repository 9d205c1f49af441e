// SPDX-License-Identifier: Apache-2.0
// Procedures on hosts, as data. The caller runs their steps in order.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "core/cib_edit/words.h"

namespace mainstay::cli {

/// One of the fixed things that are done to hosts (verbs.h).
struct NodeCommand {
  std::string verb = {};
  Strings arguments = {};
};

/// A file to write there. Its directory is created if necessary.
struct HostFile {
  std::string label;  ///< "corosync.conf", for people
  std::string path;
  unsigned mode = 0644;
  std::string content;
};

using HostAction = std::variant<NodeCommand, HostFile>;

/// Done on all its hosts at the same time. The next step begins when it has ended well on each.
struct HostStep {
  Strings announced;  ///< lines that are printed before it
  Strings hosts;      ///< empty if the step only prints
  HostAction action{};
  std::string done{};     ///< unless empty, printed as "HOST: …" for each host
  std::string failure{};  ///< "unable to …", printed with the error of each host that failed
  bool may_fail = false;  ///< A failure is printed, and the next step still runs.
};

using Procedure = std::vector<HostStep>;

}  // namespace mainstay::cli
