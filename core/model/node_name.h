// SPDX-License-Identifier: Apache-2.0
// Names that distinguish nodes.
#pragma once

#include <cstdint>
#include <string>

namespace mainstay::model {

/// For a node whose name another one has, too.
inline std::string distinct_name(const std::string& name, std::uint32_t id) {
  return name + "-" + std::to_string(id);
}

}  // namespace mainstay::model
