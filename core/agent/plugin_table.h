// SPDX-License-Identifier: Apache-2.0
// Walking a plugin's table. Elements lie as far apart as the plugin was built with: a newer
// plugin's longer elements are read as far as we know them, and what an older plugin
// lacks has its default.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>

#include "core/agent/mainstay_agent_abi.h"

namespace mainstay::agent {

template <class T>
T table_element(const T* first, std::uint64_t stride, std::uint64_t index) {
  T element;
  std::memcpy(static_cast<void*>(&element),
              reinterpret_cast<const std::byte*>(first) + stride * index,
              std::min<std::size_t>(stride, sizeof element));
  return element;
}

inline Parameter parameter_at(const abi::Plugin& plugin, std::uint64_t index) {
  return table_element(plugin.parameters, plugin.parameter_size, index);
}
inline Translation translation_at(const abi::Plugin& plugin, std::uint64_t index) {
  return table_element(plugin.translations, plugin.translation_size, index);
}
inline Action action_at(const abi::Plugin& plugin, std::uint64_t index) {
  return table_element(plugin.actions, plugin.action_size, index);
}

}  // namespace mainstay::agent
