// SPDX-License-Identifier: Apache-2.0
#include "core/model/task.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mainstay::model {
namespace {

// clang-format off
/// In the order of Task::Kind.
constexpr std::array<std::string_view, Task::stonith + 1> kNames{
    "", "start", "stop", "promote", "demote", "migrate_to", "migrate_from", "monitor", "notify",
    "reload", "reload-agent", "validate-all", "cancel", "delete", "lrm_delete", "clear_failcount",
    "do_shutdown", "stonith"};
// clang-format on

Task::Kind kind_named(std::string_view name) {
  const auto* const found = std::ranges::find(kNames, name);
  return found == kNames.end() ? Task::other : static_cast<Task::Kind>(found - kNames.begin());
}

}  // namespace

Task::Task(Kind kind) : name_(kNames.at(kind)), kind_(kind) {}

Task::Task(std::string name) : name_(std::move(name)), kind_(kind_named(name_)) {}

}  // namespace mainstay::model
