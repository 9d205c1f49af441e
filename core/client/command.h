// SPDX-License-Identifier: Apache-2.0
// A command as a value: its names, help, options and handler.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <stdexcept>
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

/// The arguments and options of a command.
struct CommandArgs {
  Strings args;     ///< that belong to no switch
  Options options;  ///< "group" → "web"; a flag has "true"
  bool force = false;

  bool has(const std::string& key) const { return options.contains(key); }
  /// Empty where it was not given.
  std::string value_of(const std::string& key) const {
    const auto found = options.find(key);
    return found == options.end() ? std::string() : found->second;
  }
};

/// A text to print, or a change to apply.
using CommandResult = std::variant<std::string, CibChange>;

template <class T>
Result<CommandResult> answer(Result<T> result) {
  return result ? Result<CommandResult>(CommandResult(std::move(*result)))
                : Result<CommandResult>(result.error());
}

struct Invocation;

/// The function that runs a command; none for a mere group.
struct Handler {
  /// Computes a text or a change from the CIB alone. The dispatcher prints or applies it.
  using Pure = Result<CommandResult> (*)(const Snapshot&, const CommandArgs&);
  /// Uses files, agents or other hosts, or waits for the cluster. Returns the exit code.
  using Effectful = int (*)(const Invocation&);

  constexpr Handler() = default;
  constexpr Handler(Pure function)
      : pure(function), is_set(true), allowed_remotely(true), supports_dry_run(true) {}
  constexpr Handler(Effectful function) : effectful(function), is_set(true) {}

  Pure pure = nullptr;
  Effectful effectful = nullptr;
  bool is_set = false;
  bool allowed_remotely = false;  ///< through the REST API and the web UI
  bool supports_dry_run = false;  ///< --plan
};

/// For a handler that only queries or changes the cluster, and changes no file and no other host.
constexpr Handler remote(Handler::Effectful function) {
  Handler handler = function;
  handler.allowed_remotely = true;
  return handler;
}

/// For a handler that calls look_before() or apply_as_agreed() before it has any effect.
constexpr Handler with_dry_run(Handler handler) {
  handler.supports_dry_run = true;
  return handler;
}

constexpr Handler remote_with_dry_run(Handler::Effectful function) {
  return with_dry_run(remote(function));
}

/// A command, or a group of them.
struct Command {
  const char* names;         ///< "delete,remove": the usual one first
  const char* text;          ///< a one-line summary; further lines describe the command
  const char* args = "";     ///< the synopsis, one line for each form: "ID [ID]…"
  const char* example = "";  ///< whole command lines, one on each line
  Handler run = {};
  std::span<const OptionSpec> options = {};
  bool can_wait = false;                      ///< for the cluster to settle
  bool needs_cib = true;                      ///< else `run` takes any snapshot
  std::optional<cib::OptionOwner> sets = {};  ///< whose options may follow
  std::span<const Command> commands = {};     ///< of a group, which may be a command itself
  /// Commands that the first word may choose, where other words may stand there, too: "constraint
  /// location add …" and "constraint location VIP prefers …". They take no other switches than it.
  std::span<const Command> verbs = {};
  bool unlisted = false;     ///< only programs type it, or it is not there: help does not name it
  const char* heading = "";  ///< see with_heading()
};

/// In the help of its group, the heading stands above this row and those that follow it.
constexpr Command with_heading(const char* heading, Command row) {
  row.heading = heading;
  return row;
}

using CommandList = std::span<const Command>;

/// Initializes a constexpr table, which does not compile if a row has neither a handler nor
/// subcommands.
template <std::size_t kRows>
// NOLINTNEXTLINE(*-c-arrays): only an array lets the compiler count the rows
constexpr std::array<Command, kRows> command_table(const Command (&rows)[kRows]) {
  for (const Command& row : rows) {
    if (!row.run.is_set && row.commands.empty() && row.verbs.empty()) {
      throw std::logic_error("this command has no handler");
    }
  }
  return std::to_array(rows);
}

/// "delete" and "remove".
Strings names_of(const Command& command);
bool is_called(const Command& command, const std::string& word);

/// The command that the words choose, and what is left of them.
const Command& choose_verb(const Command& command, Strings& args);

}  // namespace mainstay::cli
