<cib execution-date="1799183859" crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="15" num_updates="0" dc-uuid="1" have-quorum="1" cib-last-written="Tue Jan  5 21:17:39 2027" update-origin="node1" update-client="crm" update-user="root">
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
      <primitive id="db" class="ocf" provider="test" type="Agent">
        <meta_attributes id="db-meta_attributes">
          <nvpair id="db-meta_attributes-priority" name="priority" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="client" class="ocf" provider="test" type="Agent"/>
      <primitive id="twice" class="ocf" provider="test" type="Agent"/>
      <primitive id="blind" class="ocf" provider="test" type="Agent"/>
      <primitive id="vm" class="ocf" provider="test" type="Agent">
        <instance_attributes id="vm-instance_attributes">
          <nvpair name="level" value="2" id="vm-instance_attributes-level"/>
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
      <rsc_location id="vm-home" rsc="vm" score="10" node="node1"/>
      <rsc_location id="client-home" rsc="client" score="10" node="node1"/>
      <rsc_location id="db-home2" rsc="db" score="20" node="node1"/>
      <rsc_location id="cli-prefer-vm" rsc="vm" role="Started" node="node2" score="INFINITY"/>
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
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:8:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;3:8:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1799183832" exec-time="46" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="client_last_0" operation_key="client_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:8:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;4:8:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1799183832" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="12:11:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;12:11:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="19" rc-code="0" op-status="0" interval="0" last-rc-change="1799183840" exec-time="91" queue-time="0" op-digest="65689be83be2e4698b606c5376a33311" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm_migrate_to_0" operation_key="vm_migrate_to_0" operation="migrate_to" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="13:9:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;13:9:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1799183834" exec-time="6083" queue-time="0" migrate_source="node1" migrate_target="node2" op-digest="65689be83be2e4698b606c5376a33311" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="twice" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="twice_last_failure_0" operation_key="twice_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:14:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;1:14:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1799183842" exec-time="28" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="twice_last_0" operation_key="twice_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="9:15:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;9:15:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="22" rc-code="0" op-status="0" interval="0" last-rc-change="1799183842" exec-time="30" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="blind" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="blind_last_failure_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:5;1:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="23" rc-code="5" op-status="0" interval="0" last-rc-change="1799183853" exec-time="34" queue-time="0" may-be-active="1:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="blind_last_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:5;1:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node1" call-id="23" rc-code="5" op-status="0" interval="0" last-rc-change="1799183853" exec-time="34" queue-time="0" may-be-active="1:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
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
            <lrm_rsc_op id="db_last_0" operation_key="db_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:7:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;3:7:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1799183832" exec-time="22" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="9:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;9:3:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799183824" exec-time="103" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="test" type="Agent" migration-source="">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:12:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;1:12:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1799183841" exec-time="30" queue-time="0" op-digest="b3cad4261859d3415a2bff70a4f13a05" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm_migrate_from_0" operation_key="vm_migrate_from_0" operation="migrate_from" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="14:11:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;14:11:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1799183840" exec-time="99" queue-time="0" migrate_source="node1" migrate_target="node2" op-digest="reload_due" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="twice" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="twice_last_failure_0" operation_key="twice_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:14:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;2:14:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1799183842" exec-time="21" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="twice_last_0" operation_key="twice_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="8:15:0:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:0;8:15:0:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1799183842" exec-time="23" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="blind" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="blind_last_failure_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:5;2:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="16" rc-code="5" op-status="0" interval="0" last-rc-change="1799183853" exec-time="24" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="blind_last_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:5;2:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node2" call-id="16" rc-code="5" op-status="0" interval="0" last-rc-change="1799183853" exec-time="24" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="1799183848" crmd="1799183849" crm-debug-origin="peer_update_callback" join="member" boot-id="d34b2256-efff-44c3-9e42-dcba34fce06e" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;1:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799183849" exec-time="60" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;3:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799183850" exec-time="23" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="twice" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="twice_last_0" operation_key="twice_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;4:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799183850" exec-time="22" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="6:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;6:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1799183850" exec-time="34" queue-time="0" op-digest="b3cad4261859d3415a2bff70a4f13a05" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:7;2:22:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1799183850" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="blind" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="blind_last_failure_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:5;3:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="8" rc-code="5" op-status="0" interval="0" last-rc-change="1799183853" exec-time="88" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="blind_last_0" operation_key="blind_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" transition-magic="0:5;3:23:7:48d96d63-9667-4490-bdbd-2dc122a81aac" exit-reason="" on_node="node3" call-id="8" rc-code="5" op-status="0" interval="0" last-rc-change="1799183853" exec-time="88" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <double_run id="twice" resource="twice" nodes="node1 node2" role="active" time="2027-01-05T21:17:22Z"/>
    <dropped_change id="dropped-0.14.0-1799183849388" revision="0.14.0" time="2027-01-05T21:17:29Z" node="node3" user="root" command="cluster" scope="configuration"/>
  </status>
</cib>
