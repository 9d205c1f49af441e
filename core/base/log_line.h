// SPDX-License-Identifier: Apache-2.0
// A line of the log, read again.
#pragma once

#include <string>
#include <string_view>

#include "core/base/log.h"

namespace mainstay {

struct LogLine {
  std::string message;
  LogFields fields;
  std::string event = {};  ///< not among the fields
};

/// `line`: as log() wrote it, without the priority. What is no field belongs to the message.
/// Releases before 0.3.0 wrote no event; it is derived for the lines that programs recognize.
LogLine parse_log_line(std::string_view line);

}  // namespace mainstay
