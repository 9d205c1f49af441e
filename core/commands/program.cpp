// SPDX-License-Identifier: Apache-2.0
// The command line: made of the commands as values, read, and carried out.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <span>
#include <string_view>

#include "core/base/check.h"
#include "core/base/command_line.h"
#include "core/base/format.h"
#include "core/base/saved_state.h"
#include "core/cib/value_kind.h"
#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/client/name_suggestion.h"
#include "core/client/planned.h"
#include "core/client/remote_session.h"
#include "core/commands/command_hints.h"
#include "core/commands/commands.h"
#include "core/commands/help.h"
#include "core/commands/pcs_version.h"
#include "core/hosts/pcsd_files.h"
#include "core/hosts/secrets.h"

namespace mainstay::cli {
namespace {

/// The selected command and its arguments.
struct Choice {
  Invocation invocation;
  const Command* command = nullptr;
  std::string path;  ///< "resource create"
};

void uncover(std::string& word) {
  if (word.starts_with(kShield)) {
    word.erase(0, 1);
  }
}

/// As with pcs, the file may be named anywhere on the command line.
void add_cib_file(Grammar grammar, Invocation& invocation) {
  grammar.add_option(kCibFileOption.names, invocation.cib_file, kCibFileOption.text);
}

/// "xml-file" of "-x,--xml-file".
std::string key_of(std::string_view names) {
  const std::string_view last = names.substr(names.rfind(',') + 1);
  return std::string(last.substr(last.find_first_not_of('-')));
}

void add_options(Grammar grammar, Invocation& invocation, const Command& command) {
  for (const OptionSpec& one : command.options) {
    const auto keep = [&invocation, key = key_of(one.names)](const std::string& value) {
      invocation.options[key] = value;
    };
    if (one.kind == OptionSpec::Kind::flag) {
      grammar.add_flag(
          one.names, [keep] { keep("true"); }, one.text);
    } else {
      const OptionRule rule = grammar.add_option(one.names, keep, one.text);
      if (one.kind == OptionSpec::Kind::required_value) {
        rule.required();
      }
    }
  }
}

/// The words that are still to be read.
using Rest = std::span<const std::string>;

void add(Grammar parent, Choice& choice, const Command& command, const std::string& above,
         Rest rest);

/// The one that the next word calls, else all: to build all of them takes longer than most run.
void add_some(Grammar parent, Choice& choice, std::span<const Command> all,
              const std::string& above, Rest rest) {
  static const Strings unknown = {""};  // whichever is chosen then has all its commands
  const auto named = std::ranges::find_if(all, [&](const Command& command) {
    return !rest.empty() && is_called(command, rest.front());
  });
  for (const Command& each : named == all.end() ? all : std::span(named, 1)) {
    add(parent, choice, each, above, named == all.end() ? Rest(unknown) : rest.subspan(1));
  }
}

void add(Grammar parent, Choice& choice, const Command& command, const std::string& above,
         Rest rest) {
  const std::string path = above + names_of(command).front();
  const auto choose = [&choice, &command, path] {
    choice.command = &command;
    choice.path = path;
  };
  const bool can_run = command.run.is_set;
  if (!command.commands.empty()) {
    const auto fill = [&choice, &command, path, rest, can_run](Grammar group) {
      add_cib_file(group, choice.invocation);
      add_options(group, choice.invocation, command);
      if (!can_run || !rest.empty()) {
        add_some(group, choice, command.commands, path + " ", rest);
      }
    };
    parent.add_group(command.names, command.text, fill,
                     can_run ? std::function<void()>(choose) : nullptr);
    return;
  }
  MAINSTAY_CHECK(can_run);
  const Grammar added = parent.add_command(command.names, command.text, choose);
  if (*command.args != '\0' || !command.verbs.empty()) {
    added.add_words(choice.invocation.args, command.args);
  }
  add_cib_file(added, choice.invocation);
  added.add_flag(kForceOption.names, choice.invocation.force, kForceOption.text);
  add_options(added, choice.invocation, command);
  if (command.can_wait) {
    added.add_flag("--wait{3600}", choice.invocation.wait, kWaitOption.text);
  }
}

/// Without "-f FILE" and the like, which stand in front.
Rest command_in(const Strings& arguments) {
  Rest rest = arguments;
  while (rest.size() > 1 && rest.front().starts_with('-')) {
    const bool is_whole = rest.front().contains('=') || rest.front() == "--plan";
    rest = rest.subspan(is_whole ? 1 : 2);
  }
  return rest;
}

/// "resource defaults" with the arguments "set create" is "resource defaults set create".
void choose_verbs(Choice& choice) {
  const Strings output = choice.invocation.args;
  choice.command = &choose_verb(*choice.command, choice.invocation.args);
  const auto chosen = output.size() - choice.invocation.args.size();
  for (std::size_t i = 0; i < chosen; ++i) {
    choice.path += " " + output[i];
  }
}

/// Checked before any change.
std::string wait_error(const Invocation& invocation) {
  if (invocation.wait.empty()) {
    return {};
  }
  if (!invocation.cib_file.empty()) {
    return "Only one of '--wait', '-f' can be used";
  }
  return cib::is_plain_duration(invocation.wait)
             ? ""
             : "'" + invocation.wait + "' is not a valid number of seconds to wait";
}

int run_effectful(const Choice& choice) {
  const Handler& handler = choice.command->run;
  if (!handler.is_set) {
    return print_usage_error("'" + choice.path + "' requires a subcommand");
  }
  if (is_only_planned(choice.invocation) && !handler.supports_dry_run) {
    return print_error(
        fail(Errc::unsupported,
             "'" + choice.path + "' does not support a dry run (--plan); nothing was changed"));
  }
  return handler.effectful(choice.invocation);
}

int run(const Choice& choice) {
  const Invocation& invocation = choice.invocation;
  if (is_remote_session() && !is_allowed_remotely(*choice.command, invocation)) {
    return print_error(
        fail(Errc::permission_denied,
             "'" + choice.path +
                 "' is not available through the REST API or the web UI, because it accesses local "
                 "files or other hosts. Run it in a shell on a node"));
  }
  // Agents that this program runs must use the same daemon. The check above reads the old value.
  if (!invocation.socket.empty()) {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    ::setenv("MAINSTAY_SOCKET", invocation.socket.c_str(), 1);
  }
  if (const auto end = look_for_repetition(invocation)) {
    return *end;
  }
  if (choice.command->run.pure == nullptr) {
    return run_effectful(choice);
  }
  auto snapshot = choice.command->needs_cib ? invocation.cib().load() : Snapshot{.cib = {}};
  if (snapshot && invocation.has("show-secrets")) {
    if (const Status revealed = reveal_secrets(snapshot->cib); !revealed) {
      return print_error(revealed.error());
    }
  }
  // Words that make no sense are named first, whether or not there is a cluster.
  const auto answer =
      choice.command->run.pure(snapshot ? *snapshot : Snapshot{.cib = {}}, invocation);
  if (!answer && is_usage_error(answer.error())) {
    return print_usage_error(answer.error().context);
  }
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const bool is_new_file = choice.command->needs_cib && is_blank_file(invocation.cib_file);
  if (!answer) {
    const int code = print_error(answer.error());
    if (is_new_file && answer.error().code == Errc::not_found) {
      print_notice(formatted("The file {} is missing or empty", invocation.cib_file));
    }
    return code;
  }
  if (is_new_file && !std::holds_alternative<CibChange>(*answer)) {
    return print_error(read_cib_file(invocation.cib_file).error());  // Only a change begins one.
  }
  if (const auto* const text = std::get_if<std::string>(&*answer)) {
    print(*text);
    return kDone;
  }
  MAINSTAY_CHECK(choice.command->needs_cib);  // A change is conditional on the CIB that was read.
  return execute(invocation, *snapshot,
                 builder_for(*choice.command, invocation, *snapshot, std::get<CibChange>(*answer)));
}

std::string suggested_name(const Choice& choice) {
  const Strings missing = missing_names(last_printed_error(), choice.invocation.args);
  const auto snapshot = missing.empty() ? Error{} : choice.invocation.cib().load();
  return snapshot ? name_suggestion(missing, snapshot->cib, choice.path) : "";
}

/// Whether the error is about the arguments, and names no remedy.
bool calls_for_syntax(const Choice& choice, int exit_code) {
  const Error& error = last_printed_error();
  const auto mentions = [&](const std::string& text) { return error.context.contains(text); };
  const bool is_about_input = error.code == Errc::invalid_input || error.code == Errc::not_found ||
                              error.code == Errc::already_exists;
  const bool quotes_argument =
      std::ranges::any_of(choice.invocation.args, [&](const std::string& word) {
        return mentions(word + "'") || mentions("'" + word.substr(0, word.find('=')) + "'");
      });
  return (exit_code == kBadUsage || (is_about_input && quotes_argument)) &&
         !choice.command->unlisted && !is_remote_session() &&
         std::ranges::none_of(std::array{"you mean", "run: ", "Usage:"}, mentions);
}

/// The advice has lines of its own, so that the error keeps the wording of pcs.
void advise(const Choice& choice, int exit_code) {
  const bool has_remedy = last_printed_error().context.contains("run: ");
  const std::string name = exit_code == kFailed && !has_remedy ? suggested_name(choice) : "";
  if (!name.empty()) {
    print_notice(name);
  }
  if (!name.starts_with("Did you mean") && calls_for_syntax(choice, exit_code)) {
    Strings path;
    for (std::string_view rest = choice.path; !rest.empty();) {
      path.emplace_back(take_until(rest, ' '));
    }
    print_notice(syntax_text(path));
  }
}

/// The fault of a command line, with the command that was meant or else the syntax of this one.
std::string explained(const CommandLine::Stop& stop, const Strings& arguments) {
  for (const std::string& word : arguments) {
    const std::string unknown = "unknown command '" + word + "'";
    if (!stop.fault.starts_with(unknown)) {
      continue;
    }
    if (const std::string hint = command_hint(stop.command, word); !hint.empty()) {
      return formatted("{}. {}", unknown, hint);
    }
    if (stop.fault == unknown && stop.command == Strings{"status"}) {
      return formatted("{}. To see one resource, run: mainstay resource status {}", unknown, word);
    }
    if (const std::string meant = synonym_in(stop.command, word); !meant.empty()) {
      Strings path = stop.command;
      path.push_back(meant);
      return formatted("{}; did you mean '{}'?\n{}", unknown, meant, syntax_text(path));
    }
    return stop.fault == unknown ? formatted("{}. The commands are: {}", unknown,
                                             join(command_names(stop.command), ", "))
                                 : stop.fault;
  }
  return stop.command.empty() ? stop.fault : stop.fault + "\n" + syntax_text(stop.command);
}

/// Only root can read the known hosts, and only these commands change them.
void update_pcsd_files(const Choice& choice) {
  const bool may_change =
      std::ranges::any_of(std::array{"host ", "cluster auth", "cluster setup", "cluster node "},
                          [&](const char* prefix) { return choice.path.starts_with(prefix); });
  if (!choice.invocation.is_pcs || !may_change) {
    return;
  }
  const auto hosts = api::read_known_hosts(RebootState::kKnownHosts);
  if (!hosts || (hosts->empty() && !std::filesystem::exists(RebootState::kKnownHosts))) {
    return;
  }
  if (const Status written = mirror_known_hosts(*hosts, kPcsdKnownHostsPath); !written) {
    print_warning(written.error().context);
  }
}

}  // namespace

int run_command_line(int argc, char** argv) {
  if (const auto end = answer_as_pcs({argv, argv + argc})) {
    return *end;
  }
  CommandLine command_line("mainstay", "");
  command_line.set_help([](const Strings& path) { print(help_text(path)); });
  const Grammar app = command_line.grammar();
  Choice choice;
  choice.invocation.is_pcs = argc > 0 && std::filesystem::path(argv[0]).filename() == "pcs";
  command_line.require_command();
  command_line.set_version(MAINSTAY_VERSION);
  add_cib_file(app, choice.invocation);
  app.add_option(kSocketOption.names, choice.invocation.socket, kSocketOption.text)
      .from_environment("MAINSTAY_SOCKET");
  add_conditions(app, choice.invocation);
  const Strings arguments = in_current_syntax({argv + std::min(argc, 1), argv + argc});
  if (arguments != Strings{"--version"}) {
    add_some(app, choice, commands(), "", command_in(arguments));
  }
  if (const auto stop = command_line.read(arguments)) {
    if (stop->served) {
      return kDone;
    }
    Strings command = stop->command;
    command.emplace_back("--help");
    print_error(formatted("{}\nRun 'mainstay {}' for usage.", explained(*stop, arguments),
                          join(command, " ")));
    return stop->command == Strings{"status", "query"} ? kFailed : kBadUsage;  // There, 2 is "no".
  }
  if (choice.command == nullptr) {
    return kBadUsage;
  }
  std::for_each(choice.invocation.args.begin(), choice.invocation.args.end(), uncover);
  choose_verbs(choice);
  choice.invocation.may_begin_cib_file = choice.command->run.supports_dry_run;
  if (const std::string wrong = wait_error(choice.invocation); !wrong.empty()) {
    return print_usage_error(wrong);
  }
  const int exit_code = run(choice);
  update_pcsd_files(choice);
  // Without an error, these codes are results, as those of `status --check` are.
  if ((exit_code == kFailed || exit_code == kBadUsage) && !last_printed_error().context.empty()) {
    advise(choice, exit_code);
  }
  return exit_code;
}

}  // namespace mainstay::cli
