// SPDX-License-Identifier: Apache-2.0
// The client of the socket-activated services that reach other nodes on behalf of a user.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace mainstay::cli {

/// Sends the request and reads the response, until it has at least `max_size` bytes. Nothing if the
/// service does not exist, denies this user, or sends nothing within the timeout.
std::optional<std::string> query_root_service(std::string_view socket_path,
                                              const std::string& request,
                                              std::chrono::seconds timeout, std::size_t max_size);

}  // namespace mainstay::cli
