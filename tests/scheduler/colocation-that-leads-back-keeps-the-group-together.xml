<!-- SPDX-License-Identifier: Apache-2.0 -->
<cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" have-quorum="1" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <group id="web">
        <primitive id="disk" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="database" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="site" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <primitive id="cache" class="ocf" provider="heartbeat" type="Dummy"/>
    </resources>
    <constraints>
      <rsc_location id="disk-on-node2" rsc="disk" node="node2" score="500"/>
      <rsc_colocation id="site-with-cache" rsc="site" with-rsc="cache" score="100"/>
      <rsc_colocation id="cache-with-database" rsc="cache" with-rsc="database" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
