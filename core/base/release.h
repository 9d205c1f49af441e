// SPDX-License-Identifier: Apache-2.0
// Compares the versions of mainstay.
#pragma once

#include <cstring>
#include <string>

namespace mainstay {

/// The last number does not count: 0.6.0 and 0.6.1 are one release, with one protocol level.
inline bool is_earlier_release(const std::string& version, const std::string& than) {
  return ::strverscmp(version.c_str(), than.substr(0, than.rfind('.')).c_str()) < 0;
}

}  // namespace mainstay
