<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="2" num_updates="0" cib-last-written="Mon Jan  4 20:02:27 2027" update-origin="node1" update-client="cibsecret" update-user="root">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="db-params">
          <nvpair id="db-password" name="password" value="lrm://"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="cibsecret-outdated-db-on-node2" rsc="db" node="node2" score="-INFINITY"/>
    </constraints>
  </configuration>
</cib>
