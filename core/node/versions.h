// SPDX-License-Identifier: Apache-2.0
// Which release runs on which host, while a cluster is upgraded host by host.
#pragma once

#include <string>

#include "core/controller/controller.h"

namespace mainstay::node {

/// Names the version of each member, for people; empty unless they differ.
std::string differing_versions(const controller::ClusterInfo& info);

}  // namespace mainstay::node
