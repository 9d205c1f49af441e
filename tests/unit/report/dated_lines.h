// SPDX-License-Identifier: Apache-2.0
// Lists in which each line begins with its time.
#pragma once

#include <sstream>
#include <string>

#include "core/base/words.h"

namespace mainstay::report {

inline Strings lines_of(const std::string& text) {
  Strings lines;
  std::istringstream all(text);
  for (std::string line; std::getline(all, line);) {
    lines.push_back(line.substr(26));  // without the time
  }
  return lines;
}

}  // namespace mainstay::report
