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

#include "core/base/format.h"
#include "core/model/values.h"
#include "tests/simulation/simulated_cluster.h"

namespace mainstay::simulation {

inline constexpr Duration kLong{120'000};

/// A device may be in use on a node that starts it while another has it: that is no harm.
inline const std::set<std::string> kDevices = {"ipmi1", "ipmi2", "ipmi3", "ipmi4", "ipmi5",
                                               "pduA",  "pduB",  "scsi",  "xen"};

inline std::string value(const std::string& name, const std::string& value) {
  return "<nvpair id='" + name + "' name='" + name + "' value='" + value + "'/>";
}

inline std::string device(const std::string& id, const model::Values& parameters) {
  std::string text = "<primitive id='" + id +
                     "' class='stonith' type='fence_ipmilan'><instance_attributes id='" + id +
                     "-i'>";
  for (const auto& [name, value] : parameters) {
    text += formatted("<nvpair id='{0}-{1}' name='{1}' value='{2}'/>", id, name, value);
  }
  return text + "</instance_attributes></primitive>";
}

inline std::string avoids(const std::string& resource, const std::string& node) {
  return "<rsc_location id='" + resource + "-" + node + "' rsc='" + resource + "' node='" + node +
         "' score='-INFINITY'/>";
}

struct Configuration {
  int nodes = 2;
  std::string options = {};
  std::string on_fail = "restart";  ///< of A's monitor
  std::string delay = "5s";         ///< before node1 is fenced
  std::string others = {};          ///< the same for the other nodes
  std::string resources = {};       ///< beside A and a device for each node
  std::string constraints = {};     ///< A prefers node1
  std::string topology = {};
  Duration watchdog{0};
};

inline std::string cib(const Configuration& with) {
  std::string devices;
  for (int node = 1; node <= with.nodes; ++node) {
    const std::string& delay = node == 1 ? with.delay : with.others;
    const std::string number = std::to_string(node);
    devices +=
        device("ipmi" + number, {{"pcmk_host_list", "node" + number}, {"pcmk_delay_base", delay}});
  }
  return "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='5' num_updates='0'>"
         "<configuration><crm_config><cluster_property_set id='options'>" +
         with.options +
         "</cluster_property_set></crm_config><nodes/><resources><primitive id='A' class='ocf' "
         "provider='heartbeat' type='Dummy'><operations><op id='A-m' name='monitor' interval='10s' "
         "on-fail='" +
         with.on_fail + "'/></operations></primitive>" + devices + with.resources +
         "</resources><constraints><rsc_location id='l' rsc='A' node='node1' score='50'/>" +
         with.constraints + "</constraints><fencing-topology>" + with.topology +
         "</fencing-topology></configuration><status/></cib>";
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
