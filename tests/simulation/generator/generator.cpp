// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/generator.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/controller/wire/features.h"
#include "tests/simulation/generator/command_generator.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/generator/random.h"
#include "tests/simulation/generator/step_generator.h"

namespace mainstay::simulation {
namespace {

class Generator {
 public:
  explicit Generator(std::uint64_t seed)
      : random_(seed),
        theme_(random_.one_of({Theme::faults, Theme::faults, Theme::actions_in_flight,
                               Theme::actions_in_flight, Theme::routine})) {
    scenario_.seed = seed;
  }

  Scenario generate() {
    choose_cluster();
    choose_fencing();
    choose_resources();
    choose_agents();
    choose_remotes();
    CommandGenerator commands(random_, scenario_);
    choose_setup(commands);
    add_steps(random_, commands, theme_, scenario_);
    maybe(40, "plan-time", {"20", "300", "2000"});
    maybe(45, "agents", {"plugin", "plugin", "partial"});
    maybe(25, "slow-rings");
    maybe(scenario_.setting("quorum") == "device" ? 40 : 0, "device-time", {"1000", "3000"});
    maybe(15, "self-healing");
    maybe(30, "records");
    return std::move(scenario_);
  }

 private:
  using Choices = std::initializer_list<const char*>;

  void maybe(std::uint32_t percent, const char* setting, Choices values = {"true"}) {
    if (random_.percent(percent)) {
      scenario_.settings[setting] = random_.one_of(values);
    }
  }

  NodeId any_node() { return random_.between(1, node_count(scenario_)); }

  void choose_cluster() {
    const auto nodes = random_.one_of<NodeId>({2, 2, 2, 2, 3, 3, 3, 3, 4, 5});
    scenario_.settings["nodes"] = std::to_string(nodes);
    if (nodes % 2 == 0) {
      maybe(50, "quorum", {"device", "device", "auto_tie_breaker", "auto_tie_breaker", "majority"});
    }
    if (nodes > 2) {
      maybe(25, "quorum", {"last_man_standing"});
    }
    maybe(30, "no-quorum-policy", {"freeze", "demote", "suicide", "ignore"});
    maybe(theme_ == Theme::faults ? 15 : 0, "cold");
    maybe(20, "unkillable");
    maybe(10, "compact");
    maybe(10, "batch-limit", {"1"});
    if (random_.percent(12)) {
      scenario_.settings["old-level"] = std::to_string(controller::kOldestLevel);
      scenario_.settings["old-from"] = std::to_string(any_node());
    }
  }

  void choose_fencing() {
    maybe(55, "fencing", {"power-levels", "power-levels", "fabric", "fabric-pair", "none"});
    if (node_count(scenario_) > 2 || scenario_.setting("quorum") == "device") {
      maybe(30, "fencing", {"watchdog", "watchdog", "power-watchdog", "watchdog-device"});
    }
    // With last_man_standing the watchdog does not count, so the cluster needs another device.
    if (scenario_.setting("quorum") == "last_man_standing" && has_watchdog(scenario_)) {
      scenario_.settings["fencing"] = "power-watchdog";
    }
    maybe(40, "fence-delay", {"node1:5s", "node2:5s", "node1:20s;node2:2s"});
    maybe(10, "random-fence-delay", {"8s"});
    maybe(10, "priority-fencing-delay", {"10s"});
    maybe(10, "dynamic-list");
    // A node that ignores quorum and fences two others in turn would let the first one return.
    const bool ignores_quorum = scenario_.setting("no-quorum-policy") == "ignore";
    maybe(ignores_quorum ? 100 : 10, "stonith-action", {"off"});
    maybe(10, "fence-reaction", {"panic"});
  }

  void choose_resources() {
    const std::uint32_t share = theme_ == Theme::faults ? 25 : 55;
    maybe(share, "group");
    maybe(share, "deletable");
    maybe(share / 2, "clone", {"primitive", "group"});
    maybe(30, "watched");
    maybe(5, "start-delay", {"3s"});
    maybe(5, "monitor-tolerance", {"2"});
    maybe(share, "promotable");
    maybe(scenario_.has("promotable") || scenario_.has("clone") ? 35 : 0, "clone-notify");
    maybe(30, "colocation");
    maybe(20, "rule");
    maybe(50, "dampen", {"5000"});
    maybe(50, "stickiness", {"100"});
    maybe(40, "failure-timeout");
    maybe(20, "allow-migrate");
    maybe(has_fencing(scenario_) ? 10 : 0, "on-fail", {"fence"});
    if (random_.percent(50)) {
      scenario_.settings["prefer"] = node_name(any_node());
    }
  }

  void choose_agents() {
    maybe(theme_ == Theme::actions_in_flight ? 100 : 50, "action-time", {"1000", "8000"});
    maybe(30, "check-time", {"1000", "4000"});
    maybe(30, "reloadable");
    maybe(50, "early-attributes");
    maybe(25, "silent-monitors");
  }

  void choose_remotes() {
    if (scenario_.seed % 4 != 0) {
      return;
    }
    maybe(100, "remotes", {"1", "1", "2"});
    maybe(30, "reconnect", {"20s"});
    // The model has one instance of each guest, so its container must never run twice.
    if (has_fencing(scenario_) && fabric_devices(scenario_).empty()) {
      maybe(30, "guest", {"true", "migrating"});
      maybe(30, "bundle", {"node1", "node11"});
    }
    maybe(80, "prefer", {"node11", scenario_.has("guest") ? "node9" : "node11"});
  }

  void choose_setup(CommandGenerator& commands) {
    const std::uint32_t most = theme_ == Theme::faults ? 2 : 4;
    for (std::uint32_t count = random_.between(0, most); count > 0; --count) {
      std::ranges::move(commands.constraints(), std::back_inserter(scenario_.setup));
    }
    for (auto count = random_.one_of({0, 1, 2, 3, 4, 6}); count > 0; --count) {
      scenario_.setup.push_back(commands.option());
    }
  }

  Random random_;
  Theme theme_;
  Scenario scenario_;
};

}  // namespace

Scenario generate(std::uint64_t seed) {
  return Generator(seed).generate();
}

}  // namespace mainstay::simulation
