// SPDX-License-Identifier: Apache-2.0
#include "plugins/portblock/started_mark.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "core/base/format.h"
#include "core/base/script_traits.h"
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::portblock {
namespace {

namespace fs = std::filesystem;
using agent::ActionResult;
using agent::OcfExitCode;

pseudo::StateFile file_of(const agent::ActionContext& context, const Traffic& traffic, Tool tool,
                          bool blocks) {
  std::string name = formatted("portblock_{}_{}_{}_{}__{}", traffic.protocol,
                               tool == Tool::nft ? nft_ports(traffic) : traffic.ports,
                               traffic.address, traffic.direction, blocks ? "block" : "unblock");
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '.'; }, '_');
  return pseudo::StateFile(formatted("{}/{}", context.state_directory(), name));
}

/// A missing file has the earliest time.
fs::file_time_type time_of(const pseudo::StateFile& file) {
  std::error_code missing;
  return fs::last_write_time(file.path(), missing);
}

}  // namespace

StartedMark::StartedMark(const agent::ActionContext& context, const Traffic& traffic, Tool tool,
                         bool blocks)
    : blocks_(blocks),
      of_resource_(formatted("{}/{}", context.state_directory(), context.resource_id())) {
  if (script_traits::kMarksBothActions.is_in(context.script_code())) {
    of_traffic_ = file_of(context, traffic, tool, blocks);
    of_opposite_ = file_of(context, traffic, tool, !blocks);
  }
}

ActionResult StartedMark::set() const {
  const pseudo::StateFile& file = of_traffic_ ? *of_traffic_ : of_resource_;
  ActionResult marked = pseudo::mark_started(file);
  std::error_code ignored;  // The kernel's own time stamps are too coarse to order two starts.
  fs::last_write_time(file.path(), fs::file_time_type::clock::now(), ignored);
  return marked;
}

ActionResult StartedMark::clear() const {
  const ActionResult cleared = pseudo::mark_stopped(of_resource_);
  return of_traffic_ && cleared.code == OcfExitCode::success ? pseudo::mark_stopped(*of_traffic_)
                                                             : cleared;
}

/// A resource that was started before an upgrade of the script keeps the older file.
bool StartedMark::is_running(bool is_blocked) const {
  if (!of_traffic_ || !of_opposite_ || !of_traffic_->exists()) {
    return is_blocked ? blocks_ : of_resource_.exists();
  }
  return is_blocked == blocks_ || time_of(*of_opposite_) > time_of(*of_traffic_);
}

}  // namespace mainstay::portblock
