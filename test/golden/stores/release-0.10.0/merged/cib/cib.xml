<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="1" epoch="10" num_updates="0" dc-uuid="2" have-quorum="1" cib-last-written="Sat Jan  9 15:55:59 2027" update-origin="node2" update-client="cibsecret" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.10.0-dev"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-load-threshold" name="load-threshold" value="0%"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab"/>
      <primitive id="db" class="ocf" provider="test" type="Agent">
        <instance_attributes id="db-instance_attributes">
          <nvpair id="db-instance_attributes-password" name="password" value="lrm://"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="db-home" rsc="db" score="10" node="node2"/>
    </constraints>
  </configuration>
</cib>
