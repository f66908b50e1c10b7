import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { LiveContext } from '../../../../lib/live-test/context.js';
import { canSwitchOn } from '../../../../lib/live-test/nodes.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';

const agent = (method: string): string => `#!/bin/sh
echo '<resource-agent name="a"><parameters><parameter name="method"><content type="select" default="${method}"/></parameter></parameters>
<actions><action name="on"/><action name="off"/><action name="reboot"/></actions></resource-agent>'
`;

const cibWith = (type: string, method: string): string =>
  `<cib validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes/>
  <resources><primitive id="power" class="stonith" type="${type}"><instance_attributes id="set">
  ${method && `<nvpair id="pair" name="method" value="${method}"/>`}
  </instance_attributes></primitive></resources><constraints/></configuration><status/></cib>`;

t.test('`fail` uses off and on only where they add up to a reboot', async (t) => {
  const directory = t.testdir();
  const live = { setup: { context: { env: { METRONOME_FENCE_AGENTS: directory } } } } as unknown as LiveContext;
  for (const [type, byDefault, given, expected] of [
    ['fence_ipmilan', 'onoff', '', true],
    ['fence_ipmilan', 'onoff', 'cycle', false],
    ['fence_gce', 'cycle', '', false],
    ['fence_gce', 'cycle', 'onoff', true],
    ['fence_virt', 'onoff', '', false],
    ['fence_xvm', 'onoff', '', false],
  ] as const) {
    writeFileSync(join(directory, type), agent(byDefault), { mode: 0o755 });
    t.equal(
      await canSwitchOn(live, schedule(parseXml(cibWith(type, given)), { now: 0 })),
      expected,
      `${type} ${given}`,
    );
  }
});
