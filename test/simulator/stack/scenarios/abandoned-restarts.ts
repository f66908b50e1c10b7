/** The command of a restart has written its hold, and is gone. */
import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { merge } from '../operator.js';
import type { Run } from '../run.js';
import { apply, beginLongAction, LONG_TIMINGS, place, rolesOf, type Scenario } from './steps.js';

const features = { timings: LONG_TIMINGS, hasExtra: true };

const hold = (token: string, value = 'STOPPED') =>
  merge(
    'resources',
    `<primitive id="x"><meta_attributes id="held">
      <nvpair id="role.held-for-${token}-was-noset" name="target-role" value="${value}"/>
    </meta_attributes></primitive>`,
  );

async function holdX(run: Run, token: string): Promise<Member> {
  const [, home] = rolesOf(run.site);
  await place(run, 'x', home);
  await apply(run, hold(token));
  return home;
}

async function isHeld(run: Run): Promise<boolean> {
  const cib = run.site.query(run.site.dc);
  await run.pass(1000);
  return ((await cib) as string).includes('id="held"');
}

const endsAfter = (token: string, disturb: (run: Run, home: Member) => void = () => {}): Scenario => ({
  features,
  async play(run) {
    const home = await holdX(run, token);
    assert.deepEqual(run.site.reality.places('x'), []);
    disturb(run, home);
    await run.pass(60_000);
    assert.equal(run.site.reality.places('x').length, 1, 'x runs again');
    assert(!(await isHeld(run)), 'nothing is left of the hold');
  },
});

const staysStopped = (token: string, later?: string): Scenario => ({
  features,
  async play(run) {
    await holdX(run, token);
    if (later) await apply(run, hold(token, later));
    await run.pass(120_000);
    assert.deepEqual(run.site.reality.places('x'), [], 'x stays stopped');
  },
});

export const ABANDONED_RESTARTS: Readonly<Record<string, Scenario>> = {
  'the DC ends an abandoned restart': endsAfter('cycle-7'),
  'the DC ends an abandoned restart of crm_resource': endsAfter('bounce-7'),
  'a new DC ends an abandoned restart': endsAfter('cycle-7', ({ site, faults }) => faults.crash(rolesOf(site)[0].name)),
  'a stop during an abandoned restart holds': staysStopped('cycle-7', 'Stopped'),
  'the DC ends no hold of a removal': staysStopped('removal-7'),
  'the DC ends no hold that 0.8.0 has left': staysStopped('restart-7'),
  'the DC does not end a restart during a slow stop': {
    features,
    async play(run) {
      const { site } = run;
      const [, home] = rolesOf(site);
      await place(run, 'x', home);
      const restart = () => void site.change(site.dc, hold('cycle-7'));
      const { endsAt } = await beginLongAction(run, { resource: 'x', task: 'stop' }, restart);
      await run.pass(endsAt - site.timeline.now - 2000);
      assert(await isHeld(run), 'the hold outlasts the stop');
      await run.pass(30_000);
      assert.deepEqual(site.reality.places('x'), [home.name]);
    },
  },
};
