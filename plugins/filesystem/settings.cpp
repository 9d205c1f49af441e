// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/settings.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <optional>
#include <sstream>
#include <utility>

#include "core/base/script_traits.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay::filesystem {
namespace {

using agent::ActionContext;
using agent::ActionResult;

using Words = std::initializer_list<std::string_view>;

bool is_one_of(std::string_view word, Words words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

bool is_never_on_a_block_device(std::string_view fstype) {
  return is_one_of(
      fstype, {"nfs4", "nfs", "aznfs", "efs", "smbfs", "cifs", "none", "glusterfs", "ceph", "tmpfs",
               "overlay", "overlayfs", "rozofs", "zfs", "cvfs", "lustre"});
}

/// Types that check themselves, or that nothing checks.
bool is_never_checked(std::string_view fstype) {
  return is_never_on_a_block_device(fstype) ||
         is_one_of(fstype, {"ext4", "ext4dev", "ext3", "reiserfs", "reiser4", "nss", "xfs", "jfs",
                            "vfat", "fat", "ocfs2", "gfs2"});
}

/// "-U id", "--uuid=id" and the like are what mount(8) took before UUID=.
std::string named_device(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kForms = {
      {{"--uuid", "UUID="}, {"-U", "UUID="}, {"--label", "LABEL="}, {"-L", "LABEL="}}};
  for (const auto& [option, tag] : kForms) {
    if (text.starts_with(option)) {
      text.remove_prefix(option.size());
      const std::size_t begin = text.find_first_not_of(" \t=");
      return std::string(tag) +
             std::string(begin == std::string_view::npos ? "" : text.substr(begin));
    }
  }
  return std::string(text);
}

std::string directory_of(std::string_view text) {
  const std::size_t last = text.find_last_not_of('/');
  if (last == std::string_view::npos) {
    return text.empty() ? "" : "/";
  }
  return std::string(text.substr(0, last + 1));
}

bool wants_fsck(std::string_view run_fsck, std::string_view fstype) {
  if (run_fsck == "force") {
    return true;
  }
  return run_fsck != "no" && !is_never_checked(fstype);
}

std::optional<ForceUnmount> force_of(std::string_view word) {
  if (word == "safe") {
    return ForceUnmount::safe;
  }
  if (is_one_of(word, {"false", "no"})) {
    return ForceUnmount::no;
  }
  return agent::is_true(word) ? std::optional(ForceUnmount::all) : std::nullopt;
}

/// "safe,move": the last of two contradicting words counts. False if a word is unknown.
bool read_modifiers(std::string_view list, Settings& settings) {
  bool is_known = true;
  while (!list.empty()) {
    const std::string_view word = take_until(list, ',');
    if (const auto force = force_of(word)) {
      settings.force_unmount = *force;
    } else if (word == "move" || word == "nomove") {
      settings.moves_before_unmount = word == "move";
    } else {  // These only change how the script sends and logs its signals.
      is_known = is_known && is_one_of(word, {"ps", "nops", "xargs", "noxargs"});
    }
  }
  return is_known;
}

std::optional<ActionResult> read_force_unmount(const ActionContext& context, Settings& settings) {
  const std::string_view text = context.parameter("force_unmount");
  if (const auto force = force_of(text)) {
    settings.force_unmount = *force;
    return std::nullopt;
  }
  if (is_one_of(lower_case(text), {"false", "no", "off", "0"})) {
    settings.force_unmount = ForceUnmount::no;
    return std::nullopt;
  }
  const bool has_modifiers = script_traits::kUnmountModifiers.is_in(context.script_code());
  if (text.empty()) {
    settings.force_unmount = has_modifiers ? ForceUnmount::no : ForceUnmount::all;
    return std::nullopt;
  }
  const bool is_known = read_modifiers(text, settings);
  const std::string setting = "force_unmount=" + std::string(text);
  if (context.has_script() && !(is_known && has_modifiers)) {
    return ActionResult::decline(setting + " requires the OCF script");
  }
  return is_known || !context.judges_parameters()
             ? std::nullopt
             : std::optional(ActionResult::misconfigured(setting + " is not valid"));
}

bool has_outer_space(std::string_view text) {
  constexpr std::string_view kSpaces = " \t\n";
  return !text.empty() && (kSpaces.find(text.front()) != std::string_view::npos ||
                           kSpaces.find(text.back()) != std::string_view::npos);
}

std::optional<int> signal_number(std::string word) {
  if (word.starts_with("SIG")) {
    word.erase(0, 3);
  }
  constexpr std::array<std::pair<std::string_view, int>, 8> kNames = {{{"TERM", SIGTERM},
                                                                       {"KILL", SIGKILL},
                                                                       {"INT", SIGINT},
                                                                       {"HUP", SIGHUP},
                                                                       {"QUIT", SIGQUIT},
                                                                       {"ABRT", SIGABRT},
                                                                       {"USR1", SIGUSR1},
                                                                       {"USR2", SIGUSR2}}};
  for (const auto& [name, number] : kNames) {
    if (name == word) {
      return number;
    }
  }
  int number = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  const bool known =
      error == std::errc() && end == word.data() + word.size() && number > 0 && number <= SIGRTMAX;
  return known ? std::optional(number) : std::nullopt;
}

std::optional<std::vector<int>> read_signals(std::string_view text) {
  std::vector<int> signals;
  std::istringstream words{std::string(text)};
  for (std::string word; words >> word;) {
    const auto number = signal_number(word);
    if (!number) {
      return std::nullopt;
    }
    signals.push_back(*number);
  }
  return signals;
}

std::optional<std::chrono::seconds> read_seconds(std::string_view text) {
  int seconds = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seconds);
  const bool whole = error == std::errc() && end == text.data() + text.size() && seconds >= 0;
  return whole ? std::optional(std::chrono::seconds(seconds)) : std::nullopt;
}

std::optional<ActionResult> read_signalling(const ActionContext& context, Settings& settings) {
  const auto complain = [&](std::string_view name, const char* why) {
    std::string text = std::string(name) + " [" + std::string(context.parameter(name)) + "] " + why;
    return context.has_script() ? ActionResult::decline(std::move(text))
                                : ActionResult::misconfigured(std::move(text));
  };
  // The script passes the values to kill(1) and sleep(1), which accept more forms.
  const bool must_understand = context.judges_parameters() || context.has_script();
  for (const auto& [name, signals] : {std::pair("term_signals", &settings.term_signals),
                                      std::pair("kill_signals", &settings.kill_signals)}) {
    if (auto read = read_signals(context.parameter(name))) {
      *signals = std::move(*read);
    } else if (must_understand) {
      return complain(name, "contains an invalid signal");
    }
  }
  if (const auto delay = read_seconds(context.parameter("signal_delay"))) {
    settings.signal_delay = *delay;
  } else if (must_understand) {
    return complain("signal_delay", "is not a whole number of seconds");
  }
  return std::nullopt;
}

std::string status_file_of(const ActionContext& context, const Settings& settings,
                           const std::string& node) {
  constexpr const char* kPrefix = ".Filesystem_status/";
  std::string prefix(context.parameter("statusfile_prefix"));
  if (prefix.empty()) {
    prefix = kPrefix;
  }
  std::string file = settings.directory + "/" + prefix + std::string(context.resource_id());
  if (const auto clone = context.meta("clone"); clone && !clone->empty()) {
    file += "_" + std::string(*clone);
  }
  return file + "_" + node;
}

}  // namespace

bool Settings::is_remote() const {
  return is_one_of(fstype, {"nfs4", "nfs", "aznfs", "efs", "cifs", "smbfs"});
}

bool Settings::has_option(std::string_view name) const {
  for (std::size_t begin = 0; begin <= options.size();) {
    const std::size_t end = std::min(options.find(',', begin), options.size());
    const std::string_view option = std::string_view(options).substr(begin, end - begin);
    if (option.substr(0, option.find('=')) == name) {
      return true;
    }
    begin = end + 1;
  }
  return false;
}

std::variant<Settings, ActionResult> read_settings(const ActionContext& context,
                                                   const std::string& node) {
  Settings settings;
  settings.device = named_device(context.parameter("device"));
  if (settings.device.empty()) {
    return context.refuse("parameter device is required");
  }
  settings.fstype = context.parameter("fstype");
  settings.options = context.parameter("options");
  settings.is_bind = settings.has_option("bind") || settings.has_option("rbind");
  settings.may_be_block_device =
      !is_never_on_a_block_device(settings.fstype) && !settings.has_option("loop");
  settings.directory = directory_of(context.parameter("directory"));
  if (settings.directory.empty() &&
      (context.action() == "start" || !settings.may_be_block_device)) {
    return context.refuse("parameter directory is required");
  }
  if ((has_outer_space(context.parameter("device")) || has_outer_space(settings.directory)) &&
      (context.action() == "start" || context.action() == "validate-all") &&
      script_traits::kRefusesOuterSpace.is_in(context.script_code())) {
    return ActionResult::misconfigured("device and directory must not begin or end with a space");
  }
  settings.needs_fsck = wants_fsck(context.parameter("run_fsck"), settings.fstype);
  settings.fast_stop = context.is_true("fast_stop");
  if (auto complaint = read_force_unmount(context, settings)) {
    return *complaint;
  }
  settings.status_file = status_file_of(context, settings, node);
  if (auto complaint = read_signalling(context, settings)) {
    return *complaint;
  }
  return settings;
}

CloneVerdict judge_clone(const ActionContext& context, const Settings& settings) {
  const auto instances =
      context.meta("clone-max") ? context.meta("clone-max") : context.meta("clone_max");
  int count = 0;
  if (instances) {
    std::from_chars(instances->data(), instances->data() + instances->size(), count);
  }
  const bool made_for_it = is_one_of(
      settings.fstype, {"nfs4", "nfs", "aznfs", "efs", "smbfs", "cifs", "none", "gfs2", "glusterfs",
                        "ceph", "ocfs2", "overlay", "overlayfs", "tmpfs", "cvfs", "lustre"});
  if (count <= 0 || made_for_it) {
    return {};
  }
  // These write to the device even when they are mounted read-only.
  const bool writes_always =
      is_one_of(settings.fstype, {"ext4", "ext4dev", "ext3", "reiserfs", "reiser4", "xfs", "jfs"});
  const bool forced = context.is_true("force_clones");
  const bool allowed = writes_always ? forced : settings.has_option("ro");
  if (!allowed) {
    return {.refused = true, .warning = {}};
  }
  return {.refused = false,
          .warning = settings.fstype + " on " + settings.device +
                     " is NOT cluster-aware. The clone may mount it on several nodes because " +
                     (forced ? "force_clones is set" : "it is mounted read-only")};
}

}  // namespace mainstay::filesystem
