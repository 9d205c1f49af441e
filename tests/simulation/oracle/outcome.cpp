// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/outcome.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/scheduler/read/reader.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

std::string status_words(const Node& dc) {
  std::string words;
  const auto state =
      scheduler::read_cluster_state(dc.controller()->cib().root(), dc.clock().local());
  for (const model::Resource& resource : state->resources) {
    words += resource.blocked ? formatted(" blocked:{}=1", resource.base) : "";
  }
  for (const model::FailedOperation& failed : state->failed_operations) {
    if (state->resource(failed.resource).is_remote) {
      continue;  // The state of the remote node outlasts a restart, but not this entry.
    }
    words += formatted(" failed:{}:{}:{}=1", state->resource(failed.resource).base,
                       state->nodes.at(static_cast<std::size_t>(failed.node)).name, failed.task);
  }
  return words;
}

}  // namespace

std::string outcome_text(World& world) {
  std::string words;
  for (const Node* machine : world.machines) {
    for (const auto& [name, service] : machine->services) {
      words += formatted(" service:{}:{}={}", name, machine->name, service.promoted ? 2 : 1);
    }
    const controller::Controller* controller = machine->controller();
    if (controller != nullptr && controller->info().dc == machine->name) {
      words += status_words(*machine);
    }
  }
  for (const auto& [event, count] : world.counters.all()) {
    words +=
        event.find_first_of(" =\n") == std::string::npos ? formatted(" {}={}", event, count) : "";
  }
  return words;
}

}  // namespace mainstay::simulation
