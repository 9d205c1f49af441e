// SPDX-License-Identifier: Apache-2.0
// The guards that every change passes: its condition, its limits, and the evidence it must keep.
#include <gmock/gmock.h>

#include "core/cib_edit/instance_limits.h"
#include "core/cib_edit/nodes.h"
#include "core/cib_edit/replacement.h"
#include "core/client/conditional_change.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

CibChange typed_change(const cib::Document& cib, const std::string& line) {
  const auto result = answer_to({.cib = cib}, cib_edit::args(line));
  EXPECT_TRUE(result) << line << ": " << result.error().context;
  return result ? std::get<CibChange>(*result) : CibChange{};
}

cib::Document with_resources() {
  cib::Document cib = cib_edit::two_nodes();
  for (const std::string id : {"A", "B", "C"}) {
    cib_edit::must_apply(cib, cib_edit::create(cib, id + " ocf:heartbeat:Dummy", false));
  }
  return cib;
}

TEST(ConditionalChange, IsRefusedAfterAnotherChange) {
  cib::Document cib = with_resources();
  cib_edit::must_apply(cib, typed_change(cib, "tag create T A"));
  const cib::Document read = cib;
  const auto first = conditional_on(read, typed_change(read, "tag update T add B").edits);
  const auto second = conditional_on(read, typed_change(read, "tag update T add C").edits);
  cib.count_status_update();
  EXPECT_FALSE(is_overtaken(read, cib));
  ASSERT_TRUE(cib.apply(first, {}, {}));
  const Status late = cib.apply(second, {}, {});
  ASSERT_FALSE(late);
  EXPECT_TRUE(may_be_overtaken(late.error()));
  EXPECT_TRUE(is_overtaken(read, cib));
}

TEST(ConditionalChange, IsNotRepeatedIfItsOutcomeIsUnknown) {
  EXPECT_FALSE(may_be_overtaken(fail(Errc::unavailable, "connection lost")));
  EXPECT_FALSE(may_be_overtaken(fail(Errc::timed_out, "no reply")));
}

TEST(ConditionalChange, HasABoundedRetryDelay) {
  EXPECT_LT(max_retry_delay(1), max_retry_delay(2));
  EXPECT_LT(max_retry_delay(kMaxChangeAttempts), std::chrono::seconds(1));
}

TEST(Replacement, NeedsTheSectionsThatItReplaces) {
  EXPECT_FALSE(cib_edit::parse_replacement("<cib/>", "f"));
  EXPECT_FALSE(
      cib_edit::parse_replacement("<cib><configuration><nodes/></configuration></cib>", "f"));
  EXPECT_FALSE(cib_edit::parse_replacement("<cib><status/></cib>", "f", "resources"));
  EXPECT_FALSE(cib_edit::require_sections("<configuration/>", "f"));
  EXPECT_TRUE(cib_edit::parse_replacement("<cib><configuration><resources/></configuration></cib>",
                                          "f", "resources"));
  EXPECT_TRUE(cib_edit::parse_replacement(cib_edit::two_nodes().text(), "f"));
}

TEST(InstanceLimits, RefuseOnlyNewCountsOverTheLimit) {
  cib::Document cib = cib_edit::two_nodes();
  cib_edit::must_apply(cib,
                       cib_edit::create(cib, "C ocf:heartbeat:Dummy replicas=5000 clone", false));
  EXPECT_TRUE(cib_edit::check_instance_limits(cib_edit::two_nodes(), cib));
  const auto check = [&cib](const std::string& line) {
    cib::Document after = cib;
    cib_edit::must_apply(after, typed_change(cib, line));
    return cib_edit::check_instance_limits(cib, after);
  };
  EXPECT_TRUE(check("resource meta C-clone clone-max=10000"));
  for (const std::string name : {"clone-max", "clone-node-max", "promoted-max"}) {
    const Status refused = check("resource meta C-clone " + name + "=10001");
    ASSERT_FALSE(refused) << name;
    EXPECT_THAT(refused.error().context,
                HasSubstr(name + "=10001 of 'C-clone': the limit is 10000"));
  }
  EXPECT_FALSE(check("resource defaults update clone-max=1000000"));
  EXPECT_FALSE(check("resource bundle create B container podman image=i replicas=257"));
  cib_edit::must_apply(cib, typed_change(cib, "resource meta C-clone clone-max=5000"));
  EXPECT_TRUE(check("resource disable C-clone"));
}

/// A is active on node1, and B was stopped there.
cib::Document with_history(const char* crmd) {
  const test::Element state =
      test::node_state(1, {"true", crmd, "member", "member"})
          .history(test::primitive("A"), {{.id = "A_last_0", .task = "start", .call = 2}})
          .history(test::primitive("B"), {{.id = "B_last_0", .task = "stop", .call = 2}});
  cib::Document cib = with_resources();
  EXPECT_TRUE(cib.apply({{.path = "/cib/status", .xml = state.xml()}}, {}, {}));
  return cib;
}

TEST(ActiveHistory, OfAnOfflineNodeSurvivesRefresh) {
  for (const char* line : {"resource refresh", "resource refresh A", "resource refresh A node1"}) {
    cib::Document cib = with_history("offline");
    const CibChange change = typed_change(cib, line);
    EXPECT_THAT(change.warnings, ElementsAre(HasSubstr("node1 is offline and 'A' may still be")));
    EXPECT_THAT(change.messages, Not(Contains("Cleaned up A on node1")));
    cib_edit::must_apply(cib, change);
    EXPECT_THAT(cib.text(), HasSubstr("A_last_0")) << line;
  }
}

TEST(ActiveHistory, DoesNotIncludeStoppedResourcesOrOnlineNodes) {
  cib::Document offline = with_history("offline");
  cib_edit::must_apply(offline, typed_change(offline, "resource refresh"));
  EXPECT_THAT(offline.text(), Not(HasSubstr("B_last_0")));
  cib::Document online = with_history("online");
  cib_edit::must_apply(online, typed_change(online, "resource refresh"));
  EXPECT_THAT(online.text(), Not(HasSubstr("A_last_0")));
}

TEST(ActiveHistory, SurvivesIfTheNodeLeavesBeforeTheChangeIsApplied) {
  cib::Document cib = with_history("offline");
  cib_edit::must_apply(cib, typed_change(with_history("online"), "resource refresh A"));
  EXPECT_THAT(cib.text(), HasSubstr("A_last_0"));
}

TEST(ActiveHistory, KeepsANodeFromBeingRemoved) {
  const cib::Document offline = with_history("offline");
  const auto cleared = answer_to({.cib = offline}, cib_edit::args("cluster node clear node1"));
  ASSERT_FALSE(cleared);
  EXPECT_THAT(cleared.error().context, HasSubstr("node1 is offline and 'A' may still be active"));
  EXPECT_THAT(typed_change(offline, "cluster node clear node1 --force").warnings,
              ElementsAre(HasSubstr("second instance")));

  cib::Document online = with_history("online");
  EXPECT_TRUE(cib_edit::check_node_removal(online, "node1", {}));
  cib_edit::must_apply(online, typed_change(online, "node maintenance node1"));
  EXPECT_FALSE(cib_edit::check_node_removal(online, "node1", {}));
}

}  // namespace
}  // namespace mainstay::cli
