// SPDX-License-Identifier: Apache-2.0
// When the cluster hears of a node's attributes.
#include "core/controller/local/own_attributes.h"

#include <gtest/gtest.h>

namespace mainstay {
namespace {

using controller::OwnAttributes;

TimePoint at(int ms) {
  return TimePoint{} + Duration{ms};
}

/// "name=value", or "name" for one that is deleted.
std::vector<std::string> told(OwnAttributes& own, TimePoint now,
                              const std::optional<std::string>& known = std::nullopt) {
  std::vector<std::string> texts;
  for (const model::AttributeUpdate& one :
       own.due(now, [&](const std::string&) { return known; })) {
    texts.push_back(one.name + (one.value ? "=" + *one.value : ""));
  }
  return texts;
}

using Texts = std::vector<std::string>;

TEST(OwnAttributes, TellsAtOnceAndOnce) {
  OwnAttributes own;
  own.set({"a", "1"}, at(0));
  EXPECT_EQ(told(own, at(0)), Texts{"a=1"});
  own.set({"a", "1"}, at(1));
  EXPECT_EQ(told(own, at(2)), Texts{});
  EXPECT_EQ(own.next(), std::nullopt);
}

TEST(OwnAttributes, WaitsUntilADampenedPrivateValueIsStill) {
  OwnAttributes own;
  own.set({"ping", "0", Duration{5000}, true}, at(0));
  EXPECT_EQ(own.next(), at(5000));
  own.set({"ping", "1", Duration{5000}}, at(4000));
  own.set({"ping", "1", Duration{5000}}, at(6000));
  EXPECT_EQ(told(own, at(8999)), Texts{});
  EXPECT_EQ(told(own, at(9000)), Texts{"ping=1"});
}

TEST(OwnAttributes, SaysNothingThatIsKnown) {
  OwnAttributes own;
  own.set({"a", "1"}, at(0));
  EXPECT_EQ(told(own, at(0), "1"), Texts{});
  own.set({"b", std::nullopt}, at(0));
  EXPECT_EQ(told(own, at(0)), Texts{});
}

TEST(OwnAttributes, TellsAgainWhatTheClusterForgot) {
  OwnAttributes own;
  own.set({"a", "1"}, at(0));
  own.set({"b", "2"}, at(0));
  told(own, at(0));
  own.set({"b", std::nullopt}, at(1));
  EXPECT_EQ(told(own, at(1), "2"), Texts{"b"});
  own.forget_told();
  EXPECT_EQ(told(own, at(2)), Texts{"a=1"});
}

TEST(OwnAttributes, TakesWhatOthersGaveIt) {
  OwnAttributes own;
  own.set({"a", "1"}, at(0));
  own.set({"b", "1", Duration{5000}}, at(0));
  told(own, at(0));
  own.adopt("a", "2", false);
  own.adopt("b", std::nullopt, false);
  EXPECT_EQ(own.next(), std::nullopt);
  EXPECT_EQ(told(own, at(9000)), Texts{});
  own.forget_told();
  EXPECT_EQ(told(own, at(9001)), Texts{"a=2"});
}

TEST(OwnAttributes, HasALimit) {
  OwnAttributes own;
  for (std::size_t i = 0; i < OwnAttributes::kMost; ++i) {
    EXPECT_TRUE(own.set({std::to_string(i), "1"}, at(0)));
  }
  EXPECT_FALSE(own.set({"one more", "1"}, at(0)));
  EXPECT_TRUE(own.set({"7", "2"}, at(0)));
}

TEST(OwnFailCounts, AreNotSentAgainAfterAJoin) {
  OwnAttributes own;
  own.adopt("fail-count-Web#asyncmon_0", "1", false);
  own.adopt("rack", "1", false);
  own.forget_told();
  const auto sent = own.due(TimePoint{}, [](const std::string& /*name*/) { return std::nullopt; });
  ASSERT_EQ(sent.size(), 1U);
  EXPECT_EQ(sent[0].name, "rack");
}

}  // namespace
}  // namespace mainstay
