// SPDX-License-Identifier: Apache-2.0
// in_current_syntax(): accepts the syntax of older pcs versions, and options in any position.
#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>

#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/mistakes.h"
#include "core/commands/commands.h"

namespace mainstay::cli {
namespace {

struct Older {
  std::string_view was;
  std::string_view is;
  bool alone = false;  ///< only where nothing follows
};

/// The first that fits counts.
constexpr auto kOlder = std::to_array<Older>({
    {"cluster pcsd-status", "status pcsd"},
    {"cluster quorum", "quorum"},
    {"cluster remote-node add", "cluster node add-guest"},
    {"cluster remote-node remove", "cluster node remove-guest"},
    {"cluster standby", "node standby"},
    {"cluster uidgid rm", "cluster uidgid remove"},
    {"cluster unstandby", "node unstandby"},
    {"pcsd clear-auth", "host deauth"},
    {"pcsd deauth", "host deauth"},
    {"pcsd status", "status pcsd"},
    {"resource show --groups", "resource group list"},
    {"resource show --hide-inactive", "resource status --hide-inactive"},
    {"resource show", "resource status", true},
    {"status booth", "booth status"},
    {"status groups", "resource group list"},
    {"status qdevice", "qdevice status"},
    {"status status", "status"},
    {"stonith show", "stonith status", true},
    {"stonith show", "stonith config"},
});

Strings split(std::string_view text) {
  Strings args;
  while (!text.empty()) {
    args.emplace_back(take_until(text, ' '));
  }
  return args;
}

bool begins(const Strings& args, std::string_view beginning) {
  for (auto word = args.begin(); !beginning.empty(); ++word) {
    if (word == args.end() || *word != take_until(beginning, ' ')) {
      return false;
    }
  }
  return true;
}

std::string_view name_of_option(std::string_view word) {
  return word.substr(0, word.find('='));
}

/// Where an option of `cluster setup` before pcs 0.10 stands now; empty: it is none of them.
std::string_view section_of_setup(std::string_view option) {
  if (cib::is_one_of(option, {"--token", "--token_coefficient", "--join", "--consensus",
                              "--miss_count_const", "--fail_recv_const"})) {
    return "totem";
  }
  if (cib::is_one_of(option, {"--wait_for_all", "--auto_tie_breaker", "--last_man_standing",
                              "--last_man_standing_window"})) {
    return "quorum";
  }
  return option == "--transport" ? "transport" : "";
}

/// "--token 10000" and its like, and "node1,node1-alt".
Strings setup_in_current_syntax(const Strings& typed) {
  Strings today;
  std::map<std::string_view, Strings> sections;
  for (auto word = typed.begin(); word != typed.end(); ++word) {
    const std::string_view name = name_of_option(*word);
    const std::string_view section = section_of_setup(name);
    const bool is_whole = name != *word;
    if (!section.empty() && (is_whole || std::next(word) != typed.end())) {
      const std::string value = is_whole ? word->substr(name.size() + 1) : *++word;
      sections[section].push_back(
          section == "transport" ? value : formatted("{}={}", name.substr(2), value));
    } else if (word->contains(',') && !is_whole) {
      today.push_back(word->substr(0, word->find(',')));
      for (std::string_view addresses = *word; !addresses.empty();) {
        today.push_back("addr=" + std::string(take_until(addresses, ',')));
      }
    } else {
      today.push_back(*word);
    }
  }
  for (const auto& [section, options] : sections) {
    today.emplace_back(section);
    today.insert(today.end(), options.begin(), options.end());
  }
  return today;
}

void replace_older(Strings& typed) {
  for (const Older& older : kOlder) {
    if (!begins(typed, older.was)) {
      continue;
    }
    if (const std::size_t length = split(older.was).size();
        !older.alone || typed.size() == length) {
      const Strings is = split(older.is);
      typed.insert(typed.erase(typed.begin(), typed.begin() + std::ptrdiff_t(length)), is.begin(),
                   is.end());
      break;
    }
  }
  if (begins(typed, "cluster setup")) {
    typed = setup_in_current_syntax(typed);
  }
}

/// Whether the option takes a value in the first of the commands, or of those below them, that has
/// it. Nothing: none of them has it.
std::optional<bool> takes_value_in(CommandList all, std::string_view option) {
  for (const Command& command : all) {
    for (const OptionSpec& spec : command.options) {
      for (std::string_view names = spec.names; !names.empty();) {
        if (take_until(names, ',') == option) {
          return spec.kind != OptionSpec::Kind::flag;
        }
      }
    }
    if (const auto below = takes_value_in(command.commands, option)) {
      return below;
    }
  }
  return std::nullopt;
}

bool is_condition(std::string_view option) {
  return cib::is_one_of(option,
                        {"--socket", "--if-version", "--if-plan", "--once", "--idempotency-key"});
}

/// Whether the argument after `option` is its value. `chosen` has the command that the preceding
/// words name, or all commands.
bool needs_next_argument(CommandList chosen, const std::string& option) {
  const auto takes_value = [chosen](const std::string& name) {
    if (name == "-f" || name == "--request-timeout" || is_condition(name)) {
      return true;
    }
    const auto known = takes_value_in(chosen, name);
    return known ? *known
                 : takes_value_in(commands(), name).value_or(!section_of_setup(name).empty());
  };
  if (option.starts_with("--")) {
    return takes_value(option);
  }
  // In "-Sx", the first letter that takes a value ends the options.
  const auto letter = std::find_if(option.begin() + 1, option.end(), [&](char each) {
    return takes_value({'-', each});
  });
  return option.end() - letter == 1;
}

/// "-10" and "-INFINITY" are scores. So is crmsh's "-inf", for which the command names the remedy.
bool is_option(const std::string& argument) {
  return argument.size() > 1 && argument[0] == '-' && !cib::fits(cib::ValueKind::count, argument) &&
         !lower_case(argument).starts_with("-inf");
}

/// The arguments of a command line, each kind in the order in which it was typed.
struct SortedArguments {
  Strings of_program;  ///< options of the program, with their values
  Strings words;       ///< the command and its arguments
  Strings of_command;  ///< all other options, with their values
};

/// Adds the option at `first`, with its value. Returns the last argument that it took.
Strings::const_iterator take_option(SortedArguments& sorted, CommandList chosen,
                                    Strings::const_iterator first, Strings::const_iterator end) {
  const std::string_view name = name_of_option(*first);
  const bool needs_value = needs_next_argument(chosen, *first);
  const bool has_value = needs_value && std::next(first) != end;
  const bool is_own = needs_value == has_value && (name == "-f" || name == "--plan" ||
                                                   (sorted.words.empty() && is_condition(name)));
  const auto last = has_value ? std::next(first) : first;
  // These two control how pcs communicates with pcsd.
  if (name != "--debug" && name != "--request-timeout") {
    Strings& options = is_own ? sorted.of_program : sorted.of_command;
    options.insert(options.end(), first, std::next(last));
  }
  return last;
}

/// With --master or --clone, pcs 0.9 gave the values after "meta" to the clone. The primitive
/// inherits the others from it, so only the clone's own options must move.
void move_clone_options(Strings& words, const std::string& keyword) {
  Strings kept;
  Strings moved;
  bool is_meta = false;
  for (std::string& word : words) {
    is_meta = word.contains('=') ? is_meta : word == "meta";
    const bool moves = is_meta && cib_edit::is_only_for_clones(std::string(name_of_option(word)));
    (moves ? moved : kept).push_back(std::move(word));
  }
  // The ID of the resource may be the same word.
  const auto after_keyword = std::find(kept.rbegin(), kept.rend(), keyword).base();
  kept.insert(std::find_if(after_keyword, kept.end(),
                           [](const std::string& word) {
                             return cib::is_one_of(word, {"meta", "op"});
                           }),
              moved.begin(), moved.end());
  words = std::move(kept);
}

SortedArguments sort_arguments(const Strings& typed) {
  SortedArguments sorted;
  CommandList chosen = commands();
  CommandList below = chosen;
  bool options_ended = false;
  std::string clone_keyword;
  const auto add_word = [&](const std::string& word) {
    sorted.words.push_back(word.size() > 1 && word[0] == '-' ? kShield + word : word);
    const auto named =
        std::ranges::find_if(below, [&](const Command& each) { return is_called(each, word); });
    chosen = named == below.end() ? chosen : CommandList(named, 1);
    below = named == below.end() ? CommandList() : named->commands;
  };
  for (auto argument = typed.begin(); argument != typed.end(); ++argument) {
    if (options_ended || !is_option(*argument)) {
      add_word(*argument);
    } else if (*argument == "--") {
      options_ended = true;
    } else if (cib::is_one_of(*argument, {"--clone", "--master"}) &&
               begins(sorted.words, "resource create")) {
      clone_keyword = argument->substr(2);
      add_word(clone_keyword);
    } else {
      argument = take_option(sorted, chosen, argument, typed.end());
    }
  }
  if (!clone_keyword.empty()) {
    move_clone_options(sorted.words, clone_keyword);
  }
  return sorted;
}

}  // namespace

Strings in_current_syntax(const Strings& typed) {
  auto [line, words, options] = sort_arguments(typed);
  const auto third = words.begin() + std::min<std::ptrdiff_t>(2, std::ssize(words));
  if (const auto help = std::find(words.begin(), third, "help"); help != third) {
    words.erase(help);
    options.emplace_back("--help");
  }
  std::ranges::move(options, std::back_inserter(words));
  replace_older(words);
  std::ranges::move(words, std::back_inserter(line));
  return line;
}

}  // namespace mainstay::cli
