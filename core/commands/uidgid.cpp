// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster uidgid …`: who besides root may speak with the corosync of this host.
#include <algorithm>
#include <filesystem>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/corosync_conf/conf_section.h"
#include "core/corosync_conf/corosync_conf.h"

namespace mainstay::cli {
namespace {

constexpr const char* kUidgidDirectory = "/etc/corosync/uidgid.d";

struct UidgidEntry {
  std::string path;
  Options who;  ///< uid, gid or both
};

std::vector<UidgidEntry> uidgid_entries() {
  std::vector<UidgidEntry> found;
  std::error_code none;
  for (const auto& file : std::filesystem::directory_iterator(kUidgidDirectory, none)) {
    const auto text = read_file(file.path().string(), corosync_conf::kMaxCorosyncConf);
    const auto conf = text ? corosync_conf::ConfSection::parse(*text)
                           : Result<corosync_conf::ConfSection>(text.error());
    Options who;
    for (const char* const name : {"uid", "gid"}) {
      for (const auto* section : conf ? conf->sections("uidgid") : decltype(conf->sections("")){}) {
        if (const std::string value = section->value_of(name); !value.empty()) {
          who[name] = value;
        }
      }
    }
    if (who.contains("uid") || who.contains("gid")) {
      found.push_back({file.path().string(), who});
    }
  }
  std::ranges::sort(found, {}, &UidgidEntry::path);
  return found;
}

std::string id_in(const Options& who, const std::string& name) {
  const auto found = who.find(name);
  return found == who.end() ? "" : found->second;
}

int show_uidgids(const Invocation& /*invocation*/) {
  const auto all = uidgid_entries();
  for (const UidgidEntry& entry : all) {
    print(formatted("UID/GID: uid={} gid={}\n", id_in(entry.who, "uid"), id_in(entry.who, "gid")));
  }
  if (all.empty()) {
    print_notice("No uidgids configured");
  }
  return kDone;
}

/// "uid=UID gid=GID", or one of them.
Result<Options> read_uidgid(const Strings& args) {
  auto who = parse_options(args);
  if (!who) {
    return who;
  }
  for (const auto& [name, value] : *who) {
    const bool is_name = std::ranges::all_of(value, [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.';
    });
    if ((name != "uid" && name != "gid") || value.empty() || !is_name) {
      return fail(Errc::invalid_input,
                  "this command requires uid=UID, gid=GID or both. A value may contain letters, "
                  "digits, '_', '-' and '.'");
    }
  }
  return who->empty() ? Result<Options>(fail(Errc::invalid_input, "you must set either uid or gid"))
                      : who;
}

int add_uidgid(const Invocation& invocation) {
  const auto who = read_uidgid(invocation.args);
  if (!who) {
    return print_usage_error(who.error().context);
  }
  const std::string uid = id_in(*who, "uid");
  const std::string gid = id_in(*who, "gid");
  if (std::ranges::any_of(uidgid_entries(),
                          [&](const UidgidEntry& entry) { return entry.who == *who; })) {
    return print_error(
        fail(Errc::already_exists,
             formatted("uidgid file with uid={} and gid={} already exists", uid, gid)));
  }
  std::string text = "uidgid {\n";
  for (const auto& [name, value] : *who) {
    text += formatted("  {}: {}\n", name, value);
  }
  const Status written =
      write_file(formatted("{}/mainstay-uidgid-{}-{}", kUidgidDirectory, uid, gid), text + "}\n");
  return written ? kDone : print_error(written.error());
}

int remove_uidgid(const Invocation& invocation) {
  const auto who = read_uidgid(invocation.args);
  if (!who) {
    return print_usage_error(who.error().context);
  }
  bool any = false;
  for (const UidgidEntry& entry : uidgid_entries()) {
    std::error_code failure;
    any = (entry.who == *who && std::filesystem::remove(entry.path, failure)) || any;
  }
  return any ? kDone
             : print_error(
                   fail(Errc::not_found, formatted("no uidgid files with uid={} and gid={} found",
                                                   id_in(*who, "uid"), id_in(*who, "gid"))));
}

constexpr auto kUidgidCommands = command_table({
    {"add",
     "Allow a user or group to access corosync on the local node\n"
     "The change takes effect at the next start of corosync.",
     "[uid=UID] [gid=GID]", "mainstay cluster uidgid add uid=hacluster gid=haclient", add_uidgid},
    {"delete,remove", "Remove the corosync access of a user or group on the local node",
     "[uid=UID] [gid=GID]", "mainstay cluster uidgid delete uid=hacluster gid=haclient",
     remove_uidgid},
});

constexpr auto kClusterUidgidCommands = command_table({
    with_heading("Corosync access",
                 {.names = "uidgid",
                  .text = "Show or change the users and groups that may access the local corosync\n"
                          "The root user always has access.",
                  .example = "mainstay cluster uidgid",
                  .run = show_uidgids,
                  .commands = kUidgidCommands}),
});

}  // namespace

CommandList cluster_uidgid_commands() {
  return kClusterUidgidCommands;
}

}  // namespace mainstay::cli
