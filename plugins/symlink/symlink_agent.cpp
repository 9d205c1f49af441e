// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:symlink: a symbolic link that exists while the resource runs.
#include <array>
#include <filesystem>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_start_record.h"
#include "plugins/symlink/name_watch.h"

namespace mainstay::symlinks {
namespace {

namespace fs = std::filesystem;
using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "link",
     .shortdesc = "Path of the link",
     .longdesc = "The absolute path of the symbolic link.",
     .required = true},
    {.name = "target",
     .shortdesc = "Target of the link",
     .longdesc = "The absolute path that the link points to. It does not have to exist.",
     .required = true},
    {.name = "backup_suffix",
     .shortdesc = "Suffix for a replaced file",
     .longdesc = "If another file has the path of the link, a start appends this suffix to its "
                 "name, and a stop restores the name. Without a suffix, the start fails."},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start", .timeout_ms = 15'000},
    {.name = "stop", .timeout_ms = 15'000},
    {.name = "monitor", .timeout_ms = 15'000, .interval_ms = 60'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 10'000},
});

constexpr agent::Description kDescription{
    .type = "symlink",
    .version = "1.1",
    .shortdesc = "Symbolic link",
    .longdesc =
        "Creates a symbolic link at a start and removes it at a stop, for example to "
        "enable a cron job only on the active node.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "CAP_DAC_OVERRIDE CAP_FOWNER",
    .tested_scripts = "4.12/4.16=b55c89c60b60 4.18=596013b8c742",
    .script_defaults = "",
};

/// Follows all links in an absolute path. Unlike weakly_canonical(), it also follows a link whose
/// target is missing. `links_left` ends a loop of links.
fs::path resolve(const fs::path& path, int& links_left) {
  fs::path resolved = "/";
  for (const fs::path& part : path.relative_path()) {
    if (part == "..") {
      resolved = resolved.parent_path();
    } else if (!part.empty() && part != ".") {
      std::error_code error;
      const fs::path target = fs::read_symlink(resolved / part, error);
      resolved =
          error || --links_left < 0 ? resolved / part : resolve(resolved / target, links_left);
    }
  }
  return resolved;
}

fs::path resolve(const fs::path& path) {
  int links_left = 40;  // the kernel's limit
  return resolve(path, links_left);
}

ActionResult failure(const std::string& step, const std::error_code& error) {
  return ActionResult::failed("cannot " + step + ": " + error.message());
}

/// The configured link and the operations on it.
class Link {
 public:
  explicit Link(const ActionContext& context)
      : path_(context.parameter("link")),
        target_(context.parameter("target")),
        suffix_(context.parameter("backup_suffix")) {}

  /// The same link at the path that its directory had at the start. Nothing if that is unknown.
  std::optional<Link> as_started(const ActionContext& context) const {
    const auto recorded = record(context).read();
    if (!recorded) {
      return std::nullopt;
    }
    Link started = *this;
    started.path_ = *recorded;
    return started;
  }

  agent::StartRecord record(const ActionContext& context) const {
    return {context, {"symlink", path_.native(), target_.native()}};
  }

  void record_path(const ActionContext& context) const {
    record(context).write(resolve(path_.parent_path()) / path_.filename());
  }

  /// The result of every action if the native agent cannot use the parameters.
  std::optional<ActionResult> refusal(const ActionContext& context) const {
    if (path_.empty() || target_.empty()) {
      return context.refuse("the parameters link and target are required");
    }
    if (path_.is_relative() || target_.is_relative() || !path_.has_filename()) {
      return ActionResult::decline(
          "a relative path or a link that ends with / requires the script");
    }
    return std::nullopt;
  }

  ActionResult status() const {
    std::error_code error;
    const fs::path target = fs::read_symlink(path_, error);
    // The first comparison does not access the target, whose filesystem may hang.
    if (!error && (target == target_ || resolve(path_) == resolve(target_))) {
      return ActionResult::ok();
    }
    if (error == std::errc::no_such_file_or_directory || error == std::errc::not_a_directory) {
      return ActionResult::not_running();
    }
    if (error && error != std::errc::invalid_argument) {
      return failure("read " + path_.string(), error);
    }
    const std::string conflict = path_.string() + " is not a symbolic link to " + target_.string();
    return suffix_.empty() ? ActionResult::not_installed(conflict)
                           : ActionResult::not_running(conflict);
  }

  ActionResult create() const {
    std::error_code error;
    if (!suffix_.empty()) {
      // Like the script's mv, this moves the file into an earlier backup that is a directory.
      const fs::path place = backup();
      const bool is_directory = fs::is_directory(fs::symlink_status(place, error));
      fs::rename(path_, is_directory ? place / path_.filename() : place, error);
      if (error && error != std::errc::no_such_file_or_directory) {
        return failure("rename " + path_.string() + " to " + backup(), error);
      }
    }
    fs::create_symlink(target_, path_, error);
    return error ? failure("create the link " + path_.string(), error) : ActionResult::ok();
  }

  ActionResult remove(const ActionContext& context) const {
    std::error_code error;
    fs::remove(path_, error);
    if (error) {
      return failure("remove the link " + path_.string(), error);
    }
    if (!suffix_.empty()) {
      fs::rename(backup(), path_, error);
    }
    if (error && error != std::errc::no_such_file_or_directory) {
      context.log(agent::LogSeverity::warning, failure("restore " + backup(), error).reason);
    }
    return ActionResult::ok();
  }

  ActionResult remove_if_present(const ActionContext& context) const {
    const ActionResult before = status();
    if (before.code == OcfExitCode::success) {
      return remove(context);
    }
    // Another file at the path of the link is not the resource, so the resource is stopped.
    return before.code == OcfExitCode::err_generic ? before : ActionResult::ok();
  }

  agent::WatchStart watch(const agent::Watcher& watcher) const {
    return watch_name(path_.parent_path(), path_.filename(), watcher);
  }

 private:
  std::string backup() const { return path_.string() + suffix_; }

  fs::path path_;
  fs::path target_;
  std::string suffix_;
};

class SymlinkAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    ActionResult before = monitor(context);
    if (before.code != OcfExitCode::not_running) {
      return before;
    }
    const Link link(context);
    // The record has only one path, so the link of an earlier start must not stay at another.
    if (const auto started = link.as_started(context)) {
      if (ActionResult removed = started->remove_if_present(context);
          removed.code != OcfExitCode::success) {
        return removed;
      }
    }
    link.record_path(context);
    return link.create();
  }

  ActionResult stop(const ActionContext& context) override {
    const Link link(context);
    if (const auto refusal = link.refusal(context)) {
      return *refusal;
    }
    ActionResult removed = link.remove_if_present(context);
    if (const auto started = link.as_started(context);
        started && removed.code == OcfExitCode::success) {
      removed = started->remove_if_present(context);
    }
    if (removed.code == OcfExitCode::success) {
      link.record(context).remove();
    }
    return removed;
  }

  ActionResult monitor(const ActionContext& context) override {
    const Link link(context);
    if (const auto refusal = link.refusal(context)) {
      return *refusal;
    }
    ActionResult result = link.status();
    if (!context.is_probe()) {
      return result;
    }
    const auto started = link.as_started(context);
    if (result.code == OcfExitCode::success && !started) {
      link.record_path(context);
    } else if (result.code != OcfExitCode::success && started &&
               started->status().code == OcfExitCode::success) {
      // No stop follows a probe that reports "not running".
      return ActionResult::failed("the link still exists in the directory in which it was created");
    }
    return result;
  }

  ActionResult validate_all(const ActionContext& context) override {
    return Link(context).refusal(context).value_or(ActionResult::ok());
  }

  agent::WatchStart watch(const ActionContext& context, const agent::Watcher& watcher) override {
    const Link link(context);
    return link.refusal(context) ? agent::WatchStart{} : link.watch(watcher);
  }
};

}  // namespace
}  // namespace mainstay::symlinks

MAINSTAY_AGENT_PLUGIN(mainstay::symlinks::SymlinkAgent, mainstay::symlinks::kDescription)
