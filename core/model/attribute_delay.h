// SPDX-License-Identifier: Apache-2.0
// A dampening delay that belongs to an attribute, and applies to updates that have none.
#pragma once

#include <string>

namespace mainstay::model {

/// The name of the private attribute that holds the delay of `attribute`, in the form "8000ms".
inline std::string delay_attribute(const std::string& attribute) {
  return "#delay-" + attribute;
}

}  // namespace mainstay::model
