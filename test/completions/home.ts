import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Node names that a shell must not evaluate. */
export const AWKWARD_NAMES = ['x1$(touch RUN)', 'x2`touch RUN`', 'x3 b', 'x4*', "x5's", 'x6;touch RUN', 'x7"!a'];

const nodes = ['ann', ...AWKWARD_NAMES].map((name, at) => `<node id="${at}" uname="${name.replace('"', '&quot;')}"/>`);

const cib = (id: string): string => `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration><crm_config/><nodes>${nodes.join('')}</nodes>
  <resources>
    <primitive id="${id}" class="ocf" provider="test" type="Web">
      <instance_attributes id="web-set"><nvpair id="web-colour" name="colour" value="red"/></instance_attributes>
    </primitive>
    <primitive id="power" class="stonith" type="fence_test"/>
  </resources>
  <constraints>
    <rsc_ticket id="t" rsc="${id}" ticket="tick"/>
    <rsc_location id="l" rsc="${id}">
      <rule id="night" score="1"><expression id="e" attribute="a" operation="defined"/></rule>
    </rsc_location>
  </constraints>
</configuration><status/></cib>`;

const AGENT = `#!/bin/sh
echo '<resource-agent name="Web"><parameters><parameter name="size"/></parameters><actions/></resource-agent>'
`;

/**
 * Fill a home directory with something to complete for each kind of value.
 * @returns the environment
 */
export function completionHome(home: string) {
  const files = {
    'cib.xml': cib('web'),
    'shadow.draft': cib('drafted'),
    'my dir/a b.crm': '',
    'ocf/resource.d/test/Web': AGENT,
    'fence/fence_test': AGENT,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text, { mode: 0o755 });
  }
  return {
    HOME: home,
    CIB_file: join(home, 'cib.xml'),
    CIB_shadow_dir: home,
    OCF_ROOT: join(home, 'ocf'),
    METRONOME_FENCE_AGENTS: join(home, 'fence'),
  };
}
