// SPDX-License-Identifier: Apache-2.0
// `config` and `constraint` show everything that affects a decision.
#include <gmock/gmock.h>

#include "core/report/config/constraint_text.h"
#include "core/report/config/properties.h"
#include "core/report/config/resource_text.h"

namespace mainstay::report {
namespace {

cib::Document unusual_configuration() {
  return *cib::Document::parse(R"(<cib epoch="1" admin_epoch="0" num_updates="0"><configuration>
    <crm_config>
      <cluster_property_set id="noon">
        <rule id="at-noon" score="0"><date_expression id="d" operation="date_spec"><date_spec id="s" hours="12"/></date_expression></rule>
        <nvpair id="few" name="batch-limit" value="1"/>
      </cluster_property_set>
      <cluster_property_set id="usual"><nvpair id="many" name="batch-limit" value="9"/></cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="A" class="ocf" provider="heartbeat" type="Dummy" description="Orders">
        <instance_attributes id="special" score="3">
          <rule id="r" score="0"><expression id="e" attribute="#uname" operation="eq" value="node1"/></rule>
          <nvpair id="n" name="fake" value="1"/>
        </instance_attributes>
        <operations><op id="m" name="monitor" interval="2s" enabled="false"/></operations>
      </primitive>
      <primitive id="B" class="ocf" provider="heartbeat" type="Dummy"/>
    </resources>
    <constraints>
      <rsc_colocation id="c" rsc="A" with-rsc="B" score="5" node-attribute="rack" influence="false"/>
      <rsc_order id="o" first="A" then="B" score="0"/>
    </constraints>
  </configuration><status/></cib>)",
                               "test");
}

TEST(ConfigText, AResourceHasItsRulesAndNoDisabledMonitor) {
  const std::string text = *resource_config_text(unusual_configuration(), {"A"});
  for (const char* part : {"Description: Orders", "Attributes: special score=3",
                           "Expression: #uname eq node1", "Monitoring: none"}) {
    EXPECT_THAT(text, testing::HasSubstr(part));
  }
}

TEST(ConfigText, AConstraintHasItsOptions) {
  const std::string text = constraint_text(unusual_configuration(), {});
  EXPECT_THAT(text,
              testing::HasSubstr("A with B (score:5) (influence:false) (node-attribute:rack)"));
  EXPECT_THAT(text, testing::HasSubstr("start A then start B (score:0)"));
}

TEST(ConfigText, APropertyHasTheValueWithoutARule) {
  EXPECT_EQ(property_text(unusual_configuration(), {}), "Cluster Properties:\n batch-limit: 9\n");
}

}  // namespace
}  // namespace mainstay::report
