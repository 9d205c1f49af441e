// SPDX-License-Identifier: Apache-2.0
// mainstay-generator NORMAL EARLY LATE: systemd runs it at boot and whenever it reads its units
// (systemd.generator(7)). Only a host whose mainstayd uses corosync binds the two services: on all
// others corosync comes and goes without touching resources.
#include <filesystem>
#include <iostream>
#include <map>
#include <string>

#include "core/base/saved_state.h"
#include "core/base/write_file.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/daemon/options.h"
#include "core/node/cluster_engine.h"

namespace {

/// `systemctl enable sbd` creates this link.
constexpr const char* kSbdEnabled = "/etc/systemd/system/corosync.service.requires/sbd.service";
constexpr const char* kSbdUnit = "/usr/lib/systemd/system/sbd.service";
constexpr const char* kConflict = "[Unit]\nConflicts=mainstayd.service\n";

/// The dependencies that the units of sbd and Booth have on pacemaker.service must also hold for
/// mainstayd.
std::map<std::string, std::string> drop_ins() {
  std::error_code ignored;
  const bool uses_sbd = std::filesystem::exists(kSbdEnabled, ignored);
  std::map<std::string, std::string> files = {
      {mainstay::node::kEngineDropIn, mainstay::node::kEngineDependencies},
      {"booth@.service.d/50-mainstay.conf", kConflict},
      {"booth-arbitrator.service.d/50-mainstay.conf", kConflict}};
  // systemd lists every unit that another one names, and playbooks then assume that it is
  // installed.
  if (uses_sbd || std::filesystem::exists(kSbdUnit, ignored)) {
    files["mainstayd.service.d/50-sbd.conf"] =
        std::string("[Unit]\nAfter=sbd.service\n") + (uses_sbd ? "Requires=sbd.service\n" : "");
  }
  return files;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 2) {
    std::cerr << "usage: mainstay-generator NORMAL [EARLY LATE]\n";
    return 2;
  }
  const auto options = mainstay::daemon::parse_options({argv, 1}).options;
  if (!mainstay::node::uses_corosync(mainstay::system_files(), options.membership,
                                     mainstay::RebootState::kCorosyncConf)) {
    return 0;
  }
  for (const auto& [name, text] : drop_ins()) {
    const auto path = std::filesystem::path(argv[1]) / name;
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    if (const auto written = mainstay::write_file(path, text, 0644); !written) {
      std::cerr << "mainstay-generator: " << written.error().context << '\n';
      return 1;
    }
  }
  return 0;
}
