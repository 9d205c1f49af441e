// SPDX-License-Identifier: Apache-2.0
// What is done to hosts, as values: whoever reaches them carries it out, step by step.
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

/// Written there, its folder made if need be.
struct HostFile {
  std::string label;  ///< "corosync.conf", for people
  std::string path;
  unsigned mode = 0644;
  std::string content;
};

using HostAction = std::variant<NodeCommand, HostFile>;

/// Done on all its hosts at the same time. The next step begins when it has ended well on each.
struct HostStep {
  Strings announced;  ///< lines told before it
  Strings hosts;      ///< may be none: there is only something to tell
  HostAction action{};
  std::string done{};     ///< "HOST: …" is told for each; empty: nothing
  std::string failure{};  ///< "unable to …", told with the reason of each host that failed
  bool may_fail = false;  ///< a failure is told, and the next step begins all the same
};

using Procedure = std::vector<HostStep>;

}  // namespace mainstay::cli
