/** An action outlives the controller that requested it. */
import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { REMOTE } from '../configuration.js';
import { PLAIN } from '../features.js';
import { parameter } from '../operator.js';
import { LAB_TIMINGS } from '../timings.js';
import { connectionHost, place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

const timings = { ...LAB_TIMINGS, slowOperation: 300_000 };

export const SLOW_ACTIONS: Readonly<Record<string, Scenario>> = {
  'a remote node is not fenced if the host of its connection fails during a start of minutes': {
    features: { timings, remote: 'movable' },
    async play(run) {
      const { site, faults } = run;
      await place(run, 'a', { name: REMOTE } as Member);
      slowDown(site, 'a', 'start');
      void site.change(site.dc, parameter('a', 1));
      await untilPerforming(run, REMOTE, 'a', 'start');
      faults.crash(connectionHost(site).name);
      await run.recover();
      assert(site.power.switched.every(({ target }) => target !== REMOTE));
    },
  },
  'the DC waits for a probe behind a surviving start of minutes': {
    features: { timings, agentsSurvive: true, options: { ...PLAIN.options, 'transition-delay': '4s' } },
    async play(run) {
      const { site, faults } = run;
      const [, busy] = rolesOf(site);
      await place(run, 'a', busy);
      slowDown(site, 'a', 'start');
      void site.change(site.dc, parameter('a', 1));
      await untilPerforming(run, busy.name, 'a', 'start');
      faults.kill(busy, 'executor', 0);
      await run.recover();
      assert.deepEqual(site.power.switched, []);
    },
  },
  'the record of one surviving start does not unfence a boot that runs other resources': {
    features: { fencing: 'disk', hasExtra: true, agentsSurvive: true },
    async play(run) {
      const { site, faults } = run;
      const [, busy] = rolesOf(site);
      faults.resetsRevokedNodes = 'never';
      for (const resource of ['a', 'x']) await place(run, resource, busy);
      slowDown(site, 'a', 'start');
      void site.change(site.dc, parameter('a', 1));
      await untilPerforming(run, busy.name, 'a', 'start');
      faults.fence(busy, 0, rolesOf(site)[0]);
      await run.until('its daemons have exited', () => !site.machines.has(busy.id));
      site.restart(busy);
      await run.pass(90_000);
      assert(site.reality.revoked.has(busy.name));
    },
  },
};
