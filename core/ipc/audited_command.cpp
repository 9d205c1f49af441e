// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/audited_command.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/base/harmless_values.h"
#include "core/base/secrets.h"
#include "core/base/shell_quote.h"
#include "core/cib/options.h"
#include "core/cib/value_kind.h"

namespace mainstay::ipc {
namespace {

constexpr std::size_t kMaxArgument = 256;

std::string g_own_command;

/// Of "--value=x", "-vx" and "x", only the name of the option remains.
std::string without_value(const std::string& argument) {
  const std::size_t equals = argument.find('=');
  if (argument.starts_with("--") && equals != std::string::npos) {
    return argument.substr(0, equals + 1) + kHiddenSecret;
  }
  return argument.starts_with('-') && argument.size() == 2 ? argument : kHiddenSecret;
}

/// Meta attributes and the options of operations have the same syntax as parameters.
bool is_harmless_setting(std::string_view name, std::string_view value) {
  return cib::find_option(cib::OptionOwner::resource, name) != nullptr ||
         cib::find_option(cib::OptionOwner::operation, name) != nullptr || is_harmless(name, value);
}

/// `has_parameters`: NAME=VALUE can be a parameter of an agent.
std::string shown_argument(const std::string& argument, bool has_parameters) {
  if (is_document(argument)) {
    return formatted("[{} bytes]", argument.size());
  }
  const std::size_t equals = argument.find('=');
  const bool has_name = equals < argument.find("://");
  const std::string name = has_name ? argument.substr(0, equals + 1) : "";
  const std::string value = argument.substr(name.size());
  const bool is_hidden = holds_secret(name.substr(0, equals), value) ||
                         (has_parameters && has_name && !name.starts_with("--") &&
                          !is_harmless_setting(name.substr(0, equals), value));
  const std::string shown = name + (is_hidden ? kHiddenSecret : without_url_secrets(value));
  const bool is_plain =
      !shown.empty() && shown.find_first_of(" \t'\"\\$;&|#()`>") == std::string::npos;
  return is_plain ? shown : shell_quote(shown);
}

/// The REST API adds these options, and their IDs would bury the command.
bool is_condition(const std::string& argument) {
  return argument.starts_with("--if-version=") || argument.starts_with("--if-plan=") ||
         argument.starts_with("--once=");
}

}  // namespace

std::string abbreviated(std::string text, std::size_t limit) {
  if (text.size() > limit) {
    text.resize(limit);
    text += "…";
  }
  return text;
}

bool is_document(std::string_view argument) {
  return argument.size() > kMaxArgument ||
         argument.find_first_of("\n\r<{") != std::string_view::npos || argument.contains(": ") ||
         argument.contains(":\t");
}

std::string audited_command(const Strings& argv) {
  if (argv.empty()) {
    return {};
  }
  std::string line = argv.front().substr(argv.front().rfind('/') + 1);
  // Pacemaker's tools take a name and its value as separate arguments, in any order.
  const bool is_tool = line != "mainstay" && line != "pcs";
  const bool is_of_meta = std::ranges::count(argv, "--meta") + std::ranges::count(argv, "-m") > 0;
  const bool hides_values = std::ranges::any_of(argv, [&](const std::string& argument) {
    // stonith_admin takes parameters as -o NAME=VALUE, and crm_resource as -p NAME -v VALUE.
    const bool sets_parameter =
        line == "crm_resource" && !is_of_meta &&
        (argument.starts_with("-p") || argument.starts_with("--set-parameter"));
    return is_tool ? sets_parameter || argument.starts_with("--option") ||
                         (!is_document(argument) && names_secret(argument))
                   : argument.starts_with("-p") || argument.starts_with("--code");
  });
  const bool has_parameters =
      is_tool || std::ranges::any_of(argv, [](const std::string& argument) {
        return cib::is_one_of(argument, {"resource", "stonith", "alert", "add-remote"});
      });
  for (std::size_t i = 1; i < argv.size() && line.size() <= kMaxAuditedCommand; ++i) {
    if (is_condition(argv[i])) {
      continue;
    }
    line += ' ';
    line += hides_values ? without_value(argv[i]) : shown_argument(argv[i], has_parameters);
  }
  return abbreviated(std::move(line), kMaxAuditedCommand);
}

void set_own_command(std::string command) {
  g_own_command = std::move(command);
}

const std::string& own_command() {
  return g_own_command;
}

}  // namespace mainstay::ipc
