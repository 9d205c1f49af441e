// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/backup.h"

#include <algorithm>
#include <iterator>

#include <pugixml.hpp>

#include "core/cib/print.h"
#include "core/hosts/recorded_procedure.h"

namespace mainstay::cli {

Procedure restore_cluster(const Strings& hosts, const std::vector<HostFile>& files) {
  Procedure procedure{{.announced = {},
                       .hosts = hosts,
                       .action = NodeCommand{"keep-cib-aside"},
                       .failure = "unable to back up the current configuration"}};
  for (const HostFile& file : files) {
    procedure.push_back({.announced = {"Sending '" + file.label + "' to " + quoted_list(hosts)},
                         .hosts = hosts,
                         .action = file,
                         .failure = "unable to write '" + file.label + "'"});
  }
  procedure.push_back(end_of_procedure(hosts));
  procedure.push_back(
      {.announced =
           {"Configuration restored. To start the cluster, run 'mainstay cluster start --all'."},
       .hosts = {}});
  return procedure;
}

std::string without_secrets(const cib::Document& cib, std::vector<cib::MaskedValue>& masked) {
  pugi::xml_document copy;
  std::ranges::move(cib::mask_for_report(copy.append_copy(cib.root())), std::back_inserter(masked));
  std::string text;
  cib::print(text, copy.first_child(), 0);
  return text;
}

}  // namespace mainstay::cli
