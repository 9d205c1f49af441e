// SPDX-License-Identifier: Apache-2.0
// Which resources are probed on a remote node, which receives their parameters with the probe.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include <pugixml.hpp>

#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "tests/support/cib_builder.h"

namespace mainstay::scheduler {
namespace {

using Names = std::set<std::string>;

test::Element with_password(const std::string& id) {
  return test::primitive(id).params({{"password", "secret"}});
}

Names probed_on_remote(test::Elements resources, test::Elements constraints,
                       const std::string& is_symmetric = "true") {
  const test::Element connection = test::primitive("far", "ocf:pacemaker:remote");
  resources.push_back(connection);
  constraints.push_back(test::location("owner", "far", "node1", "1"));
  const test::Cib cib{
      .quorate = true,
      .properties = {{"stonith-enabled", "false"}, {"symmetric-cluster", is_symmetric}},
      .nodes = test::nodes(1),
      .resources = std::move(resources),
      .constraints = std::move(constraints),
      .status = {
          test::node_state(1).history(connection, {{.task = "start"}}),
          test::Element("node_state", {{"id", "far"}, {"uname", "far"}, {"remote_node", "true"}})}};
  pugi::xml_document document;
  EXPECT_TRUE(document.load_string(cib.xml().c_str()));
  Names probed;
  for (const model::GraphAction& action :
       schedule(*read_cluster_state(document.child("cib"), LocalTime{})).actions) {
    if (action.node == "far" && action.task == model::Task::monitor) {
      probed.insert(action.resource);
    }
  }
  return probed;
}

TEST(RemoteProbes, OmitABannedResourceThatHasASecret) {
  EXPECT_EQ(
      probed_on_remote({with_password("Banned"), with_password("Avoiding"), with_password("Free"),
                        test::primitive("Plain"), test::group("G", {with_password("Member")}),
                        test::clone("C", with_password("Instance"))},
                       {test::location("a", "Banned", "far", "-INFINITY"),
                        test::location("b", "Avoiding", "far", "-10"),
                        test::location("c", "Plain", "far", "-INFINITY"),
                        test::location("d", "G", "far", "-INFINITY"),
                        test::location("e", "C", "far", "-INFINITY")}),
      (Names{"Avoiding", "Free", "Plain"}));
}

TEST(RemoteProbes, RequireALocationInAnOptInCluster) {
  EXPECT_EQ(probed_on_remote({with_password("Allowed"), with_password("Other")},
                             {test::location("a", "Allowed", "far", "0")}, "false"),
            Names{"Allowed"});
}

}  // namespace
}  // namespace mainstay::scheduler
