// SPDX-License-Identifier: Apache-2.0
// mainstay-generator NORMAL EARLY LATE: systemd runs it at boot and whenever it reads its units
// (systemd.generator(7)). Only a host whose mainstayd uses corosync binds the two services: on all
// others corosync comes and goes without touching resources. It also guards the managed units.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <string>

#include "core/base/distributions.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/write_file.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/daemon/guarded_units.h"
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

/// A condition does not keep systemd from starting what the unit requires, such as a shared file
/// system. So the links that enable the unit are masked, too.
void mask_links(const mainstay::daemon::GuardedUnits& units, const std::filesystem::path& early) {
  for (const char* target : {"multi-user", "graphical", "default", "sockets", "timers", "paths",
                             "local-fs", "remote-fs"}) {
    const std::string wants = std::string(target) + ".target.wants";
    std::error_code ignored;
    for (const auto& link :
         std::filesystem::directory_iterator("/etc/systemd/system/" + wants, ignored)) {
      if (const auto unit = link.path().filename(); units.contains(unit)) {
        std::filesystem::create_directories(early / wants, ignored);
        std::filesystem::create_symlink("/dev/null", early / wants / unit, ignored);
      }
    }
  }
}

std::map<std::string, std::string> guards(const mainstay::daemon::GuardedUnits& units,
                                          const mainstay::node::Settings& settings) {
  std::map<std::string, std::string> files;
  const mainstay::RestartState state(settings.run_dir, "");
  if (units.empty()) {
    return files;
  }
  std::error_code ignored;
  const bool is_debian = std::filesystem::exists(mainstay::distributions::kPackageScripts, ignored);
  for (const auto& [unit, resources] : units) {
    files[unit + ".d/zzz-mainstay-guard.conf"] =
        mainstay::daemon::guard_drop_in(resources, state, is_debian);
  }
  if (is_debian) {
    files[mainstay::daemon::kPermitUnit] = mainstay::daemon::permit_unit(state);
  }
  files[mainstay::daemon::kLoadedGuards] = mainstay::daemon::text_of(units);
  const std::string release =
      "[Service]\nExecStartPre=-" + settings.libexec_dir + "/mainstay-guard\n";
  files["pacemaker_remote.service.d/50-mainstay-guard.conf"] = release;
  if (!std::filesystem::exists(mainstay::distributions::kPacemakerUnitOfCompat, ignored)) {
    files["pacemaker.service.d/50-mainstay-guard.conf"] = release;
  }
  return files;
}

bool write_all(const std::map<std::string, std::string>& files, const std::filesystem::path& root) {
  return std::ranges::all_of(files, [&](const auto& file) {
    const auto path = root / file.first;
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    const auto written = mainstay::write_file(path, file.second, 0644);
    if (!written) {
      std::cerr << "mainstay-generator: " << written.error().context << '\n';
    }
    return written.has_value();
  });
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 2) {
    std::cerr << "usage: mainstay-generator NORMAL [EARLY LATE]\n";
    return 2;
  }
  const auto options = mainstay::daemon::parse_options({argv, 1}).options;
  const auto units = mainstay::daemon::parse_guarded_units(
      mainstay::read_file(mainstay::RebootState::kGuardedUnits, mainstay::daemon::kMaxGuardedUnits)
          .value_or(""));
  const std::filesystem::path early = argv[argc > 2 ? 2 : 1];
  mask_links(units, early);
  const bool is_guarded = write_all(guards(units, options), early);
  const bool is_bound = !mainstay::node::uses_corosync(mainstay::system_files(), options.membership,
                                                       mainstay::RebootState::kCorosyncConf) ||
                        write_all(drop_ins(), argv[1]);
  return is_guarded && is_bound ? 0 : 1;
}
