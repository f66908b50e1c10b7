/** With a long token, the loss of one node must not count against the others. */

import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { metaAttributes, targetRole } from '../operator.js';
import { LAB_TIMINGS } from '../timings.js';
import { after, place, rolesOf, type Scenario } from './steps.js';

const timings = { ...LAB_TIMINGS, token: 30_000 };

export const STALLS: Readonly<Record<string, Scenario>> = {
  'the result of a stop is awaited while two losses stall the cluster layer': {
    features: { timings, nodes: 5 },
    async play(run) {
      const { site, faults } = run;
      const [, host, ...victims] = rolesOf(site) as Member[];
      await place(run, 'a', host as Member);
      after(site, /execution of stop operation for b /, () => {
        for (const [at, { name }] of victims.slice(0, 2).entries())
          site.timeline.after(at * 50_000, () => faults.crash(name));
      });
      void site.change(site.dc, targetRole('b', 'Stopped'));
      await run.pass(150_000);
      await run.recover();
    },
  },
  'a commit that a loss interrupts is acknowledged after the stall': {
    features: { timings },
    async play(run) {
      const { site, faults } = run;
      const [, other, victim] = rolesOf(site);
      let isMade: boolean | undefined;
      // The change reaches the peers, but their acknowledgements are still to come.
      const peers = [other, victim].map(({ id }) => site.machines.get(id)?.processes.get('cib'));
      for (const peer of peers) peer?.freeze();
      void site.change(site.dc, metaAttributes('b', { note: 1 })).then((result) => (isMade = result));
      await run.pass(200);
      faults.crash(victim.name);
      peers[0]?.thaw();
      await run.until('the commit has ended', () => isMade !== undefined);
      assert(isMade, 'the commit is acknowledged');
    },
  },
};
