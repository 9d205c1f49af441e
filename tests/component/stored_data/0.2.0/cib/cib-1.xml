<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" cib-last-written="Sat Jan  9 19:09:57 2027" update-origin="" update-client="mainstayd" update-user="">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
<!-- accepted: 0.2 ring 9 -->
<!-- digest: f4bfbcbef9c54e4b86b24bf5743e41c1 -->
