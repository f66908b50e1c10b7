<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="6" num_updates="3" dc-uuid="1" have-quorum="1" cib-last-written="Fri Jan  8 14:41:38 2027" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.9.0"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
    </nodes>
    <resources>
      <primitive id="db" class="ocf" provider="test" type="Gated">
        <meta_attributes id="db-meta_attributes">
          <nvpair id="db-meta_attributes-target-role.held-for-cycle-5-was-noset" name="target-role" value="STOPPED"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" dc-term="2a9ec99a-63f5-4fd9-a2ed-15f4de085b1e" uname="node1" in_ccm="1799419295" crmd="1799419295" crm-debug-origin="peer_update_callback" join="member" boot-id="fb475919-8802-4adb-935b-b44872ddd35f" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="test" type="Gated">
            <lrm_rsc_op id="db_last_0" operation_key="db_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:5:0:2a9ec99a-63f5-4fd9-a2ed-15f4de085b1e" transition-magic="-1:193;1:5:0:2a9ec99a-63f5-4fd9-a2ed-15f4de085b1e" exit-reason="" on_node="node1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1799419298" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <destinations>
      <destination resource="db" node="node1" until="1799419378" waits="true"/>
    </destinations>
  </status>
</cib>
