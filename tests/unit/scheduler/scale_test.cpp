// SPDX-License-Identifier: Apache-2.0
// The structures and shortcuts for large clusters must give the results of the plain algorithms.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <random>
#include <string>
#include <vector>

#include "core/client/cib_file.h"
#include "core/fencing/fencing_config.h"
#include "core/fencing/fencing_excerpt.h"
#include "core/scheduler/place/placement.h"
#include "core/scheduler/place/placement_rules.h"
#include "core/scheduler/read/name_index.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/read/rule_matcher.h"
#include "core/scheduler/schedule.h"
#include "core/scheduler/used_attributes.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;

void compare_with_vector(unsigned seed) {
  constexpr int kNodes = 9;
  std::mt19937 random(seed);
  std::vector<int> plain(kNodes);
  model::NodeMap<int> map(kNodes, 0);
  for (int step = 0; step < 200; ++step) {
    const auto node = static_cast<int>(random() % kNodes);
    plain[static_cast<std::size_t>(node)] = static_cast<int>(random() % 3);
    map.set(node, plain[static_cast<std::size_t>(node)]);
    const auto expected = model::NodeMap<int>::generate(
        kNodes, [&](int each) { return plain[static_cast<std::size_t>(each)]; });
    ASSERT_EQ(map.runs().size(), expected.runs().size());
    for (int each = 0; each < kNodes; ++each) {
      ASSERT_EQ(map[each], plain[static_cast<std::size_t>(each)]);
    }
  }
  EXPECT_EQ(map[-1], 0);
  EXPECT_EQ(map[kNodes], 0);
}

TEST(NodeMap, BehavesLikeAVectorAndKeepsItsRunsMinimal) {
  for (unsigned seed = 0; seed < 10; ++seed) {
    compare_with_vector(seed);
  }
}

TEST(NameIndex, KeepsAllNamesWhileItGrows) {
  NameIndex names;
  for (int index = 0; index < 1000; ++index) {
    ASSERT_EQ(names.find(std::to_string(index)), -1);
    names[std::to_string(index)] = index;
    ASSERT_EQ(names.find(std::to_string(index / 2)), index / 2);
  }
  EXPECT_EQ(names["7"], 7);
}

constexpr std::array kRuleValues{"a", "A", "1", "01", "1.0", "2", ""};

void add_random_rule(pugi::xml_node parent, std::mt19937& random) {
  const auto any_of = [&](const auto& choices) { return choices[random() % choices.size()]; };
  pugi::xml_node rule = parent.append_child("rule");
  rule.append_attribute("boolean-op") = any_of(std::array{"and", "or"});
  pugi::xml_node expression = rule.append_child("expression");
  expression.append_attribute("attribute") = "rack";
  expression.append_attribute("operation") = any_of(std::array{"eq", "ne", "lt", "gte", "defined"});
  expression.append_attribute("type") = any_of(std::array{"", "string", "number", "version"});
  expression.append_attribute("value-source") = any_of(std::array{"", "literal", "meta"});
  expression.append_attribute("value") = any_of(kRuleValues);
  if (random() % 2 == 0) {
    add_random_rule(rule, random);
  }
}

TEST(RuleMatcher, AgreesWithTheEvaluationOnEachNode) {
  std::vector<model::NodeState> nodes(2 * kRuleValues.size() + 2);
  for (std::size_t node = 1; node + 1 < nodes.size(); ++node) {
    nodes[node].attributes["rack"] = kRuleValues[node % kRuleValues.size()];
  }
  RuleMatcher matcher(nodes);
  const model::Values meta{{"a", "2"}};
  for (unsigned seed = 0; seed < 1000; ++seed) {
    std::mt19937 random(seed);
    pugi::xml_document xml;
    add_random_rule(xml.root(), random);
    RuleContext context;
    context.meta = &meta;
    const model::NodeSet matching = matcher.matching(xml.first_child(), context);
    for (int node = 0; scheduler::at(node) < nodes.size(); ++node) {
      context.node_attributes = &nodes[scheduler::at(node)].attributes;
      ASSERT_EQ(matching[node], rule_holds(xml.first_child(), context)) << "seed " << seed;
    }
  }
}

/// A clone, and primitives that are colocated with it and with each other.
class RandomCluster {
 public:
  explicit RandomCluster(unsigned seed, int score) : random_(seed) {
    state.options.fencing_enabled = false;
    state.options.have_quorum = true;
    for (int index = 0; index < kNodes; ++index) {
      model::NodeState& node = state.nodes.emplace_back();
      node.name = "node" + std::to_string(index);
      node.online = true;
      node.standby = below(10) == 0;
    }
    add_resource(-1, -1);
    state.resources[0].variant = model::Variant::clone;
    state.resources[0].clone_max = kNodes - below(3);
    state.resources[0].clone_node_max = 1 + below(2);
    for (int instance = 0; instance < state.resources[0].clone_max; ++instance) {
      add_resource(0, below(4) == 0 ? -1 : instance);
    }
    for (int count = 0; count < 8; ++count) {
      add_dependent(score);
    }
  }

  model::ClusterState state;

 private:
  static constexpr int kNodes = 6;

  int below(int limit) { return static_cast<int>(random_() % static_cast<std::size_t>(limit)); }

  int add_resource(int parent, int node) {
    const auto index = static_cast<int>(state.resources.size());
    (parent < 0 ? state.top_level : state.resources[static_cast<std::size_t>(parent)].children)
        .push_back(index);
    model::Resource& resource = state.resources.emplace_back();
    resource.id = (parent < 0 ? "r" : "instance:") + std::to_string(index);
    resource.parent = parent;
    resource.stickiness = 1;
    resource.running_on.assign(node < 0 ? 0 : 1, node);
    return index;
  }

  void add_dependent(int score) {
    model::LocationConstraint& location = state.locations.emplace_back();
    location.resource = add_resource(-1, below(kNodes));
    for (int node = 0; node < kNodes; ++node) {
      location.nodes.emplace_back(node, below(2) == 0 ? -kInfinity : below(50) - 1);
    }
    model::ColocationConstraint& link = state.colocations.emplace_back();
    link.dependent = location.resource;
    link.primary = below(2) == 0 ? 0 : state.top_level[state.top_level.size() - 2];
    link.score = below(10) == 0 ? below(200) - 100 : score;
    link.influence = below(10) != 0;
  }

  std::mt19937 random_;
};

std::vector<int> scores_of(const Placement& placement) {
  std::vector<int> scores;
  for (const Weights& weights : placement.weights) {
    for (int node = 0; node < weights.size(); ++node) {
      scores.push_back(weights[node].score);
    }
  }
  return scores;
}

TEST(ColocationShortcuts, ChangeNeitherNodesNorScores) {
  constexpr std::array kScores{kInfinity, 500'000, 1000, 3};
  for (unsigned seed = 0; seed < 2000; ++seed) {
    const model::ClusterState state = RandomCluster(seed, kScores[seed % kScores.size()]).state;
    const Placement plain = place(state, {.shortcuts = false}, nullptr);
    PlacementTrace trace;
    for (const Placement& quick : {place(state, {}, nullptr), place(state, {}, &trace)}) {
      ASSERT_EQ(quick.node, plain.node) << "seed " << seed;
      ASSERT_EQ(scores_of(quick), scores_of(plain)) << "seed " << seed;
    }
  }
}

template <typename Check>
void for_each_scenario(const Check& check) {
  for (const auto& file : std::filesystem::directory_iterator(MAINSTAY_GOLDEN_DIR)) {
    if (file.path().extension() == ".xml") {
      SCOPED_TRACE(file.path().string());
      check(*cli::read_cib_file(file.path()));
    }
  }
}

TEST(UsedAttributes, IncludeAllThatAffectATransition) {
  int selective = 0;
  for_each_scenario([&](const cib::Document& document) {
    const UsedAttributes used(document);
    selective += used.contains("unused") ? 0 : 1;
    cib::Document reduced = document;
    for (const pugi::xpath_node& pair :
         reduced.mutable_root().select_nodes("//transient_attributes/instance_attributes/nvpair | "
                                             "//node/instance_attributes/nvpair")) {
      if (!used.contains(pair.node().attribute("name").value())) {
        pair.parent().remove_child(pair.node());
      } else {
        const std::string_view name = pair.node().attribute("name").value();
        EXPECT_TRUE(std::ranges::any_of(
            used.prefixes(), [&](const std::string& each) { return name.starts_with(each); }));
      }
    }
    EXPECT_TRUE(schedule(*read_cluster_state(document.root(), {})) ==
                schedule(*read_cluster_state(reduced.root(), {})));
  });
  EXPECT_GT(selective, 200);
}

TEST(FencingExcerpt, GivesTheDevicesOfTheWholeCib) {
  int reduced = 0;
  for_each_scenario([&](const cib::Document& document) {
    const auto state = read_cluster_state(document.root(), {});
    for (const model::NodeState& target : state->nodes) {
      pugi::xml_document storage;
      const pugi::xml_node excerpt =
          fencing::fencing_excerpt(document.root(), target.name, storage);
      const auto whole = fencing::config_of(document, *state, target.name);
      const auto part = fencing::config_of(document, *read_cluster_state(excerpt, {}), target.name);
      EXPECT_TRUE(part.devices == whole.devices) << target.name;
      EXPECT_EQ(part.delay, whole.delay);
      EXPECT_EQ(part.unfenced_attributes, whole.unfenced_attributes);
      reduced += excerpt != document.root() && !part.devices.empty() ? 1 : 0;
    }
  });
  EXPECT_GT(reduced, 50);
}

}  // namespace
}  // namespace mainstay::scheduler
