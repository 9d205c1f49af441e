// SPDX-License-Identifier: Apache-2.0
#include "core/report/name_list.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay::report {

std::string listed_names(const Strings& names, std::size_t limit) {
  const std::size_t shown = std::min(names.size(), limit);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    const bool last = i + 1 == names.size();
    text += (i == 0 ? "" : last ? " and " : ", ") + names[i];
  }
  return names.size() <= limit ? text : formatted("{} and {} more", text, names.size() - shown);
}

std::string counted(std::size_t count, const std::string& noun) {
  return formatted("{} {}{}", count, noun, count == 1 ? "" : "s");
}

}  // namespace mainstay::report
