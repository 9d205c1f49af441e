// SPDX-License-Identifier: Apache-2.0
// The protocol levels. A rolling upgrade works from the previous release only.
#pragma once

namespace mainstay::controller {

inline constexpr int kOldestLevel = 5;  ///< that of 0.5.0
inline constexpr int kLevel = 5;

}  // namespace mainstay::controller
