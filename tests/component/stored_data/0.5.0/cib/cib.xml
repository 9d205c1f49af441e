<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="15" num_updates="0" admin_epoch="0" cib-last-written="Sat Jan  9 19:25:11 2027" update-origin="node1" update-client="mainstay" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-maintenance-mode" name="maintenance-mode" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-rack" name="rack" value="2"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="Daemon" class="ocf" type="Daemon" provider="lab">
        <instance_attributes id="Daemon-instance_attributes">
          <nvpair id="Daemon-instance_attributes-colour" name="colour" value="blue"/>
          <nvpair id="Daemon-instance_attributes-password" name="password" value="lrm://"/>
        </instance_attributes>
        <meta_attributes id="Daemon-meta_attributes">
          <nvpair id="Daemon-meta_attributes-note" name="note" value="Größe"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="5s" id="Daemon-monitor-interval-5s"/>
          <op name="start" interval="0s" timeout="20s" id="Daemon-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="Daemon-stop-interval-0s"/>
        </operations>
      </primitive>
      <group id="Site">
        <primitive id="First" class="ocf" type="Dummy" provider="heartbeat">
          <operations>
            <op name="migrate_from" interval="0s" timeout="20s" id="First-migrate_from-interval-0s"/>
            <op name="migrate_to" interval="0s" timeout="20s" id="First-migrate_to-interval-0s"/>
            <op name="monitor" interval="10s" timeout="20s" id="First-monitor-interval-10s"/>
            <op name="reload" interval="0s" timeout="20s" id="First-reload-interval-0s"/>
            <op name="reload-agent" interval="0s" timeout="20s" id="First-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="20s" id="First-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="First-stop-interval-0s"/>
          </operations>
        </primitive>
        <primitive id="Second" class="ocf" type="Dummy" provider="heartbeat">
          <operations>
            <op name="migrate_from" interval="0s" timeout="20s" id="Second-migrate_from-interval-0s"/>
            <op name="migrate_to" interval="0s" timeout="20s" id="Second-migrate_to-interval-0s"/>
            <op name="monitor" interval="10s" timeout="20s" id="Second-monitor-interval-10s"/>
            <op name="reload" interval="0s" timeout="20s" id="Second-reload-interval-0s"/>
            <op name="reload-agent" interval="0s" timeout="20s" id="Second-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="20s" id="Second-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="Second-stop-interval-0s"/>
          </operations>
        </primitive>
      </group>
      <clone id="Copies-clone">
        <primitive id="Copies" class="ocf" type="Dummy" provider="heartbeat">
          <operations>
            <op name="migrate_from" interval="0s" timeout="20s" id="Copies-migrate_from-interval-0s"/>
            <op name="migrate_to" interval="0s" timeout="20s" id="Copies-migrate_to-interval-0s"/>
            <op name="monitor" interval="10s" timeout="20s" id="Copies-monitor-interval-10s"/>
            <op name="reload" interval="0s" timeout="20s" id="Copies-reload-interval-0s"/>
            <op name="reload-agent" interval="0s" timeout="20s" id="Copies-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="20s" id="Copies-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="Copies-stop-interval-0s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="db-clone">
        <primitive id="db" class="ocf" type="postgresql" provider="mainstay">
          <instance_attributes id="db-instance_attributes">
            <nvpair id="db-instance_attributes-pgdata" name="pgdata" value="/var/lib/postgresql/15/main"/>
          </instance_attributes>
          <operations>
            <op name="demote" interval="0s" timeout="120s" id="db-demote-interval-0s"/>
            <op name="monitor" interval="1s" role="Promoted" timeout="20s" id="db-monitor-interval-1s"/>
            <op name="monitor" interval="2s" role="Unpromoted" timeout="20s" id="db-monitor-interval-2s"/>
            <op name="promote" interval="0s" timeout="300s" id="db-promote-interval-0s"/>
            <op name="reload-agent" interval="0s" timeout="20s" id="db-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="60s" id="db-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="db-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="db-vip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="db-vip-instance_attributes">
          <nvpair id="db-vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          <nvpair id="db-vip-instance_attributes-ip" name="ip" value="192.168.56.10"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="db-vip-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="20s" id="db-vip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="db-vip-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="far1" class="ocf" type="remote" provider="pacemaker">
        <instance_attributes id="far1-instance_attributes">
          <nvpair id="far1-instance_attributes-server" name="server" value="far1"/>
        </instance_attributes>
        <operations>
          <op name="migrate_from" interval="0s" timeout="60s" id="far1-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="60s" id="far1-migrate_to-interval-0s"/>
          <op name="monitor" interval="60s" timeout="30s" id="far1-monitor-interval-60s"/>
          <op name="reload" interval="0s" timeout="60s" id="far1-reload-interval-0s"/>
          <op name="reload-agent" interval="0s" timeout="60s" id="far1-reload-agent-interval-0s"/>
          <op name="start" interval="0s" timeout="60s" id="far1-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="far1-stop-interval-0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-Daemon-node1-INFINITY" rsc="Daemon" node="node1" score="INFINITY"/>
      <rsc_order id="order-First-Daemon-Optional" first="First" then="Daemon" first-action="start" then-action="start" kind="Optional"/>
      <rsc_colocation id="colocation-Site-Copies-clone-10" rsc="Site" with-rsc="Copies-clone" score="10"/>
      <rsc_colocation id="colocation-db-vip-db-clone-INFINITY" rsc="db-vip" with-rsc="db-clone" score="INFINITY" rsc-role="Started" with-rsc-role="Promoted"/>
      <rsc_order id="order-db-clone-db-vip-mandatory" first="db-clone" then="db-vip" first-action="promote" then-action="start"/>
      <rsc_location id="location-Daemon" rsc="Daemon" resource-discovery="never">
        <rule id="location-Daemon-rule" score="-INFINITY">
          <expression id="location-Daemon-rule-expr" operation="ne" attribute="#kind" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-db-clone" rsc="db-clone" resource-discovery="never">
        <rule id="location-db-clone-rule" score="-INFINITY">
          <expression id="location-db-clone-rule-expr" operation="ne" attribute="#kind" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-db-vip" rsc="db-vip" resource-discovery="never">
        <rule id="location-db-vip-rule" score="-INFINITY">
          <expression id="location-db-vip-rule-expr" operation="ne" attribute="#kind" value="cluster"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
    <tags>
      <tag id="Both">
        <obj_ref id="First"/>
        <obj_ref id="Second"/>
      </tag>
    </tags>
    <acls>
      <acl_role id="reader">
        <acl_permission id="reader-read" kind="read" xpath="/cib"/>
      </acl_role>
    </acls>
    <alerts>
      <alert id="log" path="/bin/true"/>
    </alerts>
  </configuration>
  <status/>
</cib>
<!-- lineage: 4258937323373612715+0 14124740541158195566+0 569935020420045059+0 17346545380340440728+12 -->
<!-- accepted: 0.15 ring 9 -->
<!-- digest: 48081a438d2f60c9256edf6b1524a1a6 -->
