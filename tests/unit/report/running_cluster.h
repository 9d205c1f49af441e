// SPDX-License-Identifier: Apache-2.0
// A CIB of a settled cluster, for the tests of plans, explanations and graphs.
#pragma once

#include <string>
#include <vector>

#include "tests/support/cib_builder.h"

namespace mainstay::test {

/// An operation of a resource without parameters that returned `rc` instead of `expected_rc`.
inline HistoryOp operation_result(const std::string& task, int rc, int expected_rc) {
  return {.task = task,
          .call = 5,
          .rc = rc,
          .expected_rc = expected_rc,
          .attributes = {{"op-digest", "f2317cad3d54cec5d7d7aa7d0bf35cf8"}}};
}

/// The state of a node on which the primitives `active` run and `inactive` were probed.
inline Element node_running(int id, const std::vector<std::string>& active,
                            const std::vector<std::string>& inactive = {}) {
  Element state = node_state(id);
  for (const std::string& name : active) {
    state = state.history(primitive(name), {operation_result("start", 0, 0)});
  }
  for (const std::string& name : inactive) {
    state = state.history(primitive(name), {operation_result("monitor", 7, 7)});
  }
  return state;
}

/// Two nodes with quorum, without fencing and with resource-stickiness=100.
inline Cib two_nodes(const Elements& resources, const Elements& constraints,
                     const Elements& status) {
  return {.epoch = 1,
          .quorate = true,
          .properties = {{"stonith-enabled", "false"}},
          .nodes = nodes(2),
          .resources = resources,
          .constraints = constraints,
          .sections = {rsc_defaults({{"resource-stickiness", "100"}})},
          .status = status};
}

}  // namespace mainstay::test
