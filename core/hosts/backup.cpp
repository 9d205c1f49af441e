// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/backup.h"

#include <pugixml.hpp>

#include "core/cib/print.h"
#include "core/cib/redaction.h"
#include "core/hosts/cluster.h"

namespace mainstay::cli {

Procedure restore_cluster(const Strings& hosts, const std::vector<HostFile>& files) {
  Procedure procedure{where_nothing_runs(hosts, "unable to restore the configuration"),
                      {.announced = {},
                       .hosts = hosts,
                       .action = NodeCommand{"keep-cib-aside"},
                       .failure = "unable to back up the current configuration"}};
  for (const HostFile& file : files) {
    procedure.push_back({.announced = {"Sending '" + file.label + "' to " + quoted_list(hosts)},
                         .hosts = hosts,
                         .action = file,
                         .failure = "unable to write '" + file.label + "'"});
  }
  procedure.push_back(
      {.announced =
           {"Configuration restored. To start the cluster, run 'mainstay cluster start --all'."},
       .hosts = {}});
  return procedure;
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
