// SPDX-License-Identifier: Apache-2.0
#include "core/cib/lineage.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::cib {
namespace {

constexpr std::string_view kLineageComment = "<!-- lineage: ";

}  // namespace

void add_branch(Lineage& lineage, std::uint64_t id) {
  lineage.push_back({id, 0});
  lineage.erase(lineage.begin(), lineage.begin() + (lineage.size() > kMaxBranches ? 1 : 0));
}

bool is_ancestor(const Lineage& earlier, const Lineage& later) {
  if (earlier.empty() || later.empty()) {
    return !later.empty();
  }
  const auto branch = std::ranges::find(later, earlier.back().id, &Branch::id);
  return branch != later.end() && branch->length >= earlier.back().length &&
         earlier.back() != later.back();
}

std::string with_lineage(const std::string& text, const Lineage& lineage) {
  std::string branches;
  for (const Branch& branch : lineage) {
    branches += formatted("{}+{} ", branch.id, branch.length);
  }
  return lineage.empty() ? text : formatted("{}{}{}-->\n", text, kLineageComment, branches);
}

Lineage lineage_in(std::string_view text) {
  // A comment inside the configuration belongs to the user.
  const std::size_t begin = text.rfind(kLineageComment);
  if (begin == std::string_view::npos || text.find("</cib>", begin) != std::string_view::npos) {
    return {};
  }
  text.remove_prefix(begin + kLineageComment.size());
  Lineage lineage;
  while (!text.starts_with("-->")) {
    const auto id = parse_number<std::uint64_t>(take_until(text, '+'));
    const auto length = parse_number<std::uint64_t>(take_until(text, ' '));
    if (!id || !length || lineage.size() == kMaxBranches) {
      return {};
    }
    lineage.push_back({*id, *length});
  }
  return lineage;
}

}  // namespace mainstay::cib
