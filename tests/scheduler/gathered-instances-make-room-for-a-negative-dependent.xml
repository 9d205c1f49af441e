<!-- SPDX-License-Identifier: Apache-2.0
     B can run only if A attracts both instances. -->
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
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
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
      <rsc_colocation id="b-without-c" rsc="B" with-rsc="C" score="-INFINITY"/>
      <rsc_location id="a-avoids-node1" rsc="A" node="node1" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="W:0" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="W:0_last_0" operation="start" operation_key="W:0_start_0" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="W:1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="W:1_last_0" operation="start" operation_key="W:1_start_0" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="A_last_0" operation="start" operation_key="A_start_0" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
