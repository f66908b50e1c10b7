import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { advisedMonitors } from '../../../../lib/agents/advise.js';
import { parseMetadata } from '../../../../lib/agents/parse-metadata.js';
import { clusterBench, found, installAgent } from '../cluster.js';

const MONITORS = ['monitor 10s', 'monitor 11s Promoted'];

/** @returns the stored operations of a primitive, with their intervals, roles and timeouts */
async function operationsAfter(t: Test, script: string, id = 'x'): Promise<string[]> {
  const directory = t.testdir();
  installAgent(directory);
  writeFileSync(join(directory, 'x.crm'), 'primitive x Thing params ip=9\n');
  const { run, output, saved } = clusterBench(directory, { env: { PATH: process.env['PATH'] ?? '' } });
  t.ok(await run('configure', ...script.replace('FILE', join(directory, 'x.crm')).split('; '), 'commit'), output());
  const operations = found(saved(), 'primitive', { id })[0]?.child('operations')?.elements('op') ?? [];
  return operations.map((op) => ['name', 'interval', 'role', 'timeout'].flatMap((key) => op.get(key) ?? []).join(' '));
}

const X = 'primitive x Thing params ip=9';

for (const [script, operations, id] of [
  [X, MONITORS],
  [`${X} op stop timeout=5s op monitor interval=3s`, ['stop 0s 5s', 'monitor 3s']],
  [`${X} op stop on-fail=block op monitor interval=3s`, ['stop 0s', 'monitor 3s']],
  [`${X} op monitor interval=3s enabled=false`, ['monitor 3s']],
  [`${X}; monitor x 7s`, ['monitor 11s Promoted', 'monitor 7s']],
  [`${X}; monitor x 11s`, ['monitor 11s']],
  [`${X}; undo; ${X} op monitor interval=3s`, ['monitor 3s']],
  ['rsc_template base Thing; primitive x @base params ip=9', MONITORS],
  [`${X}; commit; monitor x 7s`, ['monitor 11s Promoted', 'monitor 7s']],
  [`${X}; commit; monitor x 10s; monitor x 60s`, ['monitor 11s Promoted', 'monitor 10s', 'monitor 60s']],
  [`${X}; commit; monitor x:Promoted 7s`, ['monitor 10s', 'monitor 7s Promoted']],
  [`${X}; rename x y`, MONITORS, 'y'],
  [`${X}; copy x y y.params.ip=8`, MONITORS, 'y'],
  [`rsc_template base Thing op monitor interval=3s; primitive x @base params ip=9`, []],
  ['load update FILE', []],
] as const)
  t.test(script, async (t) => t.same(await operationsAfter(t, script, id), operations));

t.test('the line says what it adds, and show has it at once', async (t) => {
  const directory = t.testdir();
  installAgent(directory);
  const { run, output } = clusterBench(directory, { env: { PATH: process.env['PATH'] ?? '' } });
  await run('configure', X);
  t.equal(output(), 'INFO: x: adding the advised op monitor interval=10s op monitor interval=11s role=Promoted\n');
  await run('show x');
  t.match(output(), /op monitor interval=10s/);
});

t.test('an agent that advises no interval gets no monitor', async (t) => {
  const metadata =
    '<resource-agent name="P"><actions><action name="monitor" timeout="20s"/></actions></resource-agent>';
  t.same(advisedMonitors(parseMetadata(metadata)), []);
});
