// SPDX-License-Identifier: Apache-2.0
#include "core/node/unit_guard.h"

#include <chrono>
#include <utility>

#include "core/base/log.h"
#include "core/base/saved_state.h"
#include "core/base/unit_names.h"

namespace mainstay::node {

UnitGuard::UnitGuard(os::System system, const Settings& settings)
    : files_(system.files),
      program_(settings.libexec_dir + "/mainstay-guard"),
      permits_(RestartState(settings.run_dir, "").start_by_hand),
      runner_(system.processes.make_runner()),
      retry_(system.loop) {}

void UnitGuard::guard(const model::ManagedUnits& units) {
  permit(units);
  wanted_.clear();
  for (const model::ManagedUnit& each : units) {
    wanted_.push_back(systemd::guard_line(each.unit, each.resource, each.is_bypassed, each.group));
  }
  if (!installed_ && !runner_->running() && !files_.exists(RebootState::kGuardedUnits)) {
    installed_.emplace();
  }
  install();
}

/// A deleted resource gets a permit too, because systemd still has its guard.
void UnitGuard::permit(const model::ManagedUnits& units) {
  std::set<std::string> permitted = std::exchange(resources_, {});
  for (const model::ManagedUnit& each : units) {
    resources_.insert(each.resource);
    if (each.may_start_by_hand) {
      permitted.insert(each.resource);
    } else {
      permitted.erase(each.resource);
    }
  }
  for (const std::string& name : files_.list(permits_).value_or({})) {
    if (permitted.erase(name) == 0 && resources_.contains(name)) {
      files_.remove(permits_ + "/" + name);
    }
  }
  Status written =
      units.empty() && permitted.empty() ? Done{} : files_.make_directory(permits_, 0755);
  for (const std::string& name : permitted) {
    written = written ? files_.overwrite(permits_ + "/" + name, "") : written;
  }
  if (!written) {
    log(LogLevel::warning, "unit_permit_failed", "cannot allow the start of a unit by hand",
        {{"reason", written.error().context}});
  }
}

void UnitGuard::install() {
  if (runner_->running() || installed_ == wanted_) {
    return;
  }
  ProcessRequest request{.arguments = {program_}, .timeout = std::chrono::minutes(2)};
  request.arguments.append_range(wanted_);
  runner_->run_for_output(
      std::move(request), [this, asked = wanted_](const Result<std::string>& done) {
        if (done) {
          installed_ = asked;
          problem_.clear();
          install();
          return;
        }
        if (problem_.empty()) {
          log(LogLevel::error, "unit_guard_failed", "cannot update the guards of units; retrying",
              {{"reason", done.error().context}});
        }
        problem_ = "systemd may start the units of resources on this node: " + done.error().context;
        installed_.reset();
        retry_.after(std::chrono::seconds(30), [this] { install(); });
      });
}

}  // namespace mainstay::node
