// SPDX-License-Identifier: Apache-2.0
#include "core/base/script_traits.h"

#include <algorithm>

namespace mainstay::script_traits {
namespace {

constexpr std::string_view kLayout = " \t\r\n;\\";

std::string_view after_layout(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(kLayout), text.size()));
}

bool begins_with_code(std::string_view script, std::string_view code) {
  while (!(code = after_layout(code)).empty()) {
    script = after_layout(script);
    if (!script.starts_with(code.front())) {
      return false;
    }
    script.remove_prefix(1);
    code.remove_prefix(1);
  }
  return true;
}

bool is_of_type(const Trait& trait, std::string_view type) {
  for (std::string_view types = trait.types; !types.empty();) {
    if (take_until(types, ' ') == type) {
      return true;
    }
  }
  return false;
}

}  // namespace

bool Trait::is_in(std::string_view script) const {
  const std::string_view first = code.substr(0, code.find_first_of(kLayout));
  for (auto at = script.find(first); at != std::string_view::npos;
       at = script.find(first, at + 1)) {
    if (begins_with_code(script.substr(at), code)) {
      return true;
    }
  }
  return false;
}

Strings names_in(std::string_view script, std::string_view type) {
  Strings names;
  for (const Trait& trait : kAll) {
    if (is_of_type(trait, type) && trait.is_in(script)) {
      names.emplace_back(trait.name);
    }
  }
  return names;
}

}  // namespace mainstay::script_traits
