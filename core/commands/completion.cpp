// SPDX-License-Identifier: Apache-2.0
#include "core/commands/completion.h"

#include <algorithm>
#include <optional>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/options.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/commands/commands.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {
namespace {

/// Removes the names of a command or group from the front of `args`. Returns null if there are
/// none.
const Command* take_command(Strings& args) {
  const Command* command = nullptr;
  std::span<const Command> level = commands();
  for (; !args.empty(); args.erase(args.begin())) {
    const auto next = std::find_if(level.begin(), level.end(), [&](const Command& each) {
      return is_called(each, args.front());
    });
    if (next == level.end()) {
      break;
    }
    command = &*next;
    level = command->verbs.empty() ? command->commands : command->verbs;
  }
  return command;
}

void add_options_of(const Command& command, Strings& found) {
  for (const OptionSpec& each : command.options) {
    const std::string_view names = each.names;
    found.emplace_back(names.substr(names.rfind(',') + 1));
  }
  found.insert(found.end(), {"--force", "--help"});
  if (command.can_wait) {
    found.emplace_back("--wait");
  }
}

void add_resources(const pugi::xml_node& parent, Strings& found) {
  for (const pugi::xml_node child : parent.children()) {
    if (cib_edit::is_resource(child)) {
      found.push_back(cib_edit::id_of(child));
      add_resources(child, found);
    }
  }
}

/// "NAME=" of each option, or "NAME=VALUE" of the one whose value is being typed.
void add_options_of(cib::OptionOwner owner, const std::string& typed, Strings& found) {
  const std::size_t equals = typed.find('=');
  if (equals == std::string::npos) {
    for (const cib::Option& option : cib::options_of(owner)) {
      found.push_back(std::string(option.name) + "=");
    }
    return;
  }
  const std::string name = typed.substr(0, equals);
  if (const cib::Option* const option = cib::find_option(owner, name)) {
    for (const std::string_view value : cib::words_of(option->kind)) {
      found.push_back(name + "=" + std::string(value));
    }
    if (option->kind == cib::ValueKind::boolean) {
      found.insert(found.end(), {name + "=true", name + "=false"});
    }
  }
}

/// Derives the completions from the syntax in the help.
void add_arguments_of(const Command& command, const Snapshot& at, const std::string& typed,
                      Strings& found) {
  const std::string_view may_follow = command.args;
  const auto mentions = [&](const char* word) { return may_follow.contains(word); };
  if (mentions("ID") || mentions("RESOURCE") || mentions("GROUP")) {
    add_resources(cib_edit::section(at.cib, "resources"), found);
  }
  if (mentions("NODE")) {
    const Strings nodes = cib_edit::all_node_names(at.cib);
    found.insert(found.end(), nodes.begin(), nodes.end());
  }
  if (command.sets) {
    add_options_of(*command.sets, typed, found);
  }
}

/// Fence agents are named without their class. Resource agents may also be named by type alone.
void add_agents(const Strings& names, bool is_fencing, const std::string& typed, Strings& found) {
  for (const std::string& name : names) {
    if (name.starts_with("stonith:") != is_fencing) {
      continue;
    }
    if (!is_fencing) {
      found.push_back(name);
    }
    if (is_fencing || (!typed.empty() && name.starts_with("ocf:"))) {
      found.push_back(name.substr(name.rfind(':') + 1));
    }
  }
}

void add_parameters(const Result<agent::AgentInfo>& info, const std::string& typed,
                    Strings& found) {
  if (!info) {
    return;
  }
  for (const agent::ParameterInfo& parameter : info->parameters) {
    const std::string key = parameter.name + "=";
    if (typed.starts_with(key)) {
      for (const std::string& value :
           parameter.type == "boolean" ? Strings{"false", "true"} : parameter.options) {
        found.push_back(key + value);
      }
    } else if (!parameter.deprecated) {
      found.push_back(key);
    }
  }
}

/// The index of the argument AGENT in the synopsis.
std::optional<std::size_t> agent_position(const Command& command) {
  std::string_view synopsis = command.args;
  for (std::size_t position = 0; !synopsis.empty(); ++position) {
    if (take_until(synopsis, ' ') == "AGENT") {
      return position;
    }
  }
  return std::nullopt;
}

/// Returns false if the cursor is not at an agent or among its parameters.
bool add_agent_completions(const Command& command, const Snapshot& at, const AgentLookup& agents,
                           bool is_fencing, Strings args, const std::string& typed,
                           Strings& found) {
  // Parameters end at the first keyword, such as "op" or "meta".
  std::erase_if(args, [](const std::string& word) { return word.contains('='); });
  const auto position = agent_position(command);
  if (position == args.size()) {
    add_agents(agents.names(), is_fencing, typed, found);
    return true;
  }
  if (position && *position + 1 == args.size() && is_called(command, "create")) {
    add_parameters(agents.describe((is_fencing ? "stonith:" : "") + args.back()), typed, found);
    return true;
  }
  const pugi::xml_node resource = is_called(command, "update") && args.size() == 1
                                      ? cib_edit::find_resource(at.cib, args[0])
                                      : pugi::xml_node();
  if (resource.attribute("type").empty()) {
    return false;
  }
  const model::AgentName name{resource.attribute("class").value(),
                              resource.attribute("provider").value(),
                              resource.attribute("type").value()};
  add_parameters(agents.describe(name.text()), typed, found);
  return true;
}

}  // namespace

Strings completions(const Snapshot& at, const AgentLookup& agents, const std::string& line) {
  std::istringstream text(line);
  std::string typed;
  text >> typed;  // the program
  Strings args;
  while (text >> typed) {
    args.push_back(typed);
  }
  if (args.empty() || line.ends_with(' ')) {
    typed.clear();
  } else {
    args.pop_back();
  }
  while (args.size() >= 2 && args.front().starts_with('-')) {  // "-f FILE", "--socket PATH"
    args.erase(args.begin(), args.begin() + (args.front().starts_with("--plan") ? 1 : 2));
  }
  if (!args.empty() && args.front() == "help") {
    args.erase(args.begin());
  }
  const bool is_fencing = !args.empty() && args.front() == "stonith";
  const Command* const command = take_command(args);
  Strings found;
  if (command == nullptr && !args.empty() && !args.front().starts_with('-')) {
    return found;  // The argument is unknown.
  }
  const auto offer = [&](std::span<const Command> level) {
    for (const Command& each : level) {
      const Strings names = each.unlisted ? Strings() : names_of(each);
      found.insert(found.end(), names.begin(), names.end());
    }
  };
  if (command == nullptr) {
    offer(commands());
  } else {
    offer(command->commands);
    offer(command->verbs);
  }
  if (command != nullptr && typed.starts_with('-')) {
    add_options_of(*command, found);
  } else if (command != nullptr &&
             !add_agent_completions(*command, at, agents, is_fencing, args, typed, found)) {
    add_arguments_of(*command, at, typed, found);
  }
  std::erase_if(found, [&](const std::string& word) { return !word.starts_with(typed); });
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

}  // namespace mainstay::cli
