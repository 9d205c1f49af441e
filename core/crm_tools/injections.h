// SPDX-License-Identifier: Apache-2.0
// The events that crm_simulate injects, and its messages for them. Pure.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cli::crm {

/// In the order in which they happen; of each kind any number.
struct Injections {
  std::string quorum{};    ///< "1", "true", …
  std::string watchdog{};  ///< likewise
  Strings nodes_up{};
  Strings nodes_down{};
  Strings nodes_failed{};
  Strings granted{};  ///< tickets
  Strings revoked{};
  Strings standby{};
  Strings activated{};
  Strings operations{};  ///< "VIP_monitor_10000@node1=7": it ended with that exit code

  bool any() const;
};

/// One thing that was changed: a sentence, and an element of XML.
struct Injected {
  std::string text;
  std::string element{};
  std::vector<std::pair<std::string_view, std::string>> attributes{};
};

/// Changes `cib` (a copy), whose state is `state`. An error names what does not exist or is no
/// such operation.
Result<std::vector<Injected>> inject(pugi::xml_node cib, const Injections& injections,
                                     const model::ClusterState& state, WallTime now);

}  // namespace mainstay::cli::crm
