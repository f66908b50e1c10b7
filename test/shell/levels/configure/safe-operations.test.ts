import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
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
const LONG = 'op_defaults timeout=90s';

for (const [script, operations, id] of [
  [X, [...MONITORS, 'stop 0s 30s']],
  [`${X}; ${LONG}`, MONITORS],
  [`${X} op stop timeout=5s op monitor interval=3s`, ['stop 0s 5s', 'monitor 3s']],
  [`${X} op stop on-fail=block op monitor interval=3s`, ['stop 0s 30s', 'monitor 3s']],
  [`${LONG}; ${X} op monitor interval=3s enabled=false`, ['monitor 3s']],
  [`${LONG}; ${X}; monitor x 7s`, ['monitor 7s']],
  [`${LONG}; ${X}; commit; monitor x 7s`, ['monitor 11s Promoted', 'monitor 7s']],
  [`${LONG}; ${X}; commit; monitor x 10s; monitor x 60s`, ['monitor 11s Promoted', 'monitor 10s', 'monitor 60s']],
  [`${LONG}; ${X}; commit; monitor x:Promoted 7s`, ['monitor 10s', 'monitor 7s Promoted']],
  [`${LONG}; ${X}; plan; diff; monitor x 7s`, ['monitor 7s']],
  [`${LONG}; ${X}; rename x y`, MONITORS, 'y'],
  [`${LONG}; ${X}; copy x y y.params.ip=8`, MONITORS, 'y'],
  [`${LONG}; rsc_template base Thing op monitor interval=3s; primitive x @base params ip=9`, []],
  ['load update FILE', []],
] as const)
  t.test(script, async (t) => t.same(await operationsAfter(t, script, id), operations));

t.test('the plan has the added operations, so its id admits the commit', async (t) => {
  const directory = t.testdir();
  installAgent(directory);
  const { run, output } = clusterBench(directory, { env: { PATH: process.env['PATH'] ?? '' } });
  await run('configure', X, 'plan');
  const plan = output();
  t.match(plan, /op monitor interval=10s/);
  t.ok(await run(`commit --if-plan ${/Plan id: (\w+)/.exec(plan)?.[1]}`), output());
});
