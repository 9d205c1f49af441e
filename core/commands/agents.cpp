// SPDX-License-Identifier: Apache-2.0
// `mainstay resource list|standards|providers|describe`, `mainstay agents`: what this host has.
#include <cstdlib>
#include <set>
#include <string>
#include <vector>

#include "core/agent_kit/description.h"
#include "core/base/json.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"

namespace mainstay::cli {
namespace {

/// The user's, as the locale's variables rank.
std::string language() {
  for (const char* variable : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe): one thread
    if (value != nullptr && *value != '\0') {
      return value;
    }
  }
  return {};
}

int describe_agent(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'resource describe' requires exactly one agent name");
  }
  const AgentDescriptions agents = invocation.agents();
  const auto name = agents.complete(invocation.args[0]);
  if (!name) {
    return print_error(name.error());
  }
  const auto info = agents.describe(*name);
  if (!info) {
    return print_error(info.error());
  }
  const agent::AgentInfo translated = agent::in_language(*info, language());
  print(invocation.has("json") ? description_json(translated, name->text())
                               : description_text(translated, name->text()));
  return kDone;
}

/// Fence agents have commands of their own.
Result<std::vector<std::string>> agents_of_resources(const Invocation& invocation) {
  auto names = invocation.agents().list(invocation.args.empty() ? "" : invocation.args[0]);
  if (names) {
    std::erase_if(*names, [](const std::string& name) { return name.starts_with("stonith:"); });
  }
  return names;
}

/// Units and init scripts under the class that stands for whichever of the two a node has.
std::set<std::string> services_of(const std::vector<std::string>& names) {
  std::set<std::string> services;
  for (const std::string& text : names) {
    const auto name = model::AgentName::parse(text);
    if (name && (name->standard == "systemd" || name->standard == "lsb")) {
      services.insert(model::AgentName{"service", "", name->type}.text());
    }
  }
  return services;
}

/// All agents that `resource describe` accepts, including fence agents.
int list_unlisted(const Invocation& invocation) {
  const auto names = invocation.agents().list();
  if (!names) {
    return print_error(names.error());
  }
  print(to_document(OrderedJson(*names)));
  return kDone;
}

int list_agents(const Invocation& invocation) {
  if (invocation.has("json")) {
    return list_unlisted(invocation);
  }
  auto names = agents_of_resources(invocation);
  if (!names) {
    return print_error(names.error());
  }
  const std::string filter = invocation.args.empty() ? "" : invocation.args[0];
  // Every service also has another name, so these are listed only on request.
  if (filter.starts_with("service")) {
    const std::set<std::string> services = services_of(*names);
    names->insert(names->end(), services.begin(), services.end());
  }
  for (const std::string& name : *names) {
    if (name.find(filter) != std::string::npos) {
      print(name + "\n");
    }
  }
  return kDone;
}

/// Their types alone: "Dummy" for "ocf:pacemaker".
int list_types(const Invocation& invocation) {
  const auto names = agents_of_resources(invocation);
  if (!names) {
    return print_error(names.error());
  }
  const std::string filter = invocation.args.empty() ? "" : invocation.args[0] + ":";
  std::set<std::string> types;
  for (const std::string& text : *names) {
    const auto name = model::AgentName::parse(text);
    if (name && text.starts_with(filter)) {
      types.insert(name->type);
    }
  }
  for (const std::string& type : types) {
    print(type + "\n");
  }
  return types.empty() ? print_error(fail(Errc::not_found, "No agents found")) : kDone;
}

/// The classes, or the providers, of all agents.
int list_part(const Invocation& invocation, bool providers) {
  const auto names = agents_of_resources(invocation);
  if (!names) {
    return print_error(names.error());
  }
  std::set<std::string> parts;
  for (const std::string& text : *names) {
    const auto name = model::AgentName::parse(text);
    if (name && !(providers && name->provider.empty())) {
      parts.insert(providers ? name->provider : name->standard);
    }
  }
  // An alias of whichever of the two a node has.
  if (!providers && (parts.contains("systemd") || parts.contains("lsb"))) {
    parts.insert("service");
  }
  for (const std::string& part : parts) {
    print(part + "\n");
  }
  return kDone;
}
int standards(const Invocation& invocation) {
  return list_part(invocation, false);
}
int providers(const Invocation& invocation) {
  return list_part(invocation, true);
}

constexpr auto kDescribeAgentSwitches = std::to_array<OptionSpec>(
    {{"--json", "Output JSON", OptionSpec::Kind::flag},
     {"--full", "Accepted for compatibility with pcs; has no effect", OptionSpec::Kind::flag}});

constexpr auto kAgentsSwitches = std::to_array<OptionSpec>(
    {{"--json", "Output all agents as JSON, including fence agents; FILTER is ignored",
      OptionSpec::Kind::flag}});

constexpr auto kResourceAgentCommands = command_table({
    with_heading("Resource agents",
                 {.names = "list",
                  .text = "List the resource agents installed on this node\n"
                          "With FILTER, only agents whose full name contains that text are listed.",
                  .args = "[FILTER]",
                  .example = "mainstay resource list\n"
                             "mainstay resource list ocf:heartbeat",
                  .run = remote(list_agents),
                  .options = kListSwitches}),
    {.names = "describe",
     .text = "Show the description and parameters of a resource agent",
     .args = "AGENT",
     .example = "mainstay resource describe ocf:heartbeat:IPaddr2",
     .run = remote(describe_agent),
     .options = kDescribeAgentSwitches},
    {.names = "agents",
     .text = "List resource agent types, without their class and provider",
     .args = "[CLASS[:PROVIDER]]",
     .example = "mainstay resource agents ocf:heartbeat",
     .run = remote(list_types)},
    {.names = "standards",
     .text = "List the available agent classes, such as ocf and systemd",
     .example = "mainstay resource standards",
     .run = remote(standards)},
    {.names = "providers",
     .text = "List the available OCF providers",
     .example = "mainstay resource providers",
     .run = remote(providers)},
});

}  // namespace

CommandList resource_agent_commands() {
  return kResourceAgentCommands;
}

Command agents_command() {
  return {.names = "agents",
          .text =
              "List the resource agents installed on this node\n"
              "With FILTER, only agents whose full name contains that text are listed.",
          .args = "[FILTER]",
          .example =
              "mainstay agents\n"
              "mainstay agents IPaddr",
          .run = remote(list_agents),
          .options = kAgentsSwitches};
}

}  // namespace mainstay::cli
