import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { bench } from '../../harness.js';

const AGENT = `#!/bin/sh
echo '<resource-agent name="Thing"><version>1.0</version><parameters/><actions>
<action name="monitor" timeout="1s" interval="10s"/>
<action name="monitor" timeout="1s" interval="11s" role="Promoted"/>
<action name="monitor" timeout="1s" interval="20s" role="Unpromoted"/></actions></resource-agent>'`;

/** The agent, the stored operations, those of the file, and the new intervals if there is a change. */
const CASES: readonly (readonly [string, string, string, string?])[] = [
  ['Thing', 'op monitor interval=20s', 'op monitor'],
  ['Thing', 'op monitor interval=10s', 'op monitor'],
  ['Thing', 'op monitor role=Promoted interval=20s', 'op monitor role=Promoted'],
  ['Missing', 'op monitor interval=10s', 'op monitor'],
  ['Thing', '', 'op monitor', '10s'],
  ['Thing', 'op monitor interval=60s', 'op monitor', '10s'],
  ['Thing', 'op monitor interval=20s', 'op monitor timeout=5s', '20s'],
  ['Thing', 'op monitor interval=20s', 'op monitor op monitor interval=20s', '10s 20s'],
  ['Thing', 'op monitor interval=10s op monitor interval=20s', 'op monitor', '10s'],
  ['Thing', 'op monitor role=Promoted interval=20s', 'op monitor role=Promoted op monitor role=Unpromoted', '11s 20s'],
];

t.test('a monitor without an interval keeps a stored default', async (t) => {
  const directory = t.testdir({ ocf: { 'resource.d': { test: { Thing: AGENT } } } });
  chmodSync(join(directory, 'ocf/resource.d/test/Thing'), 0o755);
  const file = join(directory, 'wanted.crm');
  for (const [agent, stored, stated, intervals] of CASES) {
    const { run, result, saved } = bench(directory, { options: { force: true } });
    const title = `${agent}: '${stated}' over '${stored}'`;
    writeFileSync(file, `primitive p ocf:test:${agent} ${stored}\n`);
    t.ok(await run(`configure load update ${file}`));
    const before = saved();
    writeFileSync(file, `primitive p ocf:test:${agent} ${stated}\n`);
    await run(`configure apply ${file} p --plan`);
    t.equal(result().status, intervals ? 2 : 0, title);
    t.ok(await run(`configure load update ${file}`));
    const found = (cib: string) =>
      cib
        .slice(cib.indexOf('id="p"'))
        .match(/(?<=interval=")\w+/g)
        ?.sort()
        .join(' ');
    t.equal(found(saved()), intervals ?? found(before), title);
  }
});
