// SPDX-License-Identifier: Apache-2.0
#include "plugins/process/settings.h"

#include <grp.h>
#include <pwd.h>

#include <array>
#include <csignal>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "core/agent/mainstay_agent_values.h"

namespace mainstay::process_agent {
namespace {

using agent::ActionContext;
using agent::ActionResult;

constexpr std::size_t kMaxEntry = 1'048'576;  // of the user and group databases
constexpr int kMaxGroups = 65'536;            // the kernel's limit

/// The value is not part of the message, because it may contain a secret.
[[noreturn]] void reject(std::string_view name, const std::string& expected) {
  throw agent::detail::InvalidParameter("parameter " + std::string(name) + " must " + expected);
}

/// Splits a parameter at white space. Single or double quotes keep their content in one word.
std::vector<std::string> words_of(const ActionContext& context, std::string_view name) {
  std::vector<std::string> words;
  bool in_word = false;
  char quote = 0;
  for (const char c : context.parameter(name)) {
    if (quote == 0 && (c == ' ' || c == '\t' || c == '\n')) {
      in_word = false;
      continue;
    }
    if (!std::exchange(in_word, true)) {
      words.emplace_back();
    }
    if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '\'' || c == '"')) {
      quote = c;
    } else {
      words.back() += c;
    }
  }
  if (quote != 0) {
    reject(name, "have a closing quote for each opening quote");
  }
  return words;
}

std::vector<std::string> environment_of(const ActionContext& context, const passwd& user) {
  std::map<std::string, std::string> variables = {
      {"PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
      {"HOME", user.pw_dir},
      {"USER", user.pw_name},
      {"LOGNAME", user.pw_name}};
  for (const std::string& word : words_of(context, "environment")) {
    const std::size_t equals = word.find('=');
    if (equals == 0 || equals == std::string::npos) {
      reject("environment", "be a list of NAME=VALUE");
    }
    variables[word.substr(0, equals)] = word.substr(equals + 1);
  }
  std::vector<std::string> environment;
  environment.reserve(variables.size());
  for (const auto& [name, value] : variables) {
    environment.push_back(std::string(name).append("=").append(value));
  }
  return environment;
}

std::optional<gid_t> find_group(const std::string& name) {
  std::vector<char> text(kMaxEntry);
  group entry{};
  group* found = nullptr;
  ::getgrnam_r(name.c_str(), &entry, text.data(), text.size(), &found);
  return found == nullptr ? std::nullopt : std::optional(entry.gr_gid);
}

agent::Credentials credentials_of(const passwd& user, gid_t group) {
  int count = kMaxGroups;
  std::vector<gid_t> groups(kMaxGroups);
  ::getgrouplist(user.pw_name, group, groups.data(), &count);
  groups.resize(static_cast<std::size_t>(std::min(count, kMaxGroups)));
  return {user.pw_uid, group, std::move(groups)};
}

}  // namespace

agent::CommandLine command_parameter(const ActionContext& context, const char* name) {
  agent::CommandLine command = words_of(context, name);
  if (!command.empty() && !command.front().starts_with('/')) {
    reject(name, "begin with the absolute path of a program");
  }
  return command;
}

std::string path_parameter(const ActionContext& context, const char* name) {
  std::string path = agent::text_parameter(context, name);
  if (!path.empty() && !path.starts_with('/')) {
    reject(name, "be an absolute path");
  }
  return path;
}

std::optional<int> configured_signal(const ActionContext& context) {
  constexpr auto kSignals = std::to_array<std::pair<std::string_view, int>>({{"TERM", SIGTERM},
                                                                             {"INT", SIGINT},
                                                                             {"QUIT", SIGQUIT},
                                                                             {"HUP", SIGHUP},
                                                                             {"USR1", SIGUSR1},
                                                                             {"USR2", SIGUSR2},
                                                                             {"WINCH", SIGWINCH},
                                                                             {"KILL", SIGKILL}});
  std::string_view wanted = context.parameter("stop_signal");
  wanted.remove_prefix(wanted.starts_with("SIG") ? 3 : 0);
  for (const auto& [name, number] : kSignals) {
    if (name == wanted) {
      return number;
    }
  }
  return std::nullopt;
}

std::variant<agent::ProgramOptions, ActionResult> program_options(const ActionContext& context) {
  const std::string user_name = agent::text_parameter(context, "user");
  std::vector<char> text(kMaxEntry);
  passwd user{};
  passwd* found = nullptr;
  ::getpwnam_r(user_name.c_str(), &user, text.data(), text.size(), &found);
  if (found == nullptr) {
    return ActionResult::not_installed("user '" + user_name + "' does not exist");
  }
  const std::string group_name = agent::text_parameter(context, "group");
  const auto group = group_name.empty() ? user.pw_gid : find_group(group_name);
  if (!group) {
    return ActionResult::not_installed("group '" + group_name + "' does not exist");
  }
  return agent::ProgramOptions{.credentials = credentials_of(user, *group),
                               .directory = path_parameter(context, "directory"),
                               .environment = environment_of(context, user)};
}

}  // namespace mainstay::process_agent
