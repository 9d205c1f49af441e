// SPDX-License-Identifier: Apache-2.0
// Moves, what --wait finds and what is forgotten, on the cluster of the small commands' comparison:
// the group Shop and Mail on node1, Db promoted there, node3 in standby.
#include "core/forecast/moves.h"

#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/base/read_file.h"
#include "core/cib/relations.h"
#include "core/forecast/places.h"
#include "core/report/status/advice.h"
#include "core/scheduler/read/reader.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using Kind = cib_edit::Expectation::Kind;

class Shop : public testing::Test {
 protected:
  void change(const std::string& line) {
    const auto answer = answer_to(at_, cib_edit::args(line));
    ASSERT_TRUE(answer) << line << ": " << answer.error().context;
    cib_edit::must_apply(at_.cib, std::get<CibChange>(*answer));
  }

  std::string text(const std::string& line) const {
    const auto answer = answer_to(at_, cib_edit::args(line));
    return answer ? std::get<std::string>(*answer) : answer.error().context;
  }

  /// Empty: it may be done.
  std::string objection(const forecast::Move& wanted, bool strict = false) const {
    const auto move = forecast::plan_move(at_.cib, at_.now, wanted);
    const Status foreseen =
        move ? forecast::foresee(at_.cib, at_.now, *move, strict) : move.error();
    return foreseen ? "" : foreseen.error().context;
  }

  std::string outcome(const cib_edit::Expectation& expected) const {
    const auto output = forecast::outcomes(
        at_.cib, *scheduler::read_cluster_state(at_.cib.root(), at_.now), {expected});
    return output ? "met: " + output->front() : output.error().context;
  }

  Snapshot at_{.cib = *cib::Document::parse(*read_file(MAINSTAY_SHOP, 1UL << 20U), "shop.xml"),
               .now = in_local_zone(WallTime(std::chrono::seconds(1'798'200'000)))};
};

TEST_F(Shop, AMemberMovesWithItsGroup) {
  const auto move = forecast::plan_move(at_.cib, at_.now, {"Web", "node2"});
  ASSERT_TRUE(move) << move.error().context;
  EXPECT_EQ(move->resource, "Shop");
  EXPECT_EQ(move->from, "node1");
}

TEST_F(Shop, WaitingFailsIfTheClusterMayNotAct) {
  const cib_edit::Expectation stopped{.resource = "Web", .kind = Kind::stopped};
  EXPECT_THAT(outcome(stopped), Not(HasSubstr("met: ")));
  change("property set maintenance-mode=true");
  EXPECT_THAT(outcome(stopped),
              testing::StartsWith("resource 'Web' is running on node 'node1': it"));
  change("property unset maintenance-mode");
  change("resource unmanage Web");
  EXPECT_THAT(outcome(stopped), HasSubstr("it is unmanaged, in maintenance mode or stopped"));
}

TEST_F(Shop, WhatCannotBeMovedIsNamed) {
  EXPECT_THAT(objection({"Off", ""}), HasSubstr("is stopped"));
  EXPECT_THAT(objection({"Mail", "node1"}), HasSubstr("already running on node 'node1'"));
  EXPECT_THAT(objection({"Mail", "node3"}), HasSubstr("cannot run resources now"));
  EXPECT_THAT(objection({"Db", ""}), HasSubstr("Use --promoted to move the promoted role"));
  EXPECT_THAT(objection({"Ping", "", true}), HasSubstr("requires a promotable clone"));
}

class Free : public Shop {
 protected:
  void SetUp() override {
    ASSERT_TRUE(at_.cib.apply(
        {{.kind = cib::Edit::Kind::remove_all, .path = "/cib/configuration/constraints/*"}}, {},
        {}));
    change("resource meta Shop resource-stickiness=100");
  }
};

TEST_F(Free, WhatWouldNotArriveIsNotStopped) {
  EXPECT_EQ(objection({"Shop", "node2"}), "");
  change("constraint location Shop avoids node2");
  EXPECT_THAT(objection({"Shop", ""}), HasSubstr("of the move, it is not running on any node"));
}

TEST_F(Free, WhatWouldComeBackIsNotStopped) {
  change("constraint location Shop prefers node1");
  EXPECT_THAT(objection({"Shop", ""}), HasSubstr("it would move away again"));
}

TEST_F(Shop, WhoWaitsHearsWhatIsNotAsMeant) {
  EXPECT_EQ(outcome({"Shop", Kind::runs}), "met: resource 'Shop' is running on node 'node1'");
  EXPECT_EQ(outcome({"Off", Kind::stopped}), "met: resource 'Off' is not running on any node");
  EXPECT_THAT(outcome({"Db-clone", Kind::on_node, "node1", true}), HasSubstr("met: "));
  for (const cib_edit::Expectation& missed :
       {cib_edit::Expectation{"Shop", Kind::stopped}, cib_edit::Expectation{"Off", Kind::runs},
        cib_edit::Expectation{"Mail", Kind::runs},
        cib_edit::Expectation{"Shop", Kind::off_node, "node1"},
        cib_edit::Expectation{"Db-clone", Kind::on_node, "node2", true}}) {
    EXPECT_THAT(outcome(missed), HasSubstr("mainstay explain " + missed.resource));
  }
}

TEST_F(Free, WhatNeedsATicketIsToStopWithBooth) {
  const auto is_ordered = [this] {
    const auto state = scheduler::read_cluster_state(at_.cib.root(), at_.now);
    return std::ranges::any_of(state->orderings, [&](const auto& each) {
      const auto* order = std::get_if<model::OrderConstraint>(&each);
      return order != nullptr && order->kind == model::OrderKind::mandatory &&
             state->resource(order->first).id == "Booth" &&
             state->resource(order->then).id == "Web";
    });
  };
  change("constraint ticket add siteA Web");
  EXPECT_FALSE(is_ordered());
  cib_edit::must_apply(at_.cib, cib_edit::create(at_.cib, "Booth ocf:pacemaker:booth-site", false));
  EXPECT_TRUE(is_ordered());
  const cib::Relations relations(at_.cib);
  EXPECT_EQ(relations.set_of("Booth"), relations.set_of("Web"));
  change("constraint order Booth then Shop kind=Optional");
  EXPECT_FALSE(is_ordered());
}

TEST_F(Shop, ABanWithoutANodeIsFromWhereItIs) {
  change("resource ban Db-clone --promoted");
  change("resource ban Shop");
  EXPECT_THAT(at_.cib.text(), HasSubstr("cli-ban-Db-clone-on-node1"));
  EXPECT_THAT(at_.cib.text(), HasSubstr("cli-ban-Shop-on-node1"));
}

TEST_F(Shop, FailuresAreShownAndForgottenByOperation) {
  EXPECT_THAT(text("resource failcount show Mail --full"), HasSubstr("    monitor 10000ms: "));
  EXPECT_THAT(text("resource failcount show Mail operation=start"), HasSubstr("No failcounts"));
  change("resource cleanup Mail operation=start");
  change("resource cleanup Mail operation=monitor interval=20s");
  EXPECT_THAT(text("resource failcount Mail"), HasSubstr("  node1: "));
  change("resource cleanup Mail operation=monitor interval=10s");
  EXPECT_THAT(text("resource failcount Mail"), HasSubstr("No failcounts"));
  EXPECT_THAT(text("resource cleanup Mail interval=10s"), HasSubstr("operation=NAME"));
  change("resource failcount reset Db node2");
  EXPECT_THAT(text("resource failcount"), Not(HasSubstr("Db")));
}

TEST_F(Shop, StrictlyOnlyWhatIsNamedIsLookedAtAgain) {
  const auto reported = [this](const std::string& line) {
    return std::get<CibChange>(*answer_to(at_, cib_edit::args(line))).messages;
  };
  EXPECT_THAT(reported("resource refresh Web node=node1 --strict"),
              ElementsAre("Cleaned up Web on node1"));
  EXPECT_EQ(reported("resource refresh Web node=node1").size(), 2U);
}

}  // namespace
}  // namespace mainstay::cli
