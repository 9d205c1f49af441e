// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/race.h"

#include <gtest/gtest.h>

#include "core/fencing/choice.h"
#include "core/fencing/fencing_config.h"
#include "tests/support/cib_builder.h"

namespace mainstay::fencing {
namespace {

using namespace std::chrono_literals;

struct Race {
  std::string of_first;   ///< a parameter of the device that fences node1, as NAME=VALUE
  std::string of_second;  ///< the same for node2
  std::string by_priority = "0s";

  static test::Element device(const std::string& target, const std::string& parameter) {
    const std::size_t equals = parameter.find('=');
    return test::primitive("ipmi-" + target, "stonith:fence_ipmilan")
        .params({{"pcmk_host_list", target},
                 {parameter.substr(0, equals), parameter.substr(equals + 1)}});
  }

  /// When the node acts, if it believes that the service runs on node `with_service`.
  Duration acts_after(int node, int with_service, std::uint64_t random = 0) const {
    const test::Element service = test::primitive("db").meta({{"priority", "10"}});
    const auto state = [&](int id) {
      test::Element empty = test::node_state(id, id == node ? test::kOnline : test::kLost);
      if (id != with_service) {
        return empty;
      }
      return empty.history(service, {{.id = "db_last_0", .task = "start", .call = 2}});
    };
    const test::Cib cib{
        .epoch = 1,
        .quorate = true,
        .properties = {{"priority-fencing-delay", by_priority}},
        .nodes = test::nodes(2),
        .resources = {service, device("node1", of_first), device("node2", of_second)},
        .status = {state(1), state(2)}};
    const std::string target = node == 1 ? "node2" : "node1";
    const Side side{node == 1 ? "node1" : "node2", node == 1 ? 0U : 1U, true, true};
    const FencingConfig config = *read_fencing_config(cib.document(), target, {}, side);
    const auto attempt =
        std::get<Attempt>(next({.target = target, .action = "off"}, config, random));
    return attempt.delay + agents_own_delay(config.devices.at(node == 1 ? 1 : 0));
  }
};

const std::vector<std::string> kParameters = {"lanplus=1",          "pcmk_delay_base=500ms",
                                              "pcmk_delay_base=5s", "pcmk_delay_base=15s",
                                              "pcmk_delay_max=15s", "delay=5"};

TEST(FenceRace, HasASurvivorWhateverTheSidesBelieve) {
  for (const std::string& first : kParameters) {
    for (const std::string& second : kParameters) {
      for (const char* by_priority : {"0s", "2s", "5s", "7s", "15s"}) {
        const Race race{first, second, by_priority};
        for (int beliefs = 0; beliefs < 9; ++beliefs) {
          const Duration gap =
              race.acts_after(1, beliefs % 3, 7'000) - race.acts_after(2, beliefs / 3, 7'000);
          EXPECT_GE(std::chrono::abs(gap), first == second ? kHeadStart : 1s)
              << first << " " << second << " " << by_priority << " " << beliefs;
        }
      }
    }
  }
}

TEST(FenceRace, IsWonByTheNodeWithTheService) {
  for (const char* by_priority : {"0s", "15s"}) {
    const Race race{"lanplus=1", "lanplus=1", by_priority};
    const Duration lead = by_priority == std::string("0s") ? kHeadStart : 15s;
    EXPECT_EQ(race.acts_after(1, 1), 0s);
    EXPECT_EQ(race.acts_after(2, 1), lead);
    EXPECT_EQ(race.acts_after(1, 2) - race.acts_after(2, 2), lead);
  }
}

TEST(FenceRace, KeepsDelaysThatSeparateTheSides) {
  const Race race{"pcmk_delay_base=3s", "lanplus=1"};
  EXPECT_EQ(race.acts_after(1, 2), 0s);
  EXPECT_EQ(race.acts_after(2, 2), 3s);
}

}  // namespace
}  // namespace mainstay::fencing
