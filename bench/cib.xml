<cib validate-with="pacemaker-3.0" crm_feature_set="3.0.14" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <group id="web">
        <primitive id="web-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="web-ip-params">
            <nvpair id="web-ip-params-ip" name="ip" value="192.0.2.10"/>
          </instance_attributes>
          <operations>
            <op id="web-ip-monitor-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="web-server" class="ocf" provider="heartbeat" type="nginx"/>
      </group>
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
    </resources>
    <constraints>
      <rsc_order id="db-before-web" first="db" then="web"/>
    </constraints>
  </configuration>
  <status/>
</cib>
