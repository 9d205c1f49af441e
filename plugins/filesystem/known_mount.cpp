// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/known_mount.h"

#include <sstream>

namespace mainstay::filesystem {

std::optional<KnownMount> KnownMount::parse(const std::string& text) {
  KnownMount known;
  std::istringstream fields(text);
  std::string owner;
  fields >> owner >> known.id >> known.device >> std::ws;
  known.is_own = owner == "own";
  return std::getline(fields, known.target, '\0') ? std::optional(known) : std::nullopt;
}

std::string KnownMount::text() const {
  return (is_own ? "own " : "other ") + std::to_string(id) + " " + std::to_string(device) + " " +
         target;
}

}  // namespace mainstay::filesystem
