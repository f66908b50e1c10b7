<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="20" num_updates="27" dc-uuid="1" have-quorum="1" cib-last-written="Tue Jan  5 21:19:27 2027" update-origin="node1" update-client="crm" update-user="root">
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
  <status>
    <node_state id="1" dc-term="8a3d531a-0566-45f1-9515-fe654e7dd9de" uname="node1" in_ccm="1799183917" crmd="1799183917" crm-debug-origin="peer_update_callback" join="member" boot-id="5c4d520e-db03-41eb-a816-8143e54a54c9" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:23:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;3:23:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node1" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1799183969" exec-time="322" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="d" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="d_last_0" operation_key="d_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;2:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799183921" exec-time="98" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="slow" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;3:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node1" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799183922" exec-time="66" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="b" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="b_last_0" operation_key="b_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="5:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;5:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1799183922" exec-time="67" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="c2" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="c2_last_0" operation_key="c2_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="11:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;11:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="22" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="a3" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="a3_last_0" operation_key="a3_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:14:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;4:14:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node1" call-id="14" rc-code="7" op-status="0" interval="0" last-rc-change="1799183944" exec-time="26" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="1799183917" crmd="1799183918" crm-debug-origin="peer_update_callback" join="member" boot-id="bca12521-81b4-4097-af8a-d0a3859cec17" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="7:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;7:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799183921" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="d" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="d_last_0" operation_key="d_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;1:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node2" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="15" queue-time="0" op-digest="b91e18e9f1f9ea1b9ff119c943db48b4" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="slow" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="9:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;9:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799183921" exec-time="109" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="b" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="b_last_0" operation_key="b_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="6:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;6:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node2" call-id="36" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="14" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="c2" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="c2_last_0" operation_key="c2_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="12:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;12:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node2" call-id="38" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="52" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="a3" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="a3_last_0" operation_key="a3_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="5:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;5:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node2" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="24" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="1799183968" crmd="1799183968" crm-debug-origin="peer_update_callback" join="member" boot-id="fa511b4d-7168-47ea-bb45-8a5b09315aaf" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:23:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;2:23:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node3" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1799183968" exec-time="19" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="d" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="d_last_0" operation_key="d_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.5" transition-key="14:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;14:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799183922" exec-time="92" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="slow" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_stop_0" operation="stop" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.5" transition-key="4:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;4:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node3" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="27" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="b" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="b_last_0" operation_key="b_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.5" transition-key="17:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;17:3:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node3" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1799183922" exec-time="95" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="c2" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="c2_last_0" operation_key="c2_stop_0" operation="stop" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.5" transition-key="13:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:0;13:19:0:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node3" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1799183955" exec-time="18" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="a3" class="ocf" provider="test" type="Agent">
            <lrm_rsc_op id="a3_last_0" operation_key="a3_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.5" transition-key="6:14:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" transition-magic="0:7;6:14:7:8a3d531a-0566-45f1-9515-fe654e7dd9de" exit-reason="" on_node="node3" call-id="14" rc-code="7" op-status="0" interval="0" last-rc-change="1799183944" exec-time="15" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <dropped_change id="dropped-0.19.0-1799183965338" revision="0.19.0" time="2027-01-05T21:19:25Z" node="node3" user="root" command="crm resource meta" objects="d-meta_attributes-priority"/>
  </status>
</cib>
