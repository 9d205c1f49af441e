<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <primitive id="A" class="ocf" provider="heartbeat" type="Dummy">
        <operations><op id="A-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="B" class="ocf" provider="heartbeat" type="Dummy"/>
      <group id="G">
        <primitive id="G1" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="G2" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <clone id="C-clone"><primitive id="C" class="ocf" provider="heartbeat" type="Dummy"/></clone>
      <primitive id="S" class="ocf" provider="pacemaker" type="Stateful"/>
    </resources>
    <constraints>
      <rsc_location id="A-node1" rsc="A" node="node1" score="50"/>
      <rsc_order id="A-then-B" first="A" then="B"/>
      <rsc_colocation id="B-with-A" rsc="B" with-rsc="A" score="INFINITY"/>
    </constraints>
    <tags><tag id="T"><obj_ref id="G"/></tag></tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
