// SPDX-License-Identifier: Apache-2.0
#include "core/base/script_traits.h"

#include <cstring>

#include "core/base/text.h"

namespace mainstay::script_traits {
namespace {

constexpr std::string_view kLayout = " \t\r\n;\\";

std::string_view after_layout(std::string_view text) {
  return trimmed_start(text, kLayout);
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
  // Monitors search scripts, and memmem is several times faster than string_view::find.
  while (const void* found = ::memmem(script.data(), script.size(), first.data(), first.size())) {
    script.remove_prefix(static_cast<std::size_t>(static_cast<const char*>(found) - script.data()));
    if (begins_with_code(script, code)) {
      return true;
    }
    script.remove_prefix(1);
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
