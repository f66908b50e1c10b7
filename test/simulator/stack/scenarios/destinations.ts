/** A resource keeps its destination when its transition ends between the stop and the start. */
import assert from 'node:assert/strict';
import { merge, metaAttributes, parameter, remove } from '../operator.js';
import type { Run } from '../run.js';
import { apply, beginLongAction, LONG_TIMINGS, place, rolesOf, type Scenario } from './steps.js';

/** Only stickiness keeps `x` from the node that it prefers. Its restart is disturbed during the stop. */
const restartsInPlace = (disturb: (run: Run) => void): Scenario => ({
  features: { timings: LONG_TIMINGS, hasExtra: true },
  async play(run) {
    const { site } = run;
    const [, home, other] = rolesOf(site);
    await place(run, 'x', home);
    await apply(run, metaAttributes('x', { 'resource-stickiness': 100 }));
    await apply(run, merge('constraints', `<rsc_location id="wish" rsc="x" node="${other.name}" score="50"/>`));
    await apply(run, remove('rsc_location', 'move-x'));
    const restart = () => void site.change(site.dc, parameter('x', 1));
    const { endsAt } = await beginLongAction(run, { resource: 'x', task: 'stop' }, restart);
    await run.pass(2000);
    disturb(run);
    await run.pass(endsAt - site.timeline.now + 10_000);
    await run.until('the DC is idle', () => site.dc?.controller?.controller.state === 'S_IDLE');
    assert.deepEqual(site.reality.places('x'), [home.name], 'x keeps its destination');
    const cib = site.query(site.dc);
    await run.pass(1000);
    assert.doesNotMatch((await cib) ?? '<destinations', /<destinations/, 'an idle cluster has no records');
  },
});

export const DESTINATIONS: Readonly<Record<string, Scenario>> = {
  'a destination outlasts an abort': restartsInPlace(({ site }) => void site.change(site.dc, parameter('a', 1))),
  'a destination outlasts its DC': restartsInPlace(({ site, faults }) => faults.crash(rolesOf(site)[0].name)),
};
