// SPDX-License-Identifier: Apache-2.0
// Events that a forecast assumes, written into a copy of the CIB.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/base/words.h"

namespace pugi {
class xml_node;
}

namespace mainstay::forecast {

/// Empty fields assume nothing.
struct Assumptions {
  std::string standby{};    ///< a node goes to standby
  std::string node_down{};  ///< a node is lost
  std::string failure{};    ///< RESOURCE@NODE[=EXIT CODE]: a monitor fails
  std::string quorum{};     ///< "yes" or "no"
  std::string fenced{};     ///< an administrator requests the fencing of a node
  Strings stopped{};        ///< the cluster is stopped on these nodes
  bool operator==(const Assumptions&) const = default;
};

/// Changes `cib` (a copy) as assumed. Errors name what does not exist, or what is no value.
Status assume(pugi::xml_node cib, const Assumptions& assumptions);

/// For the transitions after the first. They would otherwise reconnect to a lost remote node.
void keep_lost_node_down(pugi::xml_node cib, const Assumptions& assumptions);

}  // namespace mainstay::forecast
