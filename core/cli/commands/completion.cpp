// SPDX-License-Identifier: Apache-2.0
#include "core/cli/commands/completion.h"

#include <algorithm>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/options.h"
#include "core/cib_edit/cib_index.h"
#include "core/cli/commands/commands.h"

namespace mainstay::cli {
namespace {

/// The command that the words name, or the group where they stand; null: they name none.
const Command* named_command(std::span<const std::string> args) {
  const Command* command = nullptr;
  std::span<const Command> level = commands();
  for (const std::string& word : args) {
    const auto next = std::find_if(level.begin(), level.end(),
                                   [&](const Command& each) { return is_called(each, word); });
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

/// By what the help says may follow.
void add_arguments_of(const Command& command, const Snapshot& at, const std::string& typed,
                      Strings& found) {
  const std::string_view may_follow = command.args;
  const auto mentions = [&](const char* word) {
    return may_follow.find(word) != std::string_view::npos;
  };
  if (mentions("ID") || mentions("RESOURCE") || mentions("GROUP")) {
    add_resources(cib_edit::section(at.cib, "resources"), found);
  }
  if (mentions("NODE")) {
    const Strings nodes = cib_edit::node_names(at.cib);
    found.insert(found.end(), nodes.begin(), nodes.end());
  }
  if (command.sets) {
    add_options_of(*command.sets, typed, found);
  }
}

}  // namespace

Strings completions(const Snapshot& at, const std::string& line) {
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
    args.erase(args.begin(), args.begin() + 2);
  }
  if (!args.empty() && args.front() == "help") {
    args.erase(args.begin());
  }
  const Command* const command = named_command(args);
  Strings found;
  if (command == nullptr && !args.empty() && !args.front().starts_with('-')) {
    return found;  // nobody knows what that is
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
  } else if (command != nullptr) {
    add_arguments_of(*command, at, typed, found);
  }
  std::erase_if(found, [&](const std::string& word) { return !word.starts_with(typed); });
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

}  // namespace mainstay::cli
