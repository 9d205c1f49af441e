// SPDX-License-Identifier: Apache-2.0
// The answers of `status query resource`.
#pragma once

#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::report {

struct QueryAnswer {
  std::optional<bool> verdict = {};  ///< of a question that is answered with True or False
  Strings lines = {};                ///< printed after the verdict
};

/// `resource` is an ID, with ":N" for an instance of a clone. `query` is "exists", "is-state"
/// and so on, followed by its arguments, as pcs takes them.
/// Errors: Errc::not_found if there is no such resource, except for "exists"; Errc::invalid_input
/// if the question is malformed or does not apply to that type of resource.
Result<QueryAnswer> query_resource(const model::ClusterState& state, const std::string& resource,
                                   const Strings& query);

}  // namespace mainstay::report
