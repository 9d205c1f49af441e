// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/generator.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "core/base/format.h"
#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/random.h"

namespace mainstay::generated {
namespace {

/// A kind of step. In the pattern, NODE, RESOURCE and the other capital words are placeholders.
/// A semicolon separates two commands that follow each other on one node.
struct StepKind {
  std::uint32_t weight;
  std::string_view pattern;
};

constexpr auto kFaults = std::to_array<StepKind>({
    {10, "power-loss"},
    {2, "blackout"},
    {2, "store-damage"},
    {4, "breakdown"},
    {10, "partition"},
    {4, "partition NODE"},
    {10, "daemon-crash"},
    {4, "daemon-hang"},
    {4, "corosync-crash"},
    {3, "corosync-hang"},
    {5, "disk-full"},
    {3, "disk-hang"},
    {3, "agent-error RESOURCE"},
    {3, "agent-hang RESOURCE"},
    {3, "agent-missing RESOURCE"},
    {5, "service-crash RESOURCE"},
    {2, "device-unreachable"},
    {2, "device-error"},
    {2, "device-error DEVICE"},
    {2, "device-hang DEVICE"},
    {3, "clock-skew SKEW"},
    {2, "quorum-device-loss"},
});

constexpr auto kCommands = std::to_array<StepKind>({
    {8, "node attribute node1 MARK"},
    {8, "resource meta RESOURCE MARK"},
    {2, "resource update RESOURCE MARK"},
    {2, "cib push MARK"},
    {2, "resource delete D"},
    {3, "resource create NEW ocf:test:Service op monitor interval=10s"},
    {2, "tag update T add RESOURCE"},
    {2, "resource group add G A"},
    {1, "resource group remove G A"},
    {2, "constraint location A prefers NODE"},
    {3, "resource cleanup"},
    {4, "resource refresh"},
    {2, "resource refresh RESOURCE"},
    {3, "node standby"},
    {1, "node unstandby --all"},
    {1, "attrd_updater standby on"},
    {4, "node maintenance"},
    {1, "node unmaintenance --all"},
    {1, "property set maintenance-mode=true"},
    {1, "property set maintenance-mode=false"},
    {1, "resource disable RESOURCE"},
    {1, "resource unmanage RESOURCE"},
    {1, "resource ban A NODE"},
    {5, "cluster stop"},
    {2, "node maintenance; cluster stop"},
    {2, "cluster start"},
    {1, "cluster stop --all"},
    {1, "cluster start --all"},
    {1, "cluster node add SPARE"},
    {1, "cluster node add SPARE --start"},
    {1, "cluster node remove LAST"},
    {4, "restart"},
    {3, "quiet-restart"},
    {2, "stonith fence NODE"},
    {1, "stonith fence NODE --off"},
    {2, "stonith confirm BROKEN"},
    {1, "stonith history cleanup"},
    {1, "wait"},
});

/// Steps that begin with "@" run on a remote or guest node.
constexpr auto kRemoteFaults = std::to_array<StepKind>({
    {6, "@ power-loss"},
    {2, "@ breakdown"},
    {8, "@ unreachable"},
    {5, "@ unreachable NODE"},
    {6, "@ daemon-crash"},
    {3, "@ daemon-hang"},
    {1, "@ wrong-key"},
    {2, "@ agent-error RESOURCE"},
    {2, "@ agent-hang RESOURCE"},
    {5, "site-partition"},
    {2, "service-crash box-podman-0"},
});

constexpr auto kRemoteCommands = std::to_array<StepKind>({
    {4, "@ cluster stop"},
    {2, "@ cluster start"},
    {4, "@ restart"},
    {3, "@ quiet-restart"},
    {3, "resource ban node11 NODE"},
    {2, "resource disable node11"},
    {1, "resource unmanage node11"},
    {2, "resource refresh node11"},
    {2, "resource ban RESOURCE NODE"},
    {3, "resource ban A node11"},
    {2, "stonith fence node11"},
});

class Generator {
 public:
  explicit Generator(std::uint64_t seed) : random_(seed) { scenario_.seed = seed; }

  Scenario generate() {
    choose_cluster();
    choose_fencing();
    choose_resources();
    choose_remotes();
    choose_steps();
    maybe(40, "plan-time", {"20", "300", "2000"});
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
    maybe(10, "cold");
    maybe(20, "unkillable");
    maybe(10, "compact");
    maybe(10, "batch-limit", {"1"});
    if (random_.percent(10)) {
      scenario_.settings["old-level"] = std::to_string(random_.one_of({0, 2, 2}));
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
    // Fabric and watchdog fencing are safe only when all nodes run this release.
    if (scenario_.has("old-level") &&
        (has_watchdog(scenario_) || !fabric_devices(scenario_).empty())) {
      scenario_.settings.erase("fencing");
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
    maybe(25, "group");
    maybe(15, "deletable");
    maybe(30, "watched");
    maybe(5, "start-delay", {"3s"});
    maybe(5, "monitor-tolerance", {"2"});
    maybe(25, "promotable", {"true", "true", "notify"});
    maybe(30, "colocation");
    maybe(20, "rule");
    maybe(50, "dampen", {"5000"});
    maybe(40, "stickiness", {"100"});
    maybe(40, "failure-timeout");
    maybe(scenario_.has("old-level") ? 0 : 20, "allow-migrate");
    maybe(has_fencing(scenario_) && scenario_.setting("old-level") != "0" ? 10 : 0, "on-fail",
          {"fence"});
    maybe(50, "action-time", {"1000", "8000"});
    if (random_.percent(50)) {
      scenario_.settings["prefer"] = node_name(any_node());
    }
  }

  NodeId any_remote() {
    const std::vector<NodeId> ids = remote_ids(scenario_);
    return ids.at(random_.between(1, static_cast<std::uint32_t>(ids.size())) - 1);
  }

  void choose_remotes() {
    if (scenario_.seed % 4 != 0 || scenario_.has("old-level")) {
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

  /// Half of the resulting pool is from `kinds`.
  void mix_in(std::vector<std::string_view>& pool, std::span<const StepKind> kinds) {
    const std::vector<std::string_view> more = choose_pool(kinds);
    for (std::size_t count = pool.size(); count > 0; --count) {
      pool.push_back(any_of(more));
    }
  }

  std::string any_resource() {
    Args resources = single_resources(scenario_);
    if (scenario_.has("promotable")) {
      resources.emplace_back(kPromotable);
    }
    return resources.at(random_.between(1, static_cast<std::uint32_t>(resources.size())) - 1);
  }

  std::string fill_in(const std::string& word) {
    if (word == "NODE") {
      return node_name(any_node());
    }
    if (word == "RESOURCE") {
      return any_resource();
    }
    if (word == "DEVICE") {
      return fabric_devices(scenario_).empty() ? random_.one_of({"ipmi", "ipmi", "ipmi", "pdu-b"})
                                               : random_.one_of({"san-a", "san-b"});
    }
    if (word == "BROKEN") {
      const auto broken = std::ranges::find(scenario_.steps, Args{"breakdown"}, &Step::args);
      return node_name(broken == scenario_.steps.end() ? any_node() : broken->node);
    }
    if (word == "SKEW") {
      return random_.one_of({"-3600", "-120", "120", "3600"});
    }
    if (word == "LAST" || word == "SPARE") {
      return node_name(node_count(scenario_) + (word == "SPARE" ? 1 : 0));
    }
    const std::size_t number = scenario_.steps.size() + 1;
    return word == "MARK"  ? formatted("mark{}=1", number)
           : word == "NEW" ? formatted("N{}", number)
                           : word;
  }

  /// Each scenario draws from a random part of the kinds, so that rare ones meet more often.
  std::vector<std::string_view> choose_pool(std::span<const StepKind> kinds) {
    const auto share = random_.one_of<std::uint32_t>({15, 30, 100});
    std::vector<std::string_view> pool;
    while (pool.empty()) {
      for (const StepKind& kind : kinds) {
        pool.insert(pool.end(), random_.percent(share) ? kind.weight : 0, kind.pattern);
      }
    }
    return pool;
  }

  Duration any_length() {
    const auto maximum = random_.one_of<std::uint32_t>({2'000, 12'000, 40'000, 40'000, 100'000});
    return random_.milliseconds(100, maximum);
  }

  void add_step(std::string_view pattern, Duration duration) {
    Step step{.node = any_node(), .duration = duration};
    // Faults show up when steps meet on one node, or hit the middle of an operation.
    if (!scenario_.steps.empty() && scenario_.steps.back().node != 0 &&
        scenario_.steps.back().node < kGuestNode && random_.percent(30)) {
      step.node = scenario_.steps.back().node;
    }
    if (random_.percent(25)) {
      step.trigger = random_.one_of(
          {"start", "start", "stop", "promote", "fence", "view", "write", "acknowledge"});
      if (scenario_.has("allow-migrate") && random_.percent(50)) {
        step.trigger = "migrate_to";
      }
      step.node = random_.percent(60) ? 0 : step.node;
    }
    const auto maximum = step.trigger.empty()
                             ? random_.one_of<std::uint32_t>({30, 1'000, 10'000, 30'000})
                             : random_.one_of<std::uint32_t>({5, 50, 1'000});
    step.delay = random_.milliseconds(0, maximum);
    for (const std::string& word : split(pattern)) {
      if (word == "@") {
        step.node = any_remote();
      } else {
        step.args.push_back(fill_in(word));
      }
    }
    scenario_.steps.push_back(std::move(step));
  }

  /// Only a daemon that cannot be killed outlasts the deadline of an action or a fence step.
  void add_fault(std::string_view pattern) {
    if (!scenario_.has("unkillable") || !random_.percent(15)) {
      add_step(pattern, any_length());
      return;
    }
    add_step("daemon-hang", random_.milliseconds(80'000, 130'000));
    Step& step = scenario_.steps.back();
    step.trigger = random_.one_of({"start", "stop", "fence"});
    step.delay = random_.milliseconds(0, 5);
    step.node = 0;
  }

  /// Sometimes a second administrator runs the same kind of command at the same time.
  void add_command(std::string_view pattern) {
    const std::size_t end = pattern.find(';');
    add_step(pattern.substr(0, end), Duration{0});
    if (end != std::string_view::npos) {
      const NodeId node = scenario_.steps.back().node = any_node();
      add_step(pattern.substr(end + 1), Duration{0});
      scenario_.steps.back().node = node;
    } else if (random_.percent(15)) {
      add_step(pattern, Duration{0});
      Step& second = scenario_.steps.back();
      second = {.delay = random_.milliseconds(0, 30), .node = any_node(), .args = second.args};
    }
  }

  std::string_view any_of(const std::vector<std::string_view>& pool) {
    return pool.at(random_.between(1, static_cast<std::uint32_t>(pool.size())) - 1);
  }

  void choose_steps() {
    auto fault_pool = choose_pool(kFaults);
    auto command_pool = choose_pool(kCommands);
    if (scenario_.has("old-level")) {
      command_pool.insert(command_pool.end(), command_pool.size(), "upgrade");
    }
    if (scenario_.has("remotes")) {
      mix_in(fault_pool, kRemoteFaults);
      mix_in(command_pool, kRemoteCommands);
    }
    std::uint32_t faults = random_.between(2, 5);
    std::uint32_t commands = random_.between(2, 6);
    while (faults + commands > 0) {
      if (random_.between(1, faults + commands) <= faults) {
        --faults;
        add_fault(any_of(fault_pool));
      } else {
        --commands;
        add_command(any_of(command_pool));
      }
    }
  }

  Random random_;
  Scenario scenario_;
};

}  // namespace

Scenario generate(std::uint64_t seed) {
  return Generator(seed).generate();
}

}  // namespace mainstay::generated
