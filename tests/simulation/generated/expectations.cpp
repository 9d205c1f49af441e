// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/expectations.h"

#include <algorithm>

namespace mainstay::generated {

void check_expectation(World& world, const Node& node, const Args& args) {
  const std::string& kind = args.at(1);
  const std::string expected = join({args.begin() + 2, args.end()}, " ");
  Args seen;
  if (kind == "services") {
    for (const auto& [resource, service] : node.services) {
      seen.push_back(resource + (service.promoted ? "*" : ""));
    }
  } else if (kind == "actions") {
    seen = world.oracle.take_journal(node.id);
    const auto are_probes = [](const auto& one, const auto& other) {
      return one == other && one == "probe";
    };
    seen.erase(std::unique(seen.begin(), seen.end(), are_probes), seen.end());
  } else {
    const controller::Controller& controller = *node.daemon->controller();
    const std::string messages =
        join(controller.info().notices, "; ") + join(controller.info().blocked, "; ");
    const bool is_shown =
        (messages + controller.cib().compact_text()).find(expected) != std::string::npos;
    seen = {is_shown == (kind == "shown") ? expected : "the opposite: " + messages};
  }
  if (join(seen, " ") != expected) {
    world.oracle.report(
        "expectation", formatted("{} {}: found '{}'", node.name, join(args, " "), join(seen, " ")));
  }
}

}  // namespace mainstay::generated
