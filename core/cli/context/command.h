// SPDX-License-Identifier: Apache-2.0
// A command as a value: how it is called, and the function of values that it is.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include "core/base/result.h"
#include "core/cib/options.h"
#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/snapshot.h"
#include "core/cib_edit/words.h"

namespace mainstay::cli {

using cib_edit::CibChange;
using cib_edit::Snapshot;

/// An option of a command on its line.
struct OptionSpec {
  enum class Kind : std::uint8_t { flag, value, required_value };

  const char* names;  ///< "--group", "-x,--xml-file"; the last one is its key in CommandArgs
  const char* text;
  Kind kind = Kind::value;
};

/// What was said to a command.
struct CommandArgs {
  Words words;       ///< that belong to no switch
  Options switches;  ///< "group" → "web"; a flag has "true"
  bool force = false;

  bool has(const std::string& key) const { return switches.contains(key); }
  /// Empty where it was not given.
  std::string value_of(const std::string& key) const {
    const auto found = switches.find(key);
    return found == switches.end() ? std::string() : found->second;
  }
};

/// What a command comes to: a text to be shown, or a change that is still to be made.
using CommandResult = std::variant<std::string, CibChange>;

template <class T>
Result<CommandResult> answer(Result<T> result) {
  return result ? Result<CommandResult>(CommandResult(std::move(*result)))
                : Result<CommandResult>(result.error());
}

/// A command, or a group of them. One without `run` needs more than values, such as other hosts,
/// agents or a wait for the cluster: who offers it brings that along.
struct Command {
  const char* names;  ///< "delete,remove": the usual one first
  const char* text;
  const char* words = "";  ///< what may follow: "ID [ID]…"
  Result<CommandResult> (*run)(const Snapshot&, const CommandArgs&) = nullptr;
  std::span<const OptionSpec> switches = {};
  bool can_wait = false;                      ///< for the cluster to settle
  bool needs_cib = true;                      ///< else `run` takes any snapshot
  std::optional<cib::OptionOwner> sets = {};  ///< whose options may follow
  std::span<const Command> commands = {};     ///< of a group, which may be a command itself
  /// Commands that the first word may choose, where other words may stand there, too: "constraint
  /// location add …" and "constraint location VIP prefers …". They take no other switches than it.
  std::span<const Command> verbs = {};
  bool unlisted = false;  ///< only programs type it, or it is not there: help does not name it
};

/// "delete" and "remove".
Words names_of(const Command& command);
bool is_called(const Command& command, const std::string& word);

/// The command that the words choose, and what is left of them.
const Command& choose_verb(const Command& command, Words& words);

}  // namespace mainstay::cli
