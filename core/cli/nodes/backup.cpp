// SPDX-License-Identifier: Apache-2.0
#include "core/cli/nodes/backup.h"

#include <pugixml.hpp>

#include "core/base/shell_quote.h"
#include "core/cib/print.h"
#include "core/cib/redaction.h"
#include "core/cli/nodes/cluster.h"

namespace mainstay::cli {
namespace {

/// $1 is the file, the rest a command whose output it gets, at most kMostLines.
constexpr const char* kTell =
    "tell() { file=$1; shift; \"$@\" 2>&1 | tail -n 200000 >\"$dir/$file\"; }\n";

constexpr const char* kState =
    "tell status.txt mainstay status --full\n"
    "tell quorum.txt corosync-quorumtool -s\n"
    "tell links.txt corosync-cfgtool -s\n"
    "tell network.txt ip address\n"
    "tell disks.txt df -h\n"
    "tell host.txt sh -c 'date; uptime; uname -a; cat /etc/os-release'\n"
    "tell packages.txt sh -c 'dpkg-query -W 2>/dev/null || rpm -qa | sort'\n"
    "cp /etc/corosync/corosync.conf \"$dir\" 2>/dev/null\n"
    "tar -cjf - -C \"$dir\" .\n";

}  // namespace

Procedure restore_cluster(const Words& hosts, const std::vector<HostFile>& files) {
  Procedure procedure{where_nothing_runs(hosts, "unable to restore the configuration"),
                      {.announced = {},
                       .hosts = hosts,
                       .action = HostOrder{"keep-cib-aside"},
                       .failure = "unable to keep the present configuration"}};
  for (const HostFile& file : files) {
    procedure.push_back({.announced = {"Sending '" + file.label + "' to " + quoted_list(hosts)},
                         .hosts = hosts,
                         .action = file,
                         .failure = "unable to write '" + file.label + "'"});
  }
  procedure.push_back(
      {.announced = {"Restored. To start the cluster: mainstay cluster start --all"}, .hosts = {}});
  return procedure;
}

std::string report_of_host(const std::string& since, const std::string& until) {
  std::string script = "dir=$(mktemp -d) || exit 1\ntrap 'rm -rf \"$dir\"' EXIT\n";
  script += kTell;
  script +=
      "tell journal.txt journalctl --no-pager -o short-iso-precise -u mainstayd -u corosync "
      "-u 'mainstay*'";
  for (const auto& [option, moment] : {std::pair("--since", since), std::pair("--until", until)}) {
    script += moment.empty() ? "" : std::string(" ") + option + " " + shell_quote(moment);
  }
  return script + "\n" + kState;
}

std::string without_secrets(const cib::Document& cib) {
  pugi::xml_document copy;
  copy.append_copy(cib.root());
  copy.find_node([](pugi::xml_node node) {
    cib::redact(node);
    return false;
  });
  std::string text;
  cib::print(text, copy.first_child(), 0);
  return text;
}

}  // namespace mainstay::cli
