<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="9" num_updates="0" dc-uuid="1" have-quorum="1" cib-last-written="Thu Dec 31 04:17:32 2026" update-origin="node3" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.5.0-dev"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="r2" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="r3" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="byhand" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="i">
          <nvpair id="p" name="passwd" value="sekrit"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
</cib>
