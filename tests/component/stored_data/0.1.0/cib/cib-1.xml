<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" cib-last-written="Sat Jan  9 19:09:29 2027" update-origin="" update-client="mainstayd" update-user="">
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
<!-- digest: 1e753bc48e3e3044791b49df05eb78f9 -->
