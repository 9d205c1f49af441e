// SPDX-License-Identifier: Apache-2.0
// The limit on the number of instances that a clone or bundle may request.
#pragma once

#include <set>
#include <string>

#include "core/cib/document.h"

namespace mainstay::cib_edit {

/// The scheduler needs a few kilobytes for each instance, in the daemon of every node.
inline constexpr int kMaxInstanceCount = 10'000;
/// Each replica of a bundle is a node and several resources.
inline constexpr int kMaxReplicaCount = 256;

/// "NAME=VALUE of 'ID': the limit is N" for each count that is over its limit.
std::set<std::string> excessive_counts(const cib::Document& cib);

/// Checks clone-max, clone-node-max, promoted-max, replicas and similar counts in `after`. Counts
/// that `before` already has are accepted, so that such a configuration stays editable.
/// Errors: Errc::limit_exceeded, naming the option, its value and the limit.
Status check_instance_limits(const cib::Document& before, const cib::Document& after);

}  // namespace mainstay::cib_edit
