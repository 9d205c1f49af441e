// SPDX-License-Identifier: Apache-2.0
// in_todays_words(): what the older pcs said, and options where pcs takes them: anywhere.
#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <string_view>

#include "core/cib/value_kind.h"
#include "core/cli/commands/commands.h"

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

/// Takes out what is said to the program and not to a command, with its values.
Strings take_own_options(Strings& typed) {
  Strings own;
  Strings rest;
  for (auto word = typed.begin(); word != typed.end(); ++word) {
    const std::string_view name = name_of_option(*word);
    const bool is_own =
        *word == "-f" || (name == "--plan" && std::ranges::count(rest, "--") == 0) ||
        (rest.empty() && cib::is_one_of(name, {"--socket", "--if-version", "--if-plan", "--once",
                                               "--idempotency-key"}));
    const bool has_value = is_own && name == *word && name != "--plan";
    if (!is_own || (has_value && std::next(word) == typed.end())) {
      rest.push_back(*word);
      continue;
    }
    own.push_back(*word);
    if (has_value) {
      own.push_back(*++word);
    }
  }
  typed = std::move(rest);
  return own;
}

/// "--group NAME" and its like go to the end from among the two words that name a command.
void put_values_last(Strings& typed) {
  for (std::size_t at = 0; at < 2 && at + 2 < typed.size(); ++at) {
    const std::string_view name = name_of_option(typed[at]);
    if (cib::is_one_of(name, {"--group", "--name", "--output-format", "--corosync_conf"})) {
      const auto option = typed.begin() + static_cast<std::ptrdiff_t>(at);
      std::rotate(option, option + (name == typed[at] ? 2 : 1), typed.end());
    }
  }
}

/// Flags that stand among the words that name a command go behind all others.
void put_flags_last(Strings& typed) {
  const auto is_flag = [](const std::string& word) {
    return cib::is_one_of(
        name_of_option(word),
        {"--all", "--brief", "--config", "--disabled", "--enable", "--force", "--full", "--groups",
         "--hide-inactive", "--local", "--monitor", "--promoted", "--safe", "--simulate",
         "--skip-offline", "--start", "--strict", "--wait"});
  };
  std::stable_partition(typed.begin(), std::find(typed.begin(), typed.end(), "--"),
                        [&](const std::string& word) { return !is_flag(word); });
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
    } else if (word->find(',') != std::string::npos && !is_whole) {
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
  if (begins(typed, "resource create")) {
    std::replace(typed.begin(), typed.end(), std::string("--clone"), std::string("clone"));
    std::replace(typed.begin(), typed.end(), std::string("--master"), std::string("master"));
  }
  if (begins(typed, "cluster setup")) {
    typed = setup_in_current_syntax(typed);
  }
}

}  // namespace

Strings in_current_syntax(Strings typed) {
  // What pcs tells of its own work and waits for is its daemon's.
  std::erase_if(typed, [](const std::string& word) {
    return word == "--debug" || word.starts_with("--request-timeout=");
  });
  Strings line = take_own_options(typed);
  put_flags_last(typed);
  put_values_last(typed);
  const auto third = typed.begin() + std::min<std::ptrdiff_t>(2, std::ssize(typed));
  if (const auto help = std::find(typed.begin(), third, "help"); help != third) {
    typed.erase(help);
    typed.emplace_back("--help");
  }
  replace_older(typed);
  std::ranges::move(typed, std::back_inserter(line));
  return line;
}

}  // namespace mainstay::cli
