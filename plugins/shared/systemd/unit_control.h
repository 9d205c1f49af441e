// SPDX-License-Identifier: Apache-2.0
// start, stop and monitor of one unit that the cluster owns, in OCF's terms.
// Threading: no state but what the constructor gets; calls may run at the same time.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "plugins/shared/systemd/bus.h"
#include "plugins/shared/systemd/unit_stop.h"

namespace mainstay::systemd {

class UnitControl {
 public:
  /// `drop_in_root`: where runtime drop-ins are read from.
  explicit UnitControl(BusFactory connect, Escalation escalation = Escalation::none,
                       std::string drop_in_root = "/run/systemd/system")
      : connect_(std::move(connect)),
        escalation_(escalation),
        drop_in_root_(std::move(drop_in_root)) {}

  agent::ActionResult start(const agent::ActionContext& context, const std::string& unit) const;
  agent::ActionResult stop(const agent::ActionContext& context, const std::string& unit) const;
  agent::ActionResult monitor(const agent::ActionContext& context, const std::string& unit) const;
  /// Whether systemd is reachable and has the unit, and the devices exist that the unit requires.
  agent::ActionResult check_node(const agent::ActionContext& context,
                                 const std::string& unit) const;
  /// Watches the unit and its members.
  agent::WatchStart watch(const agent::ActionContext& context, const std::string& unit,
                          const agent::Watcher& watcher) const;

  /// True when systemd knows the unit file.
  Result<bool> exists(const std::string& unit, Deadline deadline) const;
  /// The main process of a service; 0 where there is none.
  Result<int> main_process(const std::string& unit, Deadline deadline) const;

 private:
  agent::ActionResult stop_unit(const agent::ActionContext& context, const std::string& unit) const;
  agent::ActionResult check_unit(const agent::ActionContext& context,
                                 const std::string& unit) const;
  bool is_resource(const std::string& unit) const;
  Result<std::vector<std::string>> members(Bus& bus, const std::string& unit,
                                           Deadline deadline) const;
  Result<agent::ActionResult> check_members(const agent::ActionContext& context, Bus& bus,
                                            const std::string& unit) const;
  Result<agent::ActionResult> check_stopped(const agent::ActionContext& context, Bus& bus,
                                            const std::string& unit, const UnitState& state) const;
  /// Runs `work` on a fresh connection, again and again while systemd cannot be reached.
  template <class Value>
  Result<Value> with_bus(Deadline deadline, const std::function<Result<Value>(Bus&)>& work) const;
  Result<bool> write_drop_in(const std::string& unit) const;
  Result<bool> remove_drop_in(const std::string& unit) const;
  void prepare_directory(Bus& bus, const std::string& unit, Deadline deadline) const;
  void adopt(const agent::ActionContext& context, const std::string& unit) const;
  void make_effective(const agent::ActionContext& context, Bus& bus, const std::string& unit,
                      bool drop_in_wanted) const;

  BusFactory connect_;
  Escalation escalation_;
  std::string drop_in_root_;
};

/// When an action gives up by itself, so that its reason is heard before its host is killed.
Deadline own_deadline(const agent::ActionContext& context);

}  // namespace mainstay::systemd
