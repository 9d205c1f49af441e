// SPDX-License-Identifier: Apache-2.0
// The node whose attributes a resource agent reads and writes.
#pragma once

#include <strings.h>

#include <cstdlib>
#include <string>

namespace mainstay::cli::crm {

/// `given`, unless it is empty, "auto" or "localhost". Then, as in Pacemaker, an agent's
/// environment selects the host of its container or its own node. An empty result means the local
/// node.
inline std::string attribute_target(const std::string& given) {
  const auto meta = [](const std::string& name) -> std::string {
    const char* value = std::getenv(("OCF_RESKEY_CRM_meta_" + name).c_str());
    return value == nullptr ? "" : value;
  };
  const auto equals = [](const std::string& text, const char* word) {
    return ::strcasecmp(text.c_str(), word) == 0;
  };
  if (!given.empty() && !equals(given, "auto") && !equals(given, "localhost")) {
    return given;
  }
  const bool uses_host =
      equals(meta("container_attribute_target"), "host") && !meta("physical_host").empty();
  const std::string node = meta(uses_host ? "physical_host" : "on_node");
  return node.empty() ? given : node;
}

}  // namespace mainstay::cli::crm
