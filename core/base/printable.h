// SPDX-License-Identifier: Apache-2.0
// Text of unknown origin, made safe for one line of a log or a terminal.
#pragma once

#include <string>
#include <string_view>

namespace mainstay {

/// `text` as one line of valid UTF-8. A line break becomes the two characters "\n". Other control
/// characters, noncharacters and bytes that are not UTF-8 become "?": journalctl shows a message
/// with any of them as "blob data".
std::string printable(std::string_view text);

}  // namespace mainstay
