// SPDX-License-Identifier: Apache-2.0
// A cluster whose hosts have power switches: a resource A that is to be active on one host at most,
// and a device for each node.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/simulation/simulated_cluster.h"
#include "tests/support/cib_builder.h"

namespace mainstay::simulation {

inline constexpr Duration kLong{120'000};

/// A device may be in use on a node that starts it while another has it: that is no harm.
inline const std::set<std::string> kDevices = {"ipmi1", "ipmi2", "ipmi3", "ipmi4", "ipmi5",
                                               "pduA",  "pduB",  "scsi",  "xen"};

inline test::Element device(const std::string& id, const test::NvPairs& parameters) {
  return test::primitive(id, "stonith:fence_ipmilan").params(parameters, id + "-i");
}

inline test::Element avoids(const std::string& resource, const std::string& node) {
  return test::location(resource + "-" + node, resource, node, "-INFINITY");
}

struct Configuration {
  int nodes = 2;
  test::NvPairs options = {};
  std::string on_fail = "restart";  ///< of A's monitor
  std::string delay = "5s";         ///< before node1 is fenced
  std::string others = {};          ///< the same for the other nodes
  test::Elements resources = {};    ///< beside A and a device for each node
  test::Elements constraints = {};  ///< A prefers node1
  test::Elements topology = {};
  Duration watchdog{0};
};

inline std::string cib(const Configuration& with) {
  test::Cib built{.epoch = 5,
                  .property_set_id = "options",
                  .resources = {test::primitive("A").op(
                      "monitor", "10s", {{"id", "A-m"}, {"on-fail", with.on_fail}})},
                  .constraints = {test::location("l", "A", "node1", "50")},
                  .sections = {test::fencing_topology(with.topology)}};
  for (const test::NvPair& option : with.options) {
    built.properties.push_back({option.name, option.value, option.name});
  }
  for (int node = 1; node <= with.nodes; ++node) {
    const std::string& delay = node == 1 ? with.delay : with.others;
    const std::string number = std::to_string(node);
    built.resources.push_back(
        device("ipmi" + number, {{"pcmk_delay_base", delay}, {"pcmk_host_list", "node" + number}}));
  }
  built.resources.insert(built.resources.end(), with.resources.begin(), with.resources.end());
  built.constraints.insert(built.constraints.end(), with.constraints.begin(),
                           with.constraints.end());
  return built.xml();
}

/// After every step A is active on one host at most.
class FencingTest : public ::testing::Test {
 protected:
  void make(const Configuration& with) {
    install(with);
    cluster().boot_all();
    until([this] { return cluster().settled() && active() == Ids{1}; });
  }
  /// Without booting it.
  void install(const Configuration& with) {
    cluster_.emplace(
        Options{.nodes = static_cast<std::uint32_t>(with.nodes),
                .seed = 11,
                .two_node = with.nodes == 2,
                .planner = {},
                .cib = cib(with),
                .clones = kDevices,
                .watchdog = with.watchdog,
                .quorum = {.two_node = with.nodes == 2, .wait_for_all = with.nodes == 2}});
  }
  void TearDown() override { EXPECT_TRUE(cluster().violations().empty()) << cluster().trace(); }

  using Ids = std::vector<std::uint32_t>;
  SimulatedCluster& cluster() { return *cluster_; }
  Ids active() { return cluster().active_on("A"); }

  void until(const std::function<bool()>& done) {
    const auto watched = [&] {
      EXPECT_LE(active().size(), 1U) << "A runs twice\n" << cluster().trace();
      return HasFailure() || done();
    };
    ASSERT_TRUE(cluster().run_until(watched, kLong)) << cluster().trace();
  }
  void all_is_well() {
    until([this] { return cluster().settled() && active().size() == 1; });
  }
  std::size_t fenced(int target, const std::string& action = "reboot") {
    const std::string name = std::to_string(target);
    return cluster().runs("ipmi" + name + " for node" + name, action);
  }
  std::vector<fencing::PastFencing> history(std::uint32_t id) {
    return cluster().controller(id).info().past_fencings;
  }
  void break_device(int target, Behaviour behaviour) {
    const std::string name = std::to_string(target);
    cluster().set_behaviour("ipmi" + name + " for node" + name, std::move(behaviour));
  }
  std::string first_blocked(std::uint32_t id) {
    const auto info = cluster().controller(id).info();
    return info.blocked.empty() ? "" : info.blocked.front();
  }

 private:
  std::optional<SimulatedCluster> cluster_;
};

}  // namespace mainstay::simulation
