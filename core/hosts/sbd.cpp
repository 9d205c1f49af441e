// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/sbd.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <sstream>
#include <string_view>

#include "core/base/format.h"

namespace mainstay::cli {
namespace {

constexpr std::array<std::string_view, 4> kOptions = {"SBD_DELAY_START", "SBD_STARTMODE",
                                                      "SBD_TIMEOUT_ACTION", "SBD_WATCHDOG_TIMEOUT"};

/// systemd and sh read the file, each in its way.
bool is_plain(std::string_view value) {
  return !value.empty() && std::ranges::all_of(value, [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("/._:,+=@-").contains(static_cast<char>(c));
  });
}

/// The paths by host. The key "" applies to all hosts without their own.
using Paths = std::map<std::string, Strings>;

Strings paths_for(const Paths& paths, const std::string& host) {
  const auto own = paths.find(host);
  const auto found = own == paths.end() ? paths.find("") : own;
  return found == paths.end() ? Strings() : found->second;
}

struct SbdWishes {
  Paths devices;
  Paths watchdogs;
  Options common;
};

Result<SbdWishes> read_wishes(const Strings& hosts, const Strings& args) {
  Paths devices;
  Paths watchdogs;
  Options common = {{"SBD_PACEMAKER", "no"}, {"SBD_SYNC_RESOURCE_STARTUP", "no"}};
  for (const std::string& word : args) {
    const auto option = split_option(word);
    if (!option) {
      return option.error();
    }
    const auto& [name, value] = *option;
    if (!is_plain(value)) {
      return fail(Errc::invalid_input, formatted("invalid sbd option '{}': the value must consist "
                                                 "of letters, digits and the characters /._:,+=@-",
                                                 word));
    }
    if (name == "device" || name == "watchdog") {
      const std::size_t at = value.rfind('@');
      const std::string host = at == std::string::npos ? "" : value.substr(at + 1);
      if (!host.empty() && !std::ranges::contains(hosts, host)) {
        return fail(Errc::not_found, formatted("node '{}' is not a member of this cluster", host));
      }
      (name == "device" ? devices : watchdogs)[host].push_back(value.substr(0, at));
    } else if (std::ranges::contains(kOptions, name)) {
      common[name] = value;
    } else {
      return fail(
          Errc::invalid_input,
          formatted("invalid sbd option '{}', allowed options are: 'device', {}, 'watchdog'", name,
                    quoted_list(Strings(kOptions.begin(), kOptions.end()))));
    }
  }
  return SbdWishes{devices, watchdogs, common};
}

HostStep needs_a_start() {
  return {.announced = {"Warning: Cluster restart is required in order to apply these changes."},
          .hosts = {}};
}

}  // namespace

Result<Procedure> enable_sbd(const Strings& hosts, const Strings& args) {
  const auto wanted = read_wishes(hosts, args);
  if (!wanted) {
    return wanted.error();
  }
  const auto& [devices, watchdogs, common] = *wanted;
  std::map<std::string, Strings> orders;
  for (const std::string& host : hosts) {
    const Strings disks = paths_for(devices, host);
    const Strings own_watchdog = paths_for(watchdogs, host);
    if (disks.empty()) {
      return fail(
          Errc::unsupported,
          formatted(
              "no sbd device specified for node '{}': diskless sbd requires Pacemaker. Specify "
              "device=PATH, or set 'watchdog' in /etc/mainstay/mainstay.conf instead of using sbd",
              host));
    }
    if (disks.size() > 3 || own_watchdog.size() > 1) {
      return fail(Errc::invalid_input, formatted("too many sbd devices or watchdogs for node '{}': "
                                                 "the maximum is three devices and one watchdog",
                                                 host));
    }
    Options settings = common;
    settings["SBD_DEVICE"] = join(disks, ";");
    if (!own_watchdog.empty()) {
      settings["SBD_WATCHDOG_DEV"] = own_watchdog.front();
    }
    std::string lines;
    for (const auto& [name, value] : settings) {
      lines += formatted("{}={}\n", name, value);
    }
    orders[lines].push_back(host);
  }
  Procedure procedure;
  for (const auto& [lines, those] : orders) {
    procedure.push_back({.announced = {},
                         .hosts = those,
                         .action = NodeCommand{"enable-sbd", {lines}},
                         .done = "sbd enabled",
                         .failure = "unable to enable sbd"});
  }
  procedure.push_back(needs_a_start());
  return procedure;
}

Options sbd_settings_in(const std::string& text) {
  Options settings;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::erase(line, '"');
    const auto option = split_option(line);
    if (option && !line.starts_with('#')) {
      settings.insert_or_assign(option->first, option->second);
    }
  }
  return settings;
}

Result<Procedure> join_sbd(const std::string& host, const std::string& settings, Strings args) {
  const auto lacks = [&args](std::string_view name) {
    return std::ranges::none_of(args,
                                [&](const std::string& word) { return word.starts_with(name); });
  };
  const bool lacks_devices = lacks("device=");
  for (const auto& [name, value] : sbd_settings_in(settings)) {
    if (std::ranges::contains(kOptions, name) && !value.empty()) {
      args.push_back(formatted("{}={}", name, value));
    }
    for (std::string_view rest = value; name == "SBD_DEVICE" && lacks_devices && !rest.empty();) {
      args.push_back(formatted("device={}", take_until(rest, ';')));
    }
  }
  auto procedure = enable_sbd({host}, args);
  if (procedure) {
    procedure->pop_back();  // the others need no start
  }
  return procedure;
}

Procedure disable_sbd(const Strings& hosts) {
  return {{.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"disable-sbd"},
           .done = "sbd disabled",
           .failure = "unable to disable sbd"},
          needs_a_start()};
}

Result<Strings> sbd_enabling_arguments(const std::string& lines) {
  const Options settings = sbd_settings_in(lines);
  const auto is_safe = [](const auto& setting) {
    std::string paths = setting.second;
    std::erase(paths, ';');
    return setting.first.starts_with("SBD_") && is_plain(setting.first) && is_plain(paths);
  };
  if (!settings.contains("SBD_DEVICE") || !std::ranges::all_of(settings, is_safe)) {
    return fail(Errc::invalid_input,
                "invalid sbd settings: SBD_DEVICE is required, all names must begin with SBD_, and "
                "values must not contain special characters");
  }
  Strings arguments = {settings.at("SBD_DEVICE")};
  for (const auto& [name, value] : settings) {
    arguments.push_back(formatted("{}=\"{}\"", name, value));
  }
  return arguments;
}

}  // namespace mainstay::cli
