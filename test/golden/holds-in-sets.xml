<resources>
  <group id="g">
    <meta_attributes id="g-restart">
      <nvpair id="g-restart-target-role" name="target-role" value="Stopped"/>
    </meta_attributes>
    <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
      <meta_attributes id="a-meta_attributes">
        <nvpair id="a-meta_attributes-target-role" name="target-role" value="Started"/>
      </meta_attributes>
      <meta_attributes id="a-restart">
        <nvpair id="a-restart-target-role" name="target-role" value="Stopped"/>
      </meta_attributes>
    </primitive>
  </group>
  <primitive id="b" class="ocf" provider="pacemaker" type="Dummy">
    <meta_attributes id="b-meta_attributes">
      <nvpair id="b-meta_attributes-target-role" name="target-role" value="Started"/>
    </meta_attributes>
    <meta_attributes id="b-restart">
      <nvpair id="b-restart-target-role" name="target-role" value="Stopped"/>
    </meta_attributes>
    <meta_attributes id="b-restart-0">
      <nvpair id="b-restart-0-target-role" name="target-role" value="Stopped"/>
    </meta_attributes>
  </primitive>
  <primitive id="c" class="ocf" provider="pacemaker" type="Dummy">
    <meta_attributes id="c-stop-before-removal">
      <nvpair id="c-stop-before-removal-target-role" name="target-role" value="Stopped"/>
    </meta_attributes>
  </primitive>
</resources>
