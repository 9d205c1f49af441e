// SPDX-License-Identifier: Apache-2.0
// See device.h. The forms of the parameters are those that Pacemaker's fencer reads.
#include "core/fencing/device.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "core/agent/fence_actions.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/text.h"
#include "core/cib/digest.h"
#include "core/cib/duration.h"

namespace mainstay::fencing {
namespace {

std::string parameter(const Device& device, const std::string& name) {
  const auto found = device.parameters.find(name);
  return found == device.parameters.end() ? std::string() : found->second;
}

std::vector<std::string_view> words(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> found;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(separators), text.size());
    if (end > 0) {
      found.push_back(text.substr(0, end));
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return found;
}

/// The target's value in "node1:1;node2:2,3". A backslash escapes the next character. If a node is
/// named twice, the last entry counts.
std::optional<std::string> mapped(const std::string& map, std::string_view target) {
  std::optional<std::string> found;
  std::optional<std::string> name;
  std::string word;
  bool is_escaped = false;
  for (const char c : map + ";") {
    const bool is_plain = std::exchange(is_escaped, false);
    if (!is_plain && c == '\\') {
      is_escaped = true;
    } else if (!is_plain && (c == ':' || c == '=') && !name) {
      name = std::exchange(word, {});
    } else if (is_plain || !std::string_view("; \t\n").contains(c)) {
      word += c;
    } else {
      found = name && is_same_node(*name, target) ? word : found;
      name.reset();
      word.clear();
    }
  }
  return found;
}

std::string check_of(const Device& device) {
  const std::string reported = lower_case(parameter(device, "pcmk_host_check"));
  const bool listed =
      !parameter(device, "pcmk_host_list").empty() || !parameter(device, "pcmk_host_map").empty();
  return !reported.empty() ? reported : listed ? "static-list" : "dynamic-list";
}

/// One length of time for all, or one for each target.
Duration base_delay(const Device& device, const std::string& target) {
  const std::string written = parameter(device, "pcmk_delay_base");
  const std::string own = written.find_first_of(":=") == std::string::npos
                              ? written
                              : mapped(written, target).value_or("");
  return cib::parse_duration(own).value_or(Duration{0});
}

/// Zero if the device has none.
Duration own_timeout(const Device& device, std::string_view action) {
  const auto own = cib::parse_duration(parameter(device, formatted("pcmk_{}_timeout", action)));
  return std::max(own.value_or(Duration{0}), Duration{0});
}

}  // namespace

bool is_same_node(std::string_view a, std::string_view b) {
  return equal_ignoring_case(a, b);
}

Device as_on_node(Device device, const std::string& node) {
  if (const auto own = device.parameters_by_node.find(node);
      own != device.parameters_by_node.end()) {
    device.parameters = own->second;
  }
  return device;
}

/// Only these parameters choose the machine. A new timeout or password repairs nothing.
std::string distrust_of(const Device& device) {
  model::Values machine;
  for (const char* name : {"ip", "ipaddr", "ipport", "pcmk_host_argument", "pcmk_host_map", "plug",
                           "port", "systems_uri", "target", "uuid"}) {
    machine[name] = parameter(device, name);
  }
  return cib::parameters_digest(machine, Duration{0}, Duration{0});
}

std::string query_of(const Device& device) {
  const std::string check = check_of(device);
  return check == "dynamic-list" ? "list" : check == "status" ? "status" : "";
}

bool can_fence(const Device& device, std::string_view target) {
  const std::string check = check_of(device);
  if (check != "static-list") {
    return check == "none";
  }
  const std::string list = parameter(device, "pcmk_host_list");
  const std::vector<std::string_view> names = words(list, ",; \t\n");
  return mapped(parameter(device, "pcmk_host_map"), target) ||
         std::any_of(names.begin(), names.end(),
                     [&](std::string_view name) { return is_same_node(name, target); });
}

std::string port_of(const Device& device, const std::string& target) {
  return mapped(parameter(device, "pcmk_host_map"), target).value_or(target);
}

Duration random_delay_limit(const Device& device) {
  return cib::parse_duration(parameter(device, "pcmk_delay_max")).value_or(Duration{0});
}

Duration agents_own_delay(const Device& device) {
  return cib::parse_duration(parameter(device, "delay")).value_or(Duration{0});
}

Duration delay_of(const Device& device, const std::string& target, std::string_view action,
                  std::uint64_t random) {
  if (action != "off" && action != "reboot") {
    return Duration{0};
  }
  const Duration base = base_delay(device, target);
  const Duration maximum = random_delay_limit(device);
  if (maximum <= Duration{0}) {
    return base;
  }
  const auto room = static_cast<std::uint64_t>(std::max(maximum - base, Duration{0}).count());
  return std::min(base, maximum) + Duration{static_cast<std::int64_t>(random % (room + 1))};
}

Duration timeout_of(const Device& device, std::string_view action, Duration usual) {
  const Duration own = own_timeout(device, action == kAutomaticOn ? "on" : action);
  const Duration timeout = own > Duration{0} ? own : usual;
  // Only the agent's host knows whether it runs "off" instead. It may then use less time.
  return action == "reboot" ? std::max(timeout, own_timeout(device, "off")) : timeout;
}

std::size_t action_limit(const Device& device) {
  const int limit = leading_number<int>(parameter(device, "pcmk_action_limit")).value_or(1);
  return limit < 0 ? std::numeric_limits<std::size_t>::max()
                   : static_cast<std::size_t>(std::max(limit, 1));
}

model::ActionRequest request_for(const Device& device, const std::string& target,
                                 const std::string& action, Duration timeout) {
  model::ActionRequest request;
  // Not the device's own name: nothing waits for its monitor, and what is configured now counts.
  request.resource = device.id + " for " + target;
  request.agent = device.agent;
  request.action = action;
  request.parameters = device.parameters;
  request.meta = {{agent::kDeviceMeta, device.id},
                  {agent::kTargetMeta, target},
                  {agent::kPortMeta, port_of(device, target)}};
  if (action == kAutomaticOn) {
    request.action = "on";
    request.meta[agent::kIfAutomaticMeta] = "true";
  }
  for (const auto& [meta, of] :
       {std::pair(agent::kRebootTimeoutMeta, "reboot"), std::pair(agent::kOffTimeoutMeta, "off")}) {
    if (action == "reboot" && own_timeout(device, of) > Duration{0}) {
      request.meta[meta] = std::to_string(own_timeout(device, of).count());
    }
  }
  request.timeout = timeout;
  request.force_shell = device.force_shell;
  return request;
}

}  // namespace mainstay::fencing
