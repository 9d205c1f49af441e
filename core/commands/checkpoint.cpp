// SPDX-License-Identifier: Apache-2.0
// `mainstay config checkpoint …`: the configurations that were before this one.
#include <sys/stat.h>

#include <algorithm>

#include "core/base/unix_time.h"
#include "core/base/write_file.h"
#include "core/cib_store/cib_store.h"
#include "core/client/invocation.h"
#include "core/client/planned.h"
#include "core/client/temporary_directory.h"
#include "core/commands/commands.h"
#include "core/commands/groups.h"
#include "core/hosts/checkpoints.h"

namespace mainstay::cli {
namespace {

/// A number of the list, or "live".
Result<cib::Document> checkpoint(const Invocation& invocation, const std::string& word) {
  if (word == "live") {
    auto now = invocation.cib().load();
    return now ? Result<cib::Document>(std::move(now->cib)) : now.error();
  }
  return load_checkpoint(word);
}

Result<std::string> checkpoint_text(const Invocation& invocation, const std::string& word) {
  auto cib = checkpoint(invocation, word);
  const auto shown = cib ? command_at({"config", "show"})
                               .run.pure({.cib = std::move(*cib), .now = local_now()}, {})
                         : cib.error();
  return shown ? Result<std::string>(std::get<std::string>(*shown)) : shown.error();
}

int list_checkpoints(const Invocation& /*invocation*/) {
  auto all = checkpoints();
  if (!all) {
    return print_error(all.error());
  }
  std::ranges::reverse(*all);
  for (const cib_store::Generation& each : *all) {
    struct stat file {};
    if (::stat(each.path.c_str(), &file) == 0) {
      print(
          formatted("checkpoint {}: date {}\n", each.number,
                    date_text(from_unix_seconds(file.st_mtime), Zone::local, "%Y-%m-%d %H:%M:%S")));
    }
  }
  print(all->empty() ? "No checkpoints available\n" : "");
  return kDone;
}

int view_checkpoint(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'config checkpoint view' requires exactly one checkpoint number");
  }
  const auto text = checkpoint_text(invocation, invocation.args[0]);
  print(text.value_or(""));
  return text ? kDone : print_error(text.error());
}

int compare_checkpoints(const Invocation& invocation) {
  const Strings& args = invocation.args;
  if (args.size() != 2) {
    return print_usage_error(
        "'config checkpoint diff' requires two arguments, each a checkpoint number or 'live'");
  }
  const TemporaryDirectory directory;
  Strings diff = {"diff", "--unchanged-line-format=  %L", "--old-line-format=- %L",
                  "--new-line-format=+ %L"};
  Strings names;
  for (const std::string& word : args) {
    const auto text =
        directory.path().empty()
            ? fail(Errc::unavailable,
                   "cannot compare the checkpoints: cannot create a temporary directory")
            : checkpoint_text(invocation, word);
    diff.push_back(formatted("{}/{}", directory.path(), names.size()));
    if (const Status written = text ? write_file(diff.back(), *text) : text.error(); !written) {
      return print_error(written.error());
    }
    names.push_back(word == "live" ? "live configuration" : "checkpoint " + word);
  }
  const auto ended = run_captured(diff);
  if (!ended || ended->exit_status > 1) {
    return print_error(ended ? fail(Errc::internal, last_line(ended->errors)) : ended.error());
  }
  print(formatted("Differences between {} (-) and {} (+):\n{}", names[0], names[1], ended->output));
  return kDone;
}

int restore_checkpoint(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'config checkpoint restore' requires exactly one checkpoint number");
  }
  auto past = checkpoint(invocation, invocation.args[0]);
  const auto now = past ? invocation.cib().load() : past.error();
  if (!now) {
    return print_error(now.error());
  }
  past->set_version(now->cib.version());
  const Status kept = check_quorum(invocation, *past);
  const Status replaced = kept ? invocation.cib().overwrite(*past) : kept;
  return replaced ? await_outcome(invocation) : print_error(replaced.error());
}

constexpr auto kCheckpointCommands = command_table({
    {.names = "view",
     .text = "Show the configuration of a checkpoint",
     .args = "NUMBER",
     .example = "mainstay config checkpoint view 12",
     .run = view_checkpoint},
    {.names = "diff",
     .text = "Show the differences between two checkpoints\n"
             "Use 'live' for the current configuration.",
     .args = "NUMBER|live NUMBER|live",
     .example = "mainstay config checkpoint diff 12 live",
     .run = compare_checkpoints},
    {.names = "restore",
     .text = "Replace the cluster configuration with a checkpoint\n"
             "The cluster applies the restored configuration immediately, which can stop or move "
             "resources.",
     .args = "NUMBER",
     .example = "mainstay config checkpoint restore 12",
     .run = restore_checkpoint,
     .can_wait = true},
});

constexpr auto kConfigCheckpointCommands = command_table({
    {.names = "checkpoint",
     .text = "List, compare and restore earlier configurations\n"
             "A checkpoint is an earlier configuration that this node saved automatically. Without "
             "a subcommand, the checkpoints are listed.",
     .example = "mainstay config checkpoint",
     .run = list_checkpoints,
     .commands = kCheckpointCommands},
});

}  // namespace

CommandList config_checkpoint_commands() {
  return kConfigCheckpointCommands;
}

}  // namespace mainstay::cli
