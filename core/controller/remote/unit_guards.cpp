// SPDX-License-Identifier: Apache-2.0
#include "core/controller/remote/unit_guards.h"

#include <utility>

#include "core/cib/managed_units.h"

namespace mainstay::controller {

void UnitGuards::advance() {
  const cib::Version version = node_.cib().version();
  const bool is_reconfigured =
      !seen_ || seen_->admin_epoch != version.admin_epoch || seen_->epoch != version.epoch;
  if (!is_reconfigured && (all_.empty() || !node_.is_idle() || *seen_ == version)) {
    return;
  }
  seen_ = version;
  const cib::Settings settings(node_.cib());
  if (is_reconfigured) {
    all_ = cib::managed_units(settings);
  }
  if (auto own = cib::units_on(settings, all_, node_.self().name); own != own_) {
    own_ = own;
    node_.emit(GuardUnits{std::move(own)});
  }
  sessions_.guard(all_);
}

}  // namespace mainstay::controller
