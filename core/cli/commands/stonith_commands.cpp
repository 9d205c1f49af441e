// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith create`, `update` and `delete`, which are a resource's; fencing by hand.
#include <algorithm>
#include <iostream>

#include "core/cib_edit/fencing_levels.h"
#include "core/cli/agents/description.h"
#include "core/cli/commands/bodies.h"
#include "core/cli/context/planned.h"

namespace mainstay::cli {
namespace {

constexpr std::string_view kClass = "stonith:";

int create_device(const Invocation& invocation) {
  Invocation device = invocation;
  if (device.words.size() > 1 && device.words[1].find(':') == std::string::npos) {
    device.words[1].insert(0, kClass);
  }
  device.switches["no-default-ops"] = "true";  // but its monitor
  return find_body("resource create")(device);
}

/// As with a resource, if all that are named are devices.
int change_devices(const Invocation& invocation, const Words& ids, std::string_view command) {
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const Words known = cib_edit::device_ids(snapshot->cib);
  for (const std::string& id : ids) {
    if (std::find(known.begin(), known.end(), id) == known.end()) {
      return print_error(fail(Errc::not_found, "Stonith resource '" + id + "' does not exist"));
    }
  }
  return find_body(command)(invocation);
}

int update_device(const Invocation& invocation) {
  const auto first = invocation.words.begin();
  return change_devices(invocation, Words(first, first + (invocation.words.empty() ? 0 : 1)),
                        "resource update");
}

int delete_devices(const Invocation& invocation) {
  return change_devices(invocation, invocation.words, "resource delete");
}

int list_fence_agents(const Invocation& invocation) {
  const auto names = invocation.agents().list();
  if (!names) {
    return print_error(names.error());
  }
  const std::string wanted = invocation.words.empty() ? "" : invocation.words[0];
  for (const std::string& name : *names) {
    if (name.starts_with(kClass) && name.find(wanted) != std::string::npos) {
      print(name.substr(kClass.size()) + "\n");
    }
  }
  return kDone;
}

int describe_fence_agent(const Invocation& invocation) {
  if (invocation.words.size() != 1) {
    return print_usage_error("which agent? `mainstay stonith list` knows them");
  }
  const auto info = invocation.agents().describe({"stonith", "", invocation.words[0]});
  if (!info) {
    return print_error(info.error());
  }
  print(description_text(*info, invocation.words[0]));
  return kDone;
}

int fence_node(const Invocation& invocation) {
  if (invocation.words.size() != 1) {
    return print_usage_error("which node is to be fenced?");
  }
  const std::string& node = invocation.words[0];
  const auto done =
      invocation.cib().fence({node, invocation.has("off") ? "off" : "reboot", CibAccess::kClient});
  if (!done) {
    Error error = within("unable to fence '" + node + "'", done.error());
    if (error.code == std::errc::no_such_device) {
      error.code = make_error_code(Errc::unavailable);  // The REST API's status follows the code.
    }
    return print_error(error);
  }
  tell("Node: " + node + " fenced");
  record_once(invocation);
  return kDone;
}

bool is_confirmed(const std::string& node) {
  tell("WARNING: If node " + node +
       " is not powered off or it does have access to shared resources, data corruption and/or "
       "cluster failure may occur");
  tell("Are you sure you want to continue? [y/N]");
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "y" || answer == "Y" || answer == "yes";
}

int confirm_node_off(const Invocation& invocation) {
  if (invocation.words.size() != 1) {
    return print_usage_error("which node is off?");
  }
  const std::string& node = invocation.words[0];
  if (!invocation.force && !is_confirmed(node)) {
    return print_error(fail(Errc::invalid_input, "nothing was confirmed"));
  }
  if (const auto done = invocation.cib().confirm_fenced(node); !done) {
    return print_error(done.error());
  }
  tell("Node: " + node + " confirmed fenced");
  return kDone;
}

int forget_history(const Invocation& invocation) {
  const std::string node = invocation.words.empty() ? "" : invocation.words[0];
  const auto done = invocation.cib().forget_fencings(node);
  return done ? kDone : print_error(done.error());
}

}  // namespace

std::span<const NamedBody> stonith_bodies() {
  static constexpr auto kBodies =
      std::to_array<NamedBody>({{"stonith create", create_device},
                                {"stonith update", update_device},
                                {"stonith delete", delete_devices},
                                {"stonith list", list_fence_agents},
                                {"stonith describe", describe_fence_agent},
                                {"stonith fence", fence_node},
                                {"stonith confirm", confirm_node_off},
                                {"stonith history cleanup", forget_history}});
  return kBodies;
}

}  // namespace mainstay::cli
