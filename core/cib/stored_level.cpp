// SPDX-License-Identifier: Apache-2.0
#include "core/cib/stored_level.h"

#include "core/base/format.h"
#include "core/base/number.h"

namespace mainstay::cib {
namespace {

constexpr std::string_view kLevelComment = "<!-- protocol level: ";

}  // namespace

std::string with_level(const std::string& text, int level) {
  return level == 0 ? text : formatted("{}{}{} -->\n", text, kLevelComment, level);
}

int level_in(std::string_view text) {
  // A comment inside the configuration belongs to the user.
  const std::size_t begin = text.rfind(kLevelComment);
  if (begin == std::string_view::npos || text.substr(begin).contains("</cib>")) {
    return 0;
  }
  return leading_number<int>(text.substr(begin + kLevelComment.size())).value_or(0);
}

}  // namespace mainstay::cib
