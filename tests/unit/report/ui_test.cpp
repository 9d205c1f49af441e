// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include "core/report/ui/views.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

StatusView joined_view(const cib_edit::Snapshot& at) {
  ipc::ClusterStatus cluster;
  cluster.connected = cluster.synced = cluster.view.quorate = true;
  return *make_status_view(at.cib, cluster, {});
}

cib_edit::Snapshot stopped_cluster(const test::Elements& resources,
                                   const test::Elements& constraints) {
  return {test::two_nodes(resources, constraints, {test::node_state(1), test::node_state(2)})
              .document()};
}

TEST(WebPages, ReportOneProblemForOneRootCause) {
  const auto at = stopped_cluster({test::primitive("A").meta({{"target-role", "Stopped"}}),
                                   test::primitive("B"), test::primitive("C")},
                                  {test::colocation("c", "B", "A"), test::order("o", "B", "C")});
  const auto problems = cluster_page(at, joined_view(at))["problems"];
  ASSERT_EQ(problems.size(), 1U);
  EXPECT_EQ(problems[0]["details"].back(), "This also keeps B and C down.");
  EXPECT_EQ(problems[0]["command"].get<Strings>(), (Strings{"resource", "enable", "A"}));
}

TEST(WebPages, ContainNoSecret) {
  const auto at = stopped_cluster(
      {test::primitive("A").params({{"password", "hidden"}, {"device", "smb://u:hidden@host/"}})},
      {});
  const StatusView view = joined_view(at);
  EXPECT_THAT(to_line(cluster_page(at, view)) + to_line(*resource_page(at, view, "A")),
              testing::Not(testing::HasSubstr("hidden")));
}

TEST(WebPages, OfferAFormOnlyForARuleThatItsTextDescribes) {
  const auto is_editable = [](const test::Element& condition) {
    const auto at = stopped_cluster({test::primitive("A")},
                                    {test::location("l", "A", test::rule("r", "5", condition))});
    return policy_page(at)["constraints"][0]["complete"].get<bool>();
  };
  const test::Element rack = test::expression("e", "rack", "eq", "one");
  EXPECT_TRUE(is_editable(rack));
  EXPECT_FALSE(is_editable(rack.with({{"value-source", "param"}})));
}

}  // namespace
}  // namespace mainstay::report
