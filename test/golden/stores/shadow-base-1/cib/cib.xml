<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="3" num_updates="0" cib-last-written="Sat Dec 26 01:49:56 2026" update-origin="vm" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="web" class="ocf" provider="metronome" type="Dummy">
        <operations>
          <op name="monitor" interval="10s" id="web-monitor-10s"/>
        </operations>
      </primitive>
      <primitive id="db" class="ocf" provider="metronome" type="Dummy"/>
    </resources>
    <constraints/>
  </configuration>
</cib>
