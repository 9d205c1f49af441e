// SPDX-License-Identifier: Apache-2.0
// What `status` says of versions while a cluster is upgraded.
#include "core/node/versions.h"

#include <gtest/gtest.h>

namespace mainstay::daemon {
namespace {

controller::ClusterInfo cluster(model::PrivateAttributes reported) {
  controller::ClusterInfo info;
  info.view.members = {model::Member{{1, "node1"}}, model::Member{{2, "node2"}}};
  info.private_attributes = std::move(reported);
  return info;
}

TEST(Versions, AreNamedWhileTheyDiffer) {
  EXPECT_EQ(node::differing_versions(cluster({{"node1", {{model::kVersionAttribute, "0.6.0"}}},
                                              {"node2", {{model::kVersionAttribute, "0.5.0"}}}})),
            "the nodes run different versions of mainstay: node1 runs 0.6.0, node2 runs 0.5.0. "
            "New features are enabled when all nodes are upgraded");
  EXPECT_EQ(node::differing_versions(cluster({{"node1", {{model::kVersionAttribute, "0.5.0"}}},
                                              {"node2", {{model::kVersionAttribute, "0.5.0"}}}})),
            "");
}

}  // namespace
}  // namespace mainstay::daemon
