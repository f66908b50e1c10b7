<cib execution-date="1799183828" crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="9" num_updates="0" dc-uuid="1" have-quorum="1" cib-last-written="Tue Jan  5 21:17:08 2027" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.9.0-dev"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab"/>
      <primitive id="db" class="ocf" provider="test" type="Agent"/>
      <primitive id="client" class="ocf" provider="test" type="Agent"/>
      <primitive id="twice" class="ocf" provider="test" type="Agent"/>
      <primitive id="blind" class="ocf" provider="test" type="Agent"/>
      <primitive id="vm" class="ocf" provider="test" type="Agent">
        <instance_attributes id="vm-instance_attributes">
          <nvpair name="level" value="1" id="vm-instance_attributes-level"/>
        </instance_attributes>
        <meta_attributes id="vm-meta_attributes">
          <nvpair name="allow-migrate" value="true" id="vm-meta_attributes-allow-migrate"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="db-first" kind="Mandatory" first="db" then="client"/>
      <rsc_location id="db-home" rsc="db" score="10" node="node2"/>
      <rsc_location id="twice-home" rsc="twice" score="10" node="node1"/>
      <rsc_location id="blind-home" rsc="blind" score="10" node="node1"/>
      <rsc_location id="vm-home" rsc="vm" score="10" node="node1"/>
      <rsc_location id="client-home" rsc="client" score="10" node="node1"/>
      <rsc_location id="db-home2" rsc="db" score="20" node="node1"/>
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
  <status>
    <node_state id="1" dc-term="48d96d63-9667-4490-bdbd-2dc122a81aac" uname="node1" in_ccm="1799183820" crmd="1799183820" crm-debug-origin="peer_update_callback" join="member" boot-id="a2d2d791-9cfa-49ca-9194-a9bbf1d06c0e" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="19:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;19:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1799183824" exec-time="209" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;2:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="99" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="client_last_0" operation_key="client_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:5:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;4:5:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1799183828" exec-time="18" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="twice" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="twice_last_0" operation_key="twice_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="22:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;22:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1799183824" exec-time="66" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="blind" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="blind_last_0" operation_key="blind_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="23:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;23:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1799183824" exec-time="65" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="24:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;24:3:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1799183824" exec-time="65" queue-time="0" op-digest="65689be83be2e4698b606c5376a33311" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="1799183820" crmd="1799183820" crm-debug-origin="peer_update_callback" join="member" boot-id="194cf04d-69cf-4ffc-9f15-7bb1d0c083df" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="7:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;7:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="25" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="db_last_0" operation_key="db_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:5:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;3:5:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1799183828" exec-time="20" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="9:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;9:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="103" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="twice" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="twice_last_0" operation_key="twice_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="10:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;10:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="103" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="blind" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="blind_last_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="11:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;11:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="103" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="12:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;12:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="103" queue-time="0" op-digest="65689be83be2e4698b606c5376a33311" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="1799183820" crmd="1799183821" crm-debug-origin="peer_update_callback" join="member" boot-id="012291e5-e278-4e7c-86f1-288eb7517a5b" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="13:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;13:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="14:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;14:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="35" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="15:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;15:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="31" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="twice" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="twice_last_0" operation_key="twice_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="16:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;16:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="31" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="blind" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="blind_last_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="17:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;17:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="31" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="18:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;18:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="31" queue-time="0" op-digest="65689be83be2e4698b606c5376a33311" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <destinations>
      <destination resource="db" node="node2" until="1799184128" waits="true"/>
      <destination resource="client" node="node1" until="1799184128" waits="true"/>
    </destinations>
  </status>
</cib>
