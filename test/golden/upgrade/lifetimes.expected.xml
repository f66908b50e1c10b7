<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="b" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="b-meta">
          <rule id-ref="office-hours"/>
          <nvpair id="b-managed" name="is-managed" value="true"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="on-node" rsc="a">
        <rule id="pcmk__3_10_upgrade-on-node-lifetime-and-rule" boolean-op="and" score="5">
          <rule id="pcmk__3_10_upgrade-on-node-node-score-rule" score="5">
            <expression id="pcmk__3_10_upgrade-on-node-node-score-rule-expr" attribute="#uname" operation="eq" value="north"/>
          </rule>
          <rule id="until-june" score="INFINITY">
            <date_expression id="until-june-date" operation="lt" end="2030-06-01"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="by-rule" rsc="b">
        <rule id="pcmk__3_10_upgrade-by-rule-lifetime-and-rule" boolean-op="and" score="5">
          <rule id="by-rule-site" score="5">
            <expression id="by-rule-site-name" attribute="site" operation="eq" value="east"/>
          </rule>
          <rule id="pcmk__3_10_upgrade-by-rule-lifetime-or-rule" boolean-op="or">
            <rule id="morning" score="INFINITY">
              <date_expression id="morning-hours" operation="date_spec">
                <date_spec id="morning-spec" hours="6-9"/>
              </date_expression>
            </rule>
            <rule id-ref="until-june"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_colocation id="together" rsc="a" with-rsc="b" score="1"/>
      <rsc_order id="in-turn" first="a" then="b"/>
      <rsc_location id="pcmk__3_10_upgrade-coloc-order-lifetime-rules" rsc-pattern="a^">
        <rule id="pcmk__3_10_upgrade-coloc-order-lifetime-rules-rule" score="-INFINITY">
          <rule id="office-hours" score="INFINITY">
            <date_expression id="office-hours-date" operation="date_spec">
              <date_spec id="office-hours-spec" hours="9-16"/>
            </date_expression>
          </rule>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
