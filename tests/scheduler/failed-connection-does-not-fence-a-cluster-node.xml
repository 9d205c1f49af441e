<!-- SPDX-License-Identifier: Apache-2.0
     The failure of a connection does not fence the cluster node that has its name. -->
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="options-stonith-enabled" name="stonith-enabled" value="true"/></cluster_property_set>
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
      <primitive id="Fence" class="stonith" type="fence_ipmilan">
      </primitive>
    </resources>
    <constraints>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-fail-count-far#monitor_60000" name="fail-count-far#monitor_60000" value="1"/><nvpair id="status-1-last-failure-far#monitor_60000" name="last-failure-far#monitor_60000" value="1699999990"/></instance_attributes></transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Svc" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="Svc_monitor_0" operation_key="Svc_monitor_0" operation="monitor" interval="0" rc-code="7" op-status="0" call-id="161" transition-key="161:1:7:story" transition-magic="0:7;161:1:7:story" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fence" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="Fence_start_0" operation_key="Fence_start_0" operation="start" interval="0" rc-code="0" op-status="0" call-id="162" transition-key="162:1:0:story" transition-magic="0:0;162:1:0:story" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_start_0" operation_key="far_start_0" operation="start" interval="0" rc-code="0" op-status="0" call-id="163" transition-key="163:1:0:story" transition-magic="0:0;163:1:0:story" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="far_last_failure_0" operation_key="far_monitor_60000" operation="monitor" interval="60000" rc-code="1" op-status="4" call-id="164" transition-key="164:1:0:story" transition-magic="4:1;164:1:0:story" last-rc-change="1699999990" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="far" uname="far" remote_node="true" in_ccm="true">
      <lrm id="far"><lrm_resources><lrm_resource id="Svc" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="Svc_start_0" operation_key="Svc_start_0" operation="start" interval="0" rc-code="0" op-status="0" call-id="160" transition-key="160:1:0:story" transition-magic="0:0;160:1:0:story" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource></lrm_resources></lrm>
    </node_state>
  </status>
</cib>
