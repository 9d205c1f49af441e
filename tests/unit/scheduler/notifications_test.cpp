// SPDX-License-Identifier: Apache-2.0
// What agents are told beside their parameters, which a simulation does not print.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include <pugixml.hpp>

#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"

namespace mainstay::scheduler {
namespace {

/// What is told to agents with every action of that kind in a story.
std::vector<model::Values> told(const std::string& story, const std::string& task) {
  pugi::xml_document document;
  EXPECT_TRUE(document.load_file((MAINSTAY_GOLDEN_DIR + ("/" + story + ".xml")).c_str()));
  const auto state = read_cluster_state(document.child("cib"), LocalTime{});
  std::vector<model::Values> found;
  for (const model::GraphAction& action : schedule(*state).actions) {
    if (action.kind == model::ActionKind::resource && action.task.name() == task) {
      found.push_back(action.meta);
    }
  }
  return found;
}

std::vector<model::Values> notifications_of(const std::string& story) {
  return told(story, "notify");
}

/// Those of `names`, as "name=value".
std::set<std::string> some_of(const model::Values& meta, const std::vector<std::string>& names) {
  std::set<std::string> found;
  for (const std::string& name : names) {
    if (const auto value = meta.find(name); value != meta.end()) {
      found.insert(name + "=" + value->second);
    }
  }
  return found;
}

const std::vector<std::string> kOfClones = {
    "clone",        "clone-max",         "clone-node-max", "globally-unique", "notify",
    "promoted-max", "promoted-node-max", "master-max",     "master-node-max"};

TEST(Told, OfTheClonesThatTheyAreIn) {
  const auto unique = told("unique-clone-spreads-evenly", "start");
  ASSERT_FALSE(unique.empty());
  std::set<std::string> numbers;
  for (const model::Values& meta : unique) {
    numbers.insert(meta.at("clone"));
    EXPECT_EQ(meta.at("globally-unique"), "true");
  }
  EXPECT_EQ(numbers.size(), unique.size());

  const auto promotable = told("notified-promotion", "promote");
  ASSERT_FALSE(promotable.empty());
  EXPECT_EQ(some_of(promotable.front(), kOfClones),
            (std::set<std::string>{"clone=0", "clone-max=2", "clone-node-max=1", "notify=true",
                                   "globally-unique=false", "promoted-max=1", "master-max=1",
                                   "promoted-node-max=1", "master-node-max=1"}));

  const auto members = told("cloned-group-stays-together", "start");
  ASSERT_FALSE(members.empty());
  EXPECT_EQ(members.front().at("notify"), "false");
  EXPECT_TRUE(members.front().contains("clone"));

  const auto alone = told("fresh-start-probes-everywhere", "start");
  ASSERT_FALSE(alone.empty());
  EXPECT_EQ(some_of(alone.front(), kOfClones), std::set<std::string>{});
}

TEST(Notifications, NameWhatMembersOfAClonedGroupDo) {
  std::set<std::string> told;
  for (const model::Values& meta : notifications_of("what-restarts-hears-of-a-fenced-sibling")) {
    told.insert(meta.at("notify_type") + " " + meta.at("notify_operation"));
  }
  EXPECT_EQ(told, (std::set<std::string>{"pre stop", "post stop", "post start"}));
}

TEST(Told, OfThePhysicalHostOfAGuest) {
  const std::string story = "replicas-of-a-bundle-act-in-the-order-of-their-promotion";
  EXPECT_EQ(told(story, "demote").at(0).at("physical-host"), "node1");
  EXPECT_EQ(told(story, "promote").at(0).at("physical-host"), "node2");
  EXPECT_FALSE(told("notified-promotion", "promote").at(0).contains("physical-host"));
}

TEST(Notifications, ListTheHostsOfActiveGuestsIfAttributesBelongToHosts) {
  pugi::xml_document document;
  ASSERT_TRUE(document.load_file(MAINSTAY_GOLDEN_DIR
                                 "/replicas-of-a-bundle-act-in-the-order-of-their-promotion.xml"));
  pugi::xml_node pair = document.select_node("//bundle/primitive")
                            .node()
                            .append_child("meta_attributes")
                            .append_child("nvpair");
  pair.append_attribute("name") = "notify";
  pair.append_attribute("value") = "true";
  std::set<std::string> hosts;
  for (const model::GraphAction& action :
       schedule(*read_cluster_state(document.child("cib"), LocalTime{})).actions) {
    if (action.kind == model::ActionKind::resource && action.task == model::Task::notify) {
      hosts.insert(action.meta.at("notify_all_hosts"));
    }
  }
  EXPECT_EQ(hosts, std::set<std::string>{"node1 node2 node1 node2"});
  EXPECT_FALSE(notifications_of("notified-promotion").at(0).contains("notify_all_hosts"));
}

TEST(Notifications, NameOnlyWhatWasFencedAfterFencing) {
  int told = 0;
  for (const model::Values& meta : notifications_of("what-restarts-hears-of-a-fenced-sibling")) {
    if (meta.at("notify_type") == "post" && meta.at("notify_operation") == "stop") {
      EXPECT_EQ(meta.at("notify_stop_resource"), "B:1");
      EXPECT_EQ(meta.at("notify_stop_uname"), "node2");
      ++told;
    }
  }
  EXPECT_GT(told, 0);
}

}  // namespace
}  // namespace mainstay::scheduler
