// SPDX-License-Identifier: Apache-2.0
// The reason why mainstayd could not start, for `status`, which then has no daemon to query.
#pragma once

#include <string>

namespace mainstay::ipc {

/// The file exists from a failed start until the next successful one, and contains the reason.
inline std::string start_failure_path(const std::string& socket) {
  return socket + ".start-failure";
}

}  // namespace mainstay::ipc
