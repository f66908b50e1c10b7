<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="9" num_updates="3" dc-uuid="1" have-quorum="1" cib-last-written="Sat Jan  9 15:48:43 2027" update-origin="node2" update-client="crm" update-user="root">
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
          <nvpair name="priority" value="1" id="db-meta_attributes-priority"/>
          <nvpair id="db-meta_attributes-is-managed" name="is-managed" value="true"/>
        </meta_attributes>
      </primitive>
      <primitive id="client" class="ocf" provider="test" type="Agent">
        <meta_attributes id="client-meta_attributes">
          <nvpair name="priority" value="2" id="client-meta_attributes-priority"/>
        </meta_attributes>
      </primitive>
      <primitive id="mail" class="ocf" provider="test" type="Agent">
        <meta_attributes id="mail-meta_attributes">
          <nvpair name="priority" value="3" id="mail-meta_attributes-priority"/>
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
  <status>
    <node_state id="1" dc-term="4201971f-02e4-4440-8a2a-a42f47a407a5" uname="node1" in_ccm="1799509713" crmd="1799509713" crm-debug-origin="peer_update_callback" join="member" boot-id="98cdfd4c-3c4f-4521-8498-5fc67d9ab030" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="mail" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="1:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;1:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node1" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="91" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;2:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="41" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="15:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:0;15:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1799509719" exec-time="57" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;4:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="1799509713" crmd="1799509716" crm-debug-origin="peer_update_callback" join="member" boot-id="b044ff19-8460-4411-bca1-f1db68480b8e" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="mail" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="13:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:0;13:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1799509719" exec-time="804" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="client_last_0" operation_key="client_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="14:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:0;14:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node2" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1799509719" exec-time="55" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="7:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;7:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="44" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="16:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:0;16:3:0:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1799509719" exec-time="648" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="1799509714" crmd="1799509716" crm-debug-origin="peer_update_callback" join="member" boot-id="521d4785-7c80-4fe0-b89c-3bf8803a9739" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="mail" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="9:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;9:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="134" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="client" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="10:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;10:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="81" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="11:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;11:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node3" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="81" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="12:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" transition-magic="0:7;12:3:7:4201971f-02e4-4440-8a2a-a42f47a407a5" exit-reason="" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1799509719" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <reprobes round="1">
      <due resource="db" nodes="node1 node2 node3"/>
    </reprobes>
  </status>
</cib>
