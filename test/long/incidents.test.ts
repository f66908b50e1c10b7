/** Staged incidents in a lab: `crm history why` against what the services recorded themselves. */
import t, { type Test } from 'tap';
import type { Incident, Interruption } from '../../lib/history/incidents/incident.js';
import { recordReport } from './incidents/record.js';
import { SCENARIOS } from './incidents/scenarios.js';
import { openStage, type Stage } from './incidents/stage.js';

const ask = async <Result>(stage: Stage, command: string): Promise<Result> =>
  JSON.parse(await stage.run(`crm -o json history ${command} 2> /dev/null`)).result;

/** The measured time includes that before detection, for which there is only a bound. */
function compare(t: Test, { resource, start, downtime }: Interruption, down: number, up: number): void {
  const measured = (up - down) / 1000;
  const tolerance = Math.max(0.5, measured / 10);
  const { seconds = Number.NaN, detection = Number.NaN } = downtime ?? {};
  const undetected = detection === 0 ? 0 : Math.max(0, (Date.parse(start) - down) / 1000);
  t.comment(
    `${resource}: measured ${measured}s, ${undetected}s of it undetected; reported ${seconds}s + ${detection}s`,
  );
  t.ok(Math.abs(measured - undetected - seconds) <= tolerance, `downtime of ${resource}`);
  t.ok(undetected <= detection, `bound of the time before detection of ${resource}`);
}

t.test('first cause and downtime', async (t) => {
  const stage = await openStage(t);
  t.same(await ask(stage, 'incidents'), [], 'start-up is no incident');
  for (const { name, causes, interrupt, repair, cleanUp } of SCENARIOS) {
    await t.test(name, async (t) => {
      const since = Date.now();
      const failed = await interrupt(stage);
      const resources = Object.keys(causes);
      await stage.until(() => resources.every((resource) => stage.served(resource, 'up', since).length > 0));
      await repair?.(stage);
      await stage.waitForIdle();
      for (const resource of resources) {
        const why = await ask<Interruption>(stage, `why ${resource}`);
        t.equal(why.cause.kind, causes[resource], `first cause of ${resource}: ${why.cause.text}`);
        t.same(why.gaps, [], 'no evidence is missing');
        const down = failed ?? stage.served(resource, 'down', since).at(-1);
        compare(t, why, down ?? Number.NaN, stage.served(resource, 'up', since).at(-1) ?? Number.NaN);
      }
      await cleanUp?.(stage);
      await stage.waitForIdle();
    });
  }
  const kinds = (await ask<Incident[]>(stage, 'incidents')).map(({ cause }) => cause.kind);
  t.notOk(kinds.includes('unknown'), kinds.join(' '));
  if (process.env['UPDATE_GOLDEN']) await recordReport(stage);
});
