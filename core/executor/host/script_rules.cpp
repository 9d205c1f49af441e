// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/script_rules.h"

#include <algorithm>
#include <array>

#include "core/agent/mainstay_agent.h"
#include "core/base/format.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay::executor::host {
namespace {

bool is_off(std::string_view value) {
  constexpr std::array<std::string_view, 6> kWords = {"", "false", "no", "n", "off", "0"};
  return std::ranges::count(kWords, lower_case(value)) > 0;
}

enum class Listing { absent, equal, different };

/// How "NAME" and "NAME=VALUE" in the list relate to a default.
Listing listing_of(std::string_view known, const std::string& name, const std::string& value) {
  Listing found = Listing::absent;
  while (!known.empty() && found != Listing::equal) {
    std::string_view entry = take_until(known, ' ');
    if (entry == name || entry == formatted("{}={}", name, value)) {
      found = Listing::equal;
    } else if (take_until(entry, '=') == name) {
      found = Listing::different;
    }
  }
  return found;
}

std::string default_of(const agent::AgentInfo& info, const std::string& name) {
  const auto found = std::ranges::find(info.parameters, name, &agent::ParameterInfo::name);
  return found == info.parameters.end() ? "" : found->default_value.value_or("");
}

}  // namespace

DifferingDefaults compare_defaults(const agent::AgentInfo& plugin, const agent::AgentInfo& script,
                                   std::optional<std::string_view> known) {
  DifferingDefaults defaults;
  for (const agent::ParameterInfo& parameter : script.parameters) {
    const std::string theirs = parameter.default_value.value_or("");
    const std::string own = default_of(plugin, parameter.name);
    const Listing listing = listing_of(known.value_or(""), parameter.name, theirs);
    if (listing == Listing::equal || theirs == own) {
      continue;
    }
    if (!own.empty() && !theirs.empty()) {
      defaults.adopted[parameter.name] = theirs;
    } else if (known && (listing == Listing::different || !is_off(theirs))) {
      defaults.unsupported[parameter.name] = theirs;
    }
  }
  return defaults;
}

std::string unclear_boolean(const agent::AgentInfo& plugin, const ParameterValues& parameters) {
  for (const auto& [name, value] : parameters) {
    const auto described = std::ranges::find(plugin.parameters, name, &agent::ParameterInfo::name);
    if (described != plugin.parameters.end() && described->type == "boolean" &&
        !agent::is_true(value) && !is_off(value)) {
      return name;
    }
  }
  return {};
}

}  // namespace mainstay::executor::host
