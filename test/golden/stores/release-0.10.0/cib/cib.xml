<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="14" num_updates="0" dc-uuid="2" have-quorum="1" cib-last-written="Sat Jan  9 15:49:00 2027" update-origin="node2" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.10.0-dev"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-load-threshold" name="load-threshold" value="0%"/>
        <nvpair id="cib-bootstrap-options-mail-state" name="mail-state" value="up"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab"/>
      <primitive id="db" class="ocf" provider="test" type="Agent">
        <meta_attributes id="db-meta_attributes">
          <nvpair name="priority" value="12" id="db-meta_attributes-priority"/>
          <nvpair name="is-managed" value="true" id="db-meta_attributes-is-managed"/>
        </meta_attributes>
      </primitive>
      <primitive id="client" class="ocf" provider="test" type="Agent">
        <meta_attributes id="client-meta_attributes">
          <nvpair name="priority" value="2" id="client-meta_attributes-priority"/>
          <nvpair id="client-meta_attributes-target-role" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="mail" class="ocf" provider="test" type="Agent">
        <meta_attributes id="mail-meta_attributes">
          <nvpair name="priority" value="5" id="mail-meta_attributes-priority"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="db-first" kind="Mandatory" first="db" then="client"/>
      <rsc_location id="db-home" rsc="db" score="10" node="node1"/>
      <rsc_location id="client-home" rsc="client" score="10" node="node2"/>
      <rsc_location id="mail-home" rsc="mail" score="10" node="node2"/>
      <rsc_location id="power-home" rsc="power" score="10" node="node2"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
