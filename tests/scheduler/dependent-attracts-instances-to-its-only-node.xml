<!-- SPDX-License-Identifier: Apache-2.0
     The clone would gather on node1, where its dependent cannot run. -->
<cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="options-stonith_enabled" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="C">
        <meta_attributes id="C-meta">
          <nvpair id="C-node-max" name="clone-node-max" value="2"/>
          <nvpair id="C-unique" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="W" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="a-with-c" rsc="A" with-rsc="C" score="INFINITY"/>
      <rsc_location id="a-avoids-node1" rsc="A" node="node1" score="-INFINITY"/>
      <rsc_location id="c-prefers-node1" rsc="C" node="node1" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
