import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { withAgent } from '../../../shell/source/fixtures.js';

const METADATA = `<resource-agent name="Listener"><version>1.1</version><parameters>
<parameter name="ip" required="1" unique-group="address"/>
<parameter name="port" unique-group="address"><content type="integer" default="443"/></parameter>
<parameter name="host" unique-group="peer"/><parameter name="channel" unique-group="peer"/>
</parameters></resource-agent>`;
/** Enough resources for a change to be verified on an excerpt. */
const MANY = Array.from({ length: 10 }, (_, at) => `primitive r${at} Web`);

const CASES: readonly (readonly [statements: string, isAccepted: boolean, output: RegExp])[] = [
  ['primitive b Listener ip=1 port=80', true, /WARNING: Resources a,b violate uniqueness .* "ip, port": "1, 80"/],
  ['primitive b Listener ip=1 port=81', true, /^$/],
  ['primitive b Listener ip=2 port=80', true, /^$/],
  ['primitive b Listener ip=1', true, /^$/],
  ['primitive b Listener ip=2; primitive c Listener ip=2', true, /WARNING: Resources b,c violate/],
  ['primitive b Listener ip=2 channel=1; primitive c Listener ip=3 channel=1', true, /^$/],
  ['primitive b Listener ip=""', false, /ERROR: b: required parameter "ip" is empty/],
  ['primitive b Listener ip=2 port=""', true, /^$/],
  ['rsc_template t Listener ip=""; primitive b @t ip=2', true, /^$/],
];

for (const [statements, isAccepted, expected] of CASES) {
  t.test(statements, async (t) => {
    const directory = t.testdir();
    const { run, output } = withAgent(directory);
    const agent = join(directory, 'ocf/resource.d/heartbeat/Listener');
    writeFileSync(agent, `#!/bin/sh\necho '${METADATA}'`, { mode: 0o755 });
    const first = ['property stonith-enabled=false', ...MANY, 'primitive a Listener ip=1 port=80'];
    t.ok(await run('configure', ...first, 'commit'), output());
    t.equal(await run(...statements.split('; '), 'commit'), isAccepted);
    t.match(output(), expected);
  });
}
