// SPDX-License-Identifier: Apache-2.0
// Words of systemd.
#include "plugins/shared/systemd/units.h"

#include "core/base/unit_names.h"

namespace mainstay::systemd {

Activity activity(const UnitState& state) {
  if (state.active_state == "active" || state.active_state == "reloading" ||
      state.active_state == "refreshing") {
    return Activity::running;
  }
  if (state.active_state == "activating" || state.active_state == "deactivating" || state.has_job) {
    return Activity::changing;
  }
  return Activity::stopped;
}

std::string describe_stopped(const std::string& unit, const UnitState& state) {
  if (state.load_state == "not-found") {
    return "systemd unit " + unit + " not found";
  }
  std::string text = unit + " is " + (state.active_state.empty() ? "unknown" : state.active_state);
  if (!state.result.empty() && state.result != "success") {
    text += " (" + state.result + ")";
  }
  return text;
}

std::string drop_in_directory(const std::string& root, const std::string& unit) {
  return root + "/" + unit + ".d";
}

std::string drop_in_file(const std::string& root, const std::string& unit) {
  return drop_in_directory(root, unit) + "/" + kAgentDropIn;
}

std::string pacemaker_drop_in_file(const std::string& root, const std::string& unit) {
  return drop_in_directory(root, unit) + "/50-pacemaker.conf";
}

std::string drop_in_text(const std::string& unit) {
  // Before= is about shutdown alone: stopping goes the other way round, so mainstayd, which comes
  // after the target, ends first and stops the unit itself. systemd must neither start nor stop the
  // unit behind the cluster's back.
  std::string text =
      "# Written while the cluster runs this unit; removed when it stops it.\n"
      "[Unit]\n"
      "Description=Cluster Controlled " +
      unit.substr(0, unit.rfind('.')) +
      "\n"
      "Before=mainstay-resources.target\n"
      "StopWhenUnneeded=no\n";
  if (unit.ends_with(".service")) {
    // An empty value clears the list, which would restart the service whatever Restart= says.
    text += "\n[Service]\nRestart=no\nRestartForceExitStatus=\n";
  }
  return text;
}

}  // namespace mainstay::systemd
