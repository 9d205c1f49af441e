// SPDX-License-Identifier: Apache-2.0
// One connection to a MariaDB or MySQL server that ends within the action's timeout.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_process.h"

namespace mainstay::mysql {

/// Column names and values. A NULL value is omitted.
using Row = std::map<std::string, std::string>;

/// Connects to the `socket` of the resource, and returns the first row of the query's result.
/// Returns nothing after any error, if the result is empty, or if `server` is not the listener.
std::optional<Row> query_row(const agent::ActionContext& context, const agent::Process& server,
                             std::string_view user, std::string_view password,
                             const std::string& sql);

}  // namespace mainstay::mysql
