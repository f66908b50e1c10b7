<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="7" num_updates="0" dc-uuid="2" have-quorum="1" cib-last-written="Fri Jan  1 17:39:11 2027" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.6.0-dev"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-load-threshold" name="load-threshold" value="10000%"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab"/>
      <primitive id="web" class="ocf" provider="test" type="Service">
        <operations>
          <op name="monitor" interval="1s" id="web-monitor-1s"/>
        </operations>
      </primitive>
      <primitive id="bad" class="ocf" provider="test" type="Service"/>
    </resources>
    <constraints>
      <rsc_location id="home" rsc="web" score="100" node="node2"/>
      <rsc_location id="only" rsc="bad">
        <rule score="-INFINITY" id="only-rule">
          <expression operation="ne" attribute="#uname" value="node1" id="only-rule-expression"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
</cib>
