<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="20" num_updates="0" dc-uuid="1" have-quorum="1" cib-last-written="Tue Jan  5 21:19:27 2027" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.9.0-dev"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab"/>
      <primitive id="d" class="ocf" provider="test" type="Agent">
        <instance_attributes id="d-instance_attributes">
          <nvpair name="level" value="${X}" id="d-instance_attributes-level"/>
        </instance_attributes>
        <meta_attributes id="d-meta_attributes">
          <nvpair id="d-meta_attributes-priority" name="priority" value="3"/>
          <nvpair id="d-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <primitive id="slow" class="ocf" provider="test" type="Agent">
        <meta_attributes id="slow-meta_attributes">
          <nvpair name="target-role" value="Stopped" id="slow-meta_attributes-target-role"/>
          <nvpair id="slow-meta_attributes-priority" name="priority" value="5"/>
        </meta_attributes>
      </primitive>
      <group id="g">
        <meta_attributes id="g-meta_attributes">
          <nvpair id="g-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <primitive id="a3" class="ocf" provider="test" type="Agent"/>
        <primitive id="b" class="ocf" provider="test" type="Agent"/>
      </group>
      <clone id="cs">
        <meta_attributes id="cs-meta_attributes">
          <nvpair name="interleave" value="true" id="cs-meta_attributes-interleave"/>
          <nvpair id="cs-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <primitive id="c2" class="ocf" provider="test" type="Agent"/>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="o" kind="Mandatory" first="cs" then="g"/>
      <rsc_order id="o2" kind="Mandatory" first="g" then="d"/>
      <rsc_location id="l" rsc="g" score="10" node="node2"/>
      <rsc_location id="ld" rsc="d" score="10" node="node2"/>
      <rsc_location id="l2" rsc="g" score="20" node="node3"/>
      <rsc_location id="ld2" rsc="d" score="20" node="node3"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair id="op-options-timeout" name="timeout" value="120s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
</cib>
