<!-- SPDX-License-Identifier: Apache-2.0
     A node entry without a type stays a cluster node, and a connection with its name does not start. -->
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"></node>
      <node id="far" uname="far"/>
    </nodes>
    <resources>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote">
        <instance_attributes id="far-params"><nvpair id="far-params-server" name="server" value="10.0.0.9"/></instance_attributes>
        <operations><op id="far-m" name="monitor" interval="60s"/></operations>
      </primitive>
      <primitive id="Svc" class="ocf" provider="pacemaker" type="Dummy">
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="l" rsc="Svc" node="far" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Svc" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="Svc_monitor_0" operation_key="Svc_monitor_0" operation="monitor" interval="0" rc-code="7" op-status="0" call-id="28" transition-key="28:1:7:story" transition-magic="0:7;28:1:7:story" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_monitor_0" operation_key="far_monitor_0" operation="monitor" interval="0" rc-code="7" op-status="0" call-id="29" transition-key="29:1:7:story" transition-magic="0:7;29:1:7:story" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
