// SPDX-License-Identifier: Apache-2.0
#include "core/cib/accepted.h"

#include "core/base/format.h"
#include "core/base/number.h"

namespace mainstay::cib {
namespace {

constexpr std::string_view kBegin = "<!-- accepted: ";
constexpr std::string_view kRing = " ring ";

/// Takes a number off the front of `text`.
bool take_number(std::string_view& text, std::uint64_t& number) {
  const auto taken = mainstay::take_number<std::uint64_t>(text);
  number = taken.value_or(number);
  return taken.has_value();
}

bool take(std::string_view& text, std::string_view expected) {
  const bool there = text.starts_with(expected);
  text.remove_prefix(there ? expected.size() : 0);
  return there;
}

}  // namespace

std::string with_accepted(const std::string& text, const Accepted& accepted) {
  const auto& [ring, version] = accepted;
  return text +
         formatted("{}{}.{}{}{} -->\n", kBegin, version.admin_epoch, version.epoch, kRing, ring);
}

Accepted accepted_in(std::string_view text) {
  const std::size_t begin = text.rfind(kBegin);
  if (begin == std::string_view::npos) {
    return {};
  }
  text.remove_prefix(begin + kBegin.size());
  Accepted accepted;
  const bool whole = take_number(text, accepted.version.admin_epoch) && take(text, ".") &&
                     take_number(text, accepted.version.epoch) && take(text, kRing) &&
                     take_number(text, accepted.ring);
  return whole ? accepted : Accepted{};
}

}  // namespace mainstay::cib
