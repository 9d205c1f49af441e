// SPDX-License-Identifier: Apache-2.0
// One problem on the overview page.
#pragma once

#include <string>
#include <vector>

#include "core/report/status/advice.h"
#include "core/report/status/resource_tree.h"

namespace mainstay::report {

struct ProblemRow {
  std::string severity;
  std::string title;
  Strings details = {};
  std::string remedy = {};
  std::string button = {};  ///< the label of `command`
  Strings command = {};
  std::string resource = {};
  std::string node = {};
  bool is_cause = false;  ///< its resource or node is out of service, which can degrade others
  Strings consequences = {};
  Strings notices = {};  ///< those of the cluster that this row makes redundant
};
using ProblemRows = std::vector<ProblemRow>;

ProblemRow advice_row(const StatusView& view, const Advice& advice);

/// Adds each degraded service as a consequence of the row that has its cause. A service without
/// such a row gets its own, which explains it.
void add_degraded_services(const StatusView& view, const ResourceTree& tree, ProblemRows& rows);

}  // namespace mainstay::report
