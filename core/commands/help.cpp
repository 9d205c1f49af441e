// SPDX-License-Identifier: Apache-2.0
#include "core/commands/help.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/base/format.h"
#include "core/client/planned.h"
#include "core/commands/commands.h"

namespace mainstay::cli {
namespace {

constexpr std::size_t kHelpWidth = 100;
constexpr std::size_t kHelpIndent = 26;  ///< of descriptions in lists

Strings split_at(std::string_view text, char separator) {
  Strings parts;
  while (!text.empty()) {
    parts.emplace_back(take_until(text, separator));
  }
  return parts;
}

/// Appends `text` to `line`, and continues on further lines with this indentation.
std::string wrap_after(std::string line, std::string_view text, std::size_t indent) {
  std::string lines;
  const char* gap = "";
  for (const std::string& word : split_at(text, ' ')) {
    if (*gap != '\0' && line.size() + 1 + word.size() > kHelpWidth) {
      lines += line + "\n";
      line = std::string(indent, ' ') + word;
    } else {
      line += gap + word;
    }
    gap = " ";
  }
  return lines + line + "\n";
}

std::string list_entry(const std::string& name, std::string_view text) {
  std::string head = "  " + name;
  const bool has_own_line = head.size() + 2 > kHelpIndent;
  const std::string before = has_own_line ? head + "\n" : "";
  head.resize(has_own_line ? 0 : head.size());
  head.resize(kHelpIndent, ' ');
  return before + wrap_after(head, text, kHelpIndent);
}

std::string option_entry(const OptionSpec& option) {
  const bool is_required = option.kind == OptionSpec::Kind::required_value;
  return list_entry(join(split_at(option.names, ','), ", ") +
                        (option.kind == OptionSpec::Kind::flag ? "" : " VALUE"),
                    std::string(option.text) + (is_required ? " (required)" : ""));
}

Strings extended(Strings path, const Command& command) {
  path.push_back(names_of(command).front());
  return path;
}

void add_usage(const Command& command, const Strings& path, Strings& lines) {
  const std::string name = path.empty() ? "mainstay" : "mainstay " + join(path, " ");
  if (command.run.is_set && *command.args == '\0') {
    lines.push_back(name + " [OPTION]…");
  }
  for (const std::string& form : split_at(command.run.is_set ? command.args : "", '\n')) {
    lines.push_back(formatted("{} {} [OPTION]…", name, form));
  }
  if (!command.commands.empty()) {
    lines.push_back(name + " COMMAND [ARGUMENT]… [OPTION]…");
  }
  for (const Command& verb : command.verbs) {
    if (!verb.unlisted) {
      add_usage(verb, extended(path, verb), lines);
    }
  }
}

std::string command_list(CommandList list) {
  std::string text;
  std::string_view heading;
  for (const Command& command : list) {
    const std::string_view own =
        text.empty() && *command.heading == '\0' ? "Commands" : command.heading;
    if (!own.empty() && own != heading) {
      heading = own;
      text += formatted("\n{}:\n", heading);
    }
    if (std::string_view description = command.text; !command.unlisted) {
      text += list_entry(join(names_of(command), ", "), take_until(description, '\n'));
    }
  }
  return text;
}

/// Verbs have no help of their own, so this list has their whole descriptions.
std::string verb_list(CommandList verbs, const Strings& path) {
  std::string text;
  for (const Command& verb : verbs) {
    if (verb.unlisted) {
      continue;
    }
    Strings names = path;
    names.push_back(join(names_of(verb), ", "));
    std::string name = join(names, " ");
    for (const std::string& line : split_at(verb.text, '\n')) {
      text += list_entry(std::exchange(name, ""), line);
    }
    text += verb_list(verb.verbs, extended(path, verb));
  }
  return text;
}

std::string option_list(const Command& command) {
  std::string text;
  for (const OptionSpec& option : command.options) {
    text += option_entry(option);
  }
  if (command.can_wait) {
    text += option_entry(kWaitOption);
  }
  return text.empty() ? "" : "\nOptions:\n" + text;
}

std::string global_option_list() {
  std::string text = "\nGlobal options:\n";
  for (const OptionSpec& option :
       {kCibFileOption, kForceOption, kPlanOption, kSocketOption, kIfVersionOption, kIfPlanOption,
        kIdempotencyOption,
        OptionSpec{"-h,--help", "Print this help and exit", OptionSpec::Kind::flag},
        OptionSpec{"--version", "Print the version and exit", OptionSpec::Kind::flag}}) {
    text += option_entry(option);
  }
  return text;
}

/// With those of its verbs. A group without examples shows that of its first command.
Strings shown_examples(const Command& command, const Strings& path) {
  Strings lines = examples_of(command, path);
  for (const Command& verb : command.verbs) {
    const Strings more = shown_examples(verb, extended(path, verb));
    lines.insert(lines.end(), more.begin(), more.end());
  }
  if (lines.empty() && !command.commands.empty()) {
    return shown_examples(command.commands.front(), extended(path, command.commands.front()));
  }
  return lines;
}

std::string usage_text(const Command& command, const Strings& path) {
  Strings usage;
  add_usage(command, path, usage);
  std::string text;
  for (const std::string& line : usage) {
    text += wrap_after(text.empty() ? "Usage: " : "       ", line, 11);
  }
  return text;
}

}  // namespace

std::string syntax_text(const Strings& path) {
  constexpr std::size_t kMaxExamples = 4;
  const Command& command = command_at(path);
  std::string text = usage_text(command, path);
  Strings examples = shown_examples(command, path);
  examples.resize(std::min(examples.size(), kMaxExamples));
  for (const std::string& example : examples) {
    text += formatted("Example: {}\n", example);
  }
  text.resize(text.size() - (text.empty() ? 0 : 1));
  return text;
}

Strings examples_of(const Command& command, const Strings& path) {
  Strings lines = split_at(command.example, '\n');
  std::erase_if(lines, [&](const std::string& line) {
    return !path.empty() && (line + " ").find(" " + join(path, " ") + " ") == std::string::npos;
  });
  return lines;
}

std::string help_text(const Strings& path) {
  const Command program{
      .names = "mainstay",
      .text = "Configure, control and monitor a mainstay high-availability cluster",
      .example =
          "mainstay status\nmainstay --plan node standby node1\nmainstay help resource create",
      .commands = commands()};
  const Command& command = path.empty() ? program : command_at(path);

  std::string text = usage_text(command, path);
  const Strings description = split_at(command.text, '\n');
  for (std::size_t i = 0; i < description.size(); ++i) {
    text += (i < 2 ? "\n" : "") + wrap_after("", description[i] + (i == 0 ? "." : ""), 0);
  }
  text += command_list(command.commands);
  if (const std::string verbs = verb_list(command.verbs, {}); !verbs.empty()) {
    text += "\nCommands:\n" + verbs;
  }
  text += path.empty() ? global_option_list() : option_list(command);
  if (const Strings examples = shown_examples(command, path); !examples.empty()) {
    text += "\nExamples:\n  " + join(examples, "\n  ") + "\n";
  }
  return path.empty() ? text : text + "\nRun 'mainstay --help' for the global options.\n";
}

}  // namespace mainstay::cli
