/** Outages in a lab that the cluster does not see begin, against what the services recorded themselves. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { Interruption } from '../../lib/history/incidents/incident.js';
import { openStage, type Stage } from './incidents/stage.js';

const NODES = ['node1', 'node2', 'node3'];
const TOLERANCE_SECONDS = 0.5;

const primaryOf = async (stage: Stage): Promise<string> =>
  /Promoted: \[ (node\d)/.exec(await stage.run('crm_mon -1'))?.[1] ?? '';

async function checkWhy(t: Test, stage: Stage, expected: Partial<Interruption>, down: number, up: number) {
  const why: Interruption = JSON.parse(await stage.run('crm -o json history why database 2> /dev/null')).result;
  t.match(why, { change: 'demotion', partial: false, ...expected });
  const seconds = (up - down) / 1000;
  const { atLeast = Number.NaN, atMost = Number.POSITIVE_INFINITY } = why.downtime ?? {};
  t.ok(
    atLeast - TOLERANCE_SECONDS <= seconds && seconds <= atMost + TOLERANCE_SECONDS,
    `${atLeast}, ${seconds}, ${atMost}`,
  );
  return why.cause;
}

t.test('outages that no monitor finds', async (t) => {
  const stage = await openStage(t);

  for (const [verb, kind] of [
    ['stop', 'shutdown'],
    ['kill', 'restart'],
  ] as const) {
    await t.test(`all nodes ${verb} and start: the promotion is reported, not a move of standbys`, async (t) => {
      const from = await primaryOf(stage);
      const since = Date.now();
      await Promise.all(NODES.map((node) => stage.lab(verb, node)));
      const killed = Date.now();
      for (const node of NODES) await stage.lab('start', node);
      await stage.until(() => stage.served('website', 'up', killed).length > 0);
      await stage.waitForIdle();
      const down = verb === 'kill' ? killed : (stage.served('database', 'down', since).at(-1) ?? Number.NaN);
      const up = stage.served('database', 'up', killed)[0] ?? Number.NaN;
      t.match(await checkWhy(t, stage, { from, to: await primaryOf(stage) }, down, up), { kind });
    });
  }

  await t.test('a switchover by hand in maintenance mode', async (t) => {
    const from = await primaryOf(stage);
    const to = stage.otherThan(from);
    await stage.run('crm -w configure property maintenance-mode=true');
    const setRole = (node: string, role: string) =>
      writeFileSync(join(stage.directory, 'lab', node, 'run/resource-agents/Service-database.state'), `${role}\n`);
    const down = Date.now();
    setRole(from, 'Started');
    await stage.waitForIdle();
    setRole(to, 'Promoted');
    const up = Date.now();
    await stage.run('crm_resource --refresh -r databases; crm_resource --wait');
    t.match(await checkWhy(t, stage, { from, to }, down, up), { kind: 'maintenance' });
    await stage.run('crm -w configure property maintenance-mode=false');
  });

  await t.test('the predicted fencing time leaves out the wait for the loss of a live node', async (t) => {
    const requested = Date.now();
    const off = stage.poweredOff('node2');
    await stage.run('stonith_admin --reboot node2');
    const deviceSeconds = ((await off) - requested) / 1000;
    await stage.waitForIdle();
    await stage.run('crm -w configure location home queue inf: node2');
    const report = await stage.run('crm cluster health || true');
    const predicted = Number(/queue is down for about .*, fencing ([\d.]+)s/.exec(report)?.[1]);
    t.ok(predicted <= deviceSeconds + TOLERANCE_SECONDS, `${predicted}s predicted, ${deviceSeconds}s measured`, {
      report,
    });
  });
});
