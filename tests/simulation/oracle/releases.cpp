// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/releases.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay::simulation {
namespace {

bool is_refresh(const Args& args) {
  return args[0] == "resource" && (args[1] == "refresh" || args[1] == "cleanup");
}

/// An entry of `unmanaged_` that a command adds or removes. The name is empty for other commands.
struct Switch {
  std::string name = {};
  bool is_on = false;
};

Switch switch_of(NodeId node, const Args& args) {
  if (args[0] == "node" && args[1].ends_with("maintenance")) {
    return {args.size() > 2 ? args[2] : node_name(node), args[1] == "maintenance"};
  }
  for (const std::string& word : args) {
    if (word.starts_with("maintenance-mode=")) {
      return {"maintenance-mode", word.ends_with("=true")};
    }
    if (word.starts_with("stop-removed-resources=")) {
      return {"stop-removed-resources", word.ends_with("=false")};
    }
  }
  return {};
}

}  // namespace

Releases::Releases(const Scenario& scenario) {
  for (const Args& command : scenario.setup) {
    on_command(1, command);
    on_acknowledged(1, command);
  }
}

void Releases::on_command(NodeId node, const Args& args) {
  if (const Switch change = switch_of(node, args); change.is_on) {
    pending_unmanaged_.insert(change.name);
  }
  if (args[0] == "resource" && (args[1] == "delete" || args[1] == "rename")) {
    deleted_.insert(args.at(2));
  }
  pending_refreshes_ += is_refresh(args) ? 1 : 0;
  if (pending_refreshes_ > 0 && !(unmanaged_.empty() && pending_unmanaged_.empty())) {
    releasable_ = deleted_;
  }
}

void Releases::on_acknowledged(NodeId node, const Args& args) {
  pending_refreshes_ -= is_refresh(args) ? 1 : 0;
  const Switch change = switch_of(node, args);
  if (const auto pending = pending_unmanaged_.find(change.name);
      change.is_on && pending != pending_unmanaged_.end()) {
    pending_unmanaged_.erase(pending);
    unmanaged_.insert(change.name);
  } else if (!change.is_on) {
    std::erase_if(unmanaged_, [&](const std::string& name) {
      return name == change.name || (change.name == "--all" && node_id(name) != 0);
    });
  }
}

Check Releases::on_release(NodeId node, const std::string& resource) {
  released_.emplace(node, resource);
  return {"status", resource,
          releasable_.contains(resource)
              ? ""
              : formatted("{} releases {} without a refresh in maintenance after its deletion",
                          node_name(node), resource)};
}

}  // namespace mainstay::simulation
