// SPDX-License-Identifier: Apache-2.0
// Numbers and durations in the parameters of Pacemaker's agents. Pure.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>

namespace mainstay::pseudo {

/// An integer in the range of scores, so the product of two cannot overflow.
std::optional<long> read_number(std::string_view text);

/// "5s", "500ms", "2min", "1h"; a bare number is seconds.
std::optional<std::chrono::milliseconds> read_interval(std::string_view text);

}  // namespace mainstay::pseudo
