<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="6" num_updates="21" dc-uuid="1" have-quorum="1" cib-last-written="Sat Jan  9 15:49:17 2027" update-origin="node2" update-client="crm" update-user="root">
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
          <nvpair name="password" value="first" id="db-instance_attributes-password"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="db-home" rsc="db" score="10" node="node2"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" dc-term="c6ddfe1e-970a-4781-b5ca-cd748651f4d8" uname="node1" in_ccm="1799509755" crmd="1799509755" crm-debug-origin="peer_update_callback" join="member" boot-id="b7ac384c-6444-422d-8276-3e440de8837f" expected="member" awaiting="race 1799509758 0 0 node2 30 1799509790">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="5:3:0:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" transition-magic="0:0;5:3:0:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" exit-reason="" on_node="node1" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1799509757" exec-time="72" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:3:7:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" transition-magic="0:7;2:3:7:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" exit-reason="" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1799509757" exec-time="14" queue-time="0" op-digest="ac4200ab539cbd904b4c13e0326a6bba" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="0" crmd="0" crm-debug-origin="peer_update_callback" join="down" boot-id="c9e83158-71f3-4441-807b-65a13c0e691e" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:3:7:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" transition-magic="0:7;3:3:7:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" exit-reason="" on_node="node2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1799509757" exec-time="24" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="test" type="Agent" advised-timeouts="start=240000 stop=180000 monitor=120000">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="6:3:0:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" transition-magic="0:0;6:3:0:c6ddfe1e-970a-4781-b5ca-cd748651f4d8" exit-reason="" on_node="node2" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1799509757" exec-time="15" queue-time="0" op-digest="ac4200ab539cbd904b4c13e0326a6bba" op-secure-params=" password " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <provisional_changes id="provisional-changes" absent="node2" until="fencing"/>
  </status>
</cib>
