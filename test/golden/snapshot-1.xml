<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="6" num_updates="50" dc-uuid="1" have-quorum="1" cib-last-written="Mon Dec 28 17:36:22 2026" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.4.0-dev"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="stop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="3" uname="node3"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab">
        <operations>
          <op name="monitor" interval="60s" id="power-monitor-60s"/>
        </operations>
      </primitive>
      <group id="web">
        <primitive id="address" class="ocf" provider="metronome" type="Dummy">
          <operations>
            <op name="monitor" interval="5s" id="address-monitor-5s"/>
          </operations>
        </primitive>
        <primitive id="website" class="ocf" provider="metronome" type="Dummy">
          <operations>
            <op name="monitor" interval="5s" id="website-monitor-5s"/>
          </operations>
        </primitive>
      </group>
      <clone id="caches">
        <primitive id="cache" class="ocf" provider="metronome" type="Dummy">
          <operations>
            <op name="monitor" interval="10s" id="cache-monitor-10s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="databases">
        <meta_attributes id="databases-meta_attributes">
          <nvpair name="promotable" value="true" id="databases-meta_attributes-promotable"/>
        </meta_attributes>
        <primitive id="database" class="ocf" provider="metronome" type="Stateful">
          <operations>
            <op name="monitor" interval="5s" role="Promoted" id="database-monitor-5s"/>
            <op name="monitor" interval="6s" role="Unpromoted" id="database-monitor-6s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="web-with-database" score="INFINITY" rsc="web" with-rsc="databases" with-rsc-role="Promoted"/>
      <rsc_order id="database-first" kind="Mandatory" first="databases" first-action="promote" then="web" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" dc-term="a135bd56-9821-4d49-8443-7c1ef07f37b6" uname="node1" in_ccm="1798479374" crmd="1798479375" crm-debug-origin="peer_update_callback" join="member" boot-id="1d6020ac-c623-4d7b-a70b-0f4afeefbc3e" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="16:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;16:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1798479383" exec-time="283" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="power_monitor_60000" operation_key="power_monitor_60000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="17:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;17:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="60000" last-rc-change="1798479383" exec-time="303" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="address" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="address_last_0" operation_key="address_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="9:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;9:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1798479384" exec-time="14" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="address_monitor_5000" operation_key="address_monitor_5000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="10:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;10:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="16" rc-code="0" op-status="0" interval="5000" last-rc-change="1798479384" exec-time="22" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="website" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="website_last_0" operation_key="website_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="11:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;11:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1798479384" exec-time="18" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="website_monitor_5000" operation_key="website_monitor_5000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="12:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;12:5:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="17" rc-code="0" op-status="0" interval="5000" last-rc-change="1798479384" exec-time="37" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cache" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="cache_last_0" operation_key="cache_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="26:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;26:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1798479383" exec-time="105" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cache_monitor_10000" operation_key="cache_monitor_10000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="27:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;27:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="10000" last-rc-change="1798479383" exec-time="73" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="database" class="ocf" provider="metronome" type="Stateful">
            <lrm_rsc_op id="database_last_0" operation_key="database_promote_0" operation="promote" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="27:4:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;27:4:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1798479384" exec-time="276" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="database_monitor_5000" operation_key="database_monitor_5000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="31:5:8:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:8;31:5:8:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node1" call-id="13" rc-code="8" op-status="0" interval="5000" last-rc-change="1798479384" exec-time="35" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
          <nvpair id="status-1-master-database" name="master-database" value="10"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="1798479375" crmd="1798479376" crm-debug-origin="peer_update_callback" join="member" boot-id="9f811e26-6759-4419-a112-352d9362616d" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="6:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:7;6:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1798479382" exec-time="69" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="address_last_0" operation_key="address_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="7:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:7;7:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1798479382" exec-time="154" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="website" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="website_last_0" operation_key="website_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="8:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:7;8:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1798479382" exec-time="85" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cache" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="cache_last_0" operation_key="cache_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="22:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;22:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1798479383" exec-time="8" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cache_monitor_10000" operation_key="cache_monitor_10000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="23:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;23:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="9" rc-code="0" op-status="0" interval="10000" last-rc-change="1798479383" exec-time="23" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="database" class="ocf" provider="metronome" type="Stateful">
            <lrm_rsc_op id="database_last_0" operation_key="database_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="32:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;32:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1798479383" exec-time="415" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="database_monitor_6000" operation_key="database_monitor_6000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="31:4:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;31:4:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="6000" last-rc-change="1798479384" exec-time="60" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.5"/>
          <nvpair id="status-2-master-database" name="master-database" value="5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="1798479376" crmd="1798479377" crm-debug-origin="peer_update_callback" join="member" boot-id="2961a26a-de81-435f-bc1a-e02528adf475" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="11:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:7;11:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1798479382" exec-time="82" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="address_last_0" operation_key="address_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="12:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:7;12:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1798479382" exec-time="183" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="website" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="website_last_0" operation_key="website_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="13:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:7;13:3:7:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1798479382" exec-time="102" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cache" class="ocf" provider="metronome" type="Dummy">
            <lrm_rsc_op id="cache_last_0" operation_key="cache_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="24:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;24:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1798479383" exec-time="43" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" state " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cache_monitor_10000" operation_key="cache_monitor_10000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="25:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;25:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="9" rc-code="0" op-status="0" interval="10000" last-rc-change="1798479383" exec-time="16" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="database" class="ocf" provider="metronome" type="Stateful">
            <lrm_rsc_op id="database_last_0" operation_key="database_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="34:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;34:3:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1798479383" exec-time="383" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="database_monitor_6000" operation_key="database_monitor_6000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="34:4:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" transition-magic="0:0;34:4:0:a135bd56-9821-4d49-8443-7c1ef07f37b6" exit-reason="" on_node="node3" call-id="10" rc-code="0" op-status="0" interval="6000" last-rc-change="1798479384" exec-time="63" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.20.5"/>
          <nvpair id="status-3-master-database" name="master-database" value="5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <metronome_snapshot format="1" votes="{&quot;nodes&quot;:[{&quot;name&quot;:&quot;node1&quot;,&quot;votes&quot;:1},{&quot;name&quot;:&quot;node2&quot;,&quot;votes&quot;:1},{&quot;name&quot;:&quot;node3&quot;,&quot;votes&quot;:1}],&quot;expected&quot;:3,&quot;device&quot;:0,&quot;twoNode&quot;:false,&quot;waitForAll&quot;:false}">
      <agent name="ocf:metronome:Dummy" metadata="&lt;?xml version=&quot;1.0&quot;?&gt;&#x0A;&lt;resource-agent name=&quot;Dummy&quot; version=&quot;1.0&quot;&gt;&#x0A;  &lt;version&gt;1.1&lt;/version&gt;&#x0A;  &lt;longdesc lang=&quot;en&quot;&gt;Test resource that only records its state in a file.&lt;/longdesc&gt;&#x0A;  &lt;shortdesc lang=&quot;en&quot;&gt;Dummy resource for testing&lt;/shortdesc&gt;&#x0A;  &lt;parameters&gt;&#x0A;    &lt;parameter name=&quot;state&quot; reloadable=&quot;0&quot;&gt;&#x0A;      &lt;longdesc lang=&quot;en&quot;&gt;File that exists while the resource runs&lt;/longdesc&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;State file&lt;/shortdesc&gt;&#x0A;      &lt;content type=&quot;string&quot; default=&quot;&quot;/&gt;&#x0A;    &lt;/parameter&gt;&#x0A;    &lt;parameter name=&quot;delay&quot; reloadable=&quot;1&quot;&gt;&#x0A;      &lt;longdesc lang=&quot;en&quot;&gt;Duration of the start and stop actions, in seconds&lt;/longdesc&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;Start and stop delay&lt;/shortdesc&gt;&#x0A;      &lt;content type=&quot;integer&quot; default=&quot;0&quot;/&gt;&#x0A;    &lt;/parameter&gt;&#x0A;  &lt;/parameters&gt;&#x0A;  &lt;actions&gt;&#x0A;    &lt;action name=&quot;start&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;stop&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot; timeout=&quot;20s&quot; interval=&quot;10s&quot;/&gt;&#x0A;    &lt;action name=&quot;reload-agent&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;validate-all&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;meta-data&quot; timeout=&quot;5s&quot;/&gt;&#x0A;  &lt;/actions&gt;&#x0A;&lt;/resource-agent&gt;&#x0A;"/>
      <agent name="ocf:metronome:Stateful" metadata="&lt;?xml version=&quot;1.0&quot;?&gt;&#x0A;&lt;resource-agent name=&quot;Stateful&quot; version=&quot;1.0&quot;&gt;&#x0A;  &lt;version&gt;1.1&lt;/version&gt;&#x0A;  &lt;longdesc lang=&quot;en&quot;&gt;Promotable test resource that only records its role in a file.&lt;/longdesc&gt;&#x0A;  &lt;shortdesc lang=&quot;en&quot;&gt;Promotable dummy resource for testing&lt;/shortdesc&gt;&#x0A;  &lt;parameters&gt;&#x0A;    &lt;parameter name=&quot;state&quot; reloadable=&quot;0&quot;&gt;&#x0A;      &lt;longdesc lang=&quot;en&quot;&gt;File that holds the role while the resource runs&lt;/longdesc&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;State file&lt;/shortdesc&gt;&#x0A;      &lt;content type=&quot;string&quot; default=&quot;&quot;/&gt;&#x0A;    &lt;/parameter&gt;&#x0A;  &lt;/parameters&gt;&#x0A;  &lt;actions&gt;&#x0A;    &lt;action name=&quot;start&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;stop&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;promote&quot; timeout=&quot;10s&quot;/&gt;&#x0A;    &lt;action name=&quot;demote&quot; timeout=&quot;10s&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot; timeout=&quot;20s&quot; interval=&quot;10s&quot; role=&quot;Promoted&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot; timeout=&quot;20s&quot; interval=&quot;11s&quot; role=&quot;Unpromoted&quot;/&gt;&#x0A;    &lt;action name=&quot;validate-all&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;meta-data&quot; timeout=&quot;5s&quot;/&gt;&#x0A;  &lt;/actions&gt;&#x0A;&lt;/resource-agent&gt;&#x0A;"/>
      <agent name="stonith:fence_lab" metadata="&lt;?xml version=&quot;1.0&quot;?&gt;&#x0A;&lt;resource-agent name=&quot;fence_lab&quot; shortdesc=&quot;Fence agent for lab nodes&quot;&gt;&#x0A;  &lt;longdesc&gt;&#x0A;    Kills and restarts all processes of a node in the lab at METRONOME_LAB.&#x0A;  &lt;/longdesc&gt;&#x0A;  &lt;parameters&gt;&#x0A;    &lt;parameter name=&quot;action&quot; unique=&quot;0&quot; required=&quot;0&quot;&gt;&#x0A;      &lt;getopt mixed=&quot;-o, --action=[action]&quot;/&gt;&#x0A;      &lt;content type=&quot;string&quot; default=&quot;reboot&quot;/&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;&#x0A;        Fencing action&#x0A;      &lt;/shortdesc&gt;&#x0A;    &lt;/parameter&gt;&#x0A;    &lt;parameter name=&quot;plug&quot; unique=&quot;0&quot; required=&quot;0&quot;&gt;&#x0A;      &lt;getopt mixed=&quot;-n, --plug=[id]&quot;/&gt;&#x0A;      &lt;content type=&quot;string&quot;/&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;&#x0A;        Target node or port&#x0A;      &lt;/shortdesc&gt;&#x0A;    &lt;/parameter&gt;&#x0A;  &lt;/parameters&gt;&#x0A;  &lt;actions&gt;&#x0A;    &lt;action name=&quot;on&quot;/&gt;&#x0A;    &lt;action name=&quot;off&quot;/&gt;&#x0A;    &lt;action name=&quot;reboot&quot;/&gt;&#x0A;    &lt;action name=&quot;status&quot;/&gt;&#x0A;    &lt;action name=&quot;list&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot;/&gt;&#x0A;    &lt;action name=&quot;metadata&quot;/&gt;&#x0A;    &lt;action name=&quot;stop&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;start&quot; timeout=&quot;20s&quot;/&gt;&#x0A;  &lt;/actions&gt;&#x0A;&lt;/resource-agent&gt;&#x0A;"/>
    </metronome_snapshot>
  </status>
</cib>
