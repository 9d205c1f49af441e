<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" cib-last-written="Sat Jan  9 19:16:12 2027" update-origin="" update-client="mainstayd" update-user="">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources/>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults" score="-INFINITY">
        <nvpair id="build-resource-defaults-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
<!-- accepted: 0.2 ring 9 -->
<!-- digest: bf88530c747bc40e4ea588e0d8c98b65 -->
