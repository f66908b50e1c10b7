<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="10" num_updates="0" dc-uuid="1" have-quorum="1" cib-last-written="Sun Jan  3 06:28:52 2027" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.7.0"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-enable-acl" name="enable-acl" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_dummy">
        <instance_attributes id="power-instance_attributes">
          <nvpair name="type" value="fail" id="power-instance_attributes-type"/>
          <nvpair name="pcmk_host_list" value="node3" id="power-instance_attributes-pcmk_host_list"/>
          <nvpair name="power_timeout" value="1" id="power-instance_attributes-power_timeout"/>
        </instance_attributes>
      </primitive>
      <primitive id="site" class="ocf" provider="metronome" type="Dummy">
        <operations>
          <op name="monitor" interval="5s" id="web-monitor-5s"/>
        </operations>
        <meta_attributes id="site-meta_attributes">
          <nvpair id="site-meta_attributes-priority" name="priority" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="tried" class="ocf" provider="metronome" type="Dummy"/>
    </resources>
    <constraints/>
    <acls>
      <acl_role id="reader">
        <acl_permission kind="read" xpath="/cib" id="reader-0"/>
      </acl_role>
      <acl_target id="alice">
        <role id="reader"/>
      </acl_target>
    </acls>
  </configuration>
</cib>
