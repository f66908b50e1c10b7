/** Messages are held up, as by the loss of a node with a long token. That must not count against healthy nodes. */

import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import type { Machine } from '../machine.js';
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
  'the disks get their full time for a commit after a stall': {
    features: { timings: { ...timings, token: 3000 }, viewLagMs: 5 },
    async play(run) {
      const { site, faults } = run;
      const [, other, victim] = rolesOf(site);
      let isMade: boolean | undefined;
      const peers = [other, victim].map(({ id }) => site.machines.get(id)?.processes.get('cib'));
      for (const peer of peers) peer?.freeze();
      void site.change(site.dc, metaAttributes('b', { note: 1 })).then((result) => (isMade = result));
      await run.pass(200);
      faults.crash(victim.name);
      // The remaining peer learns of the new membership late, but within the time for storing a change.
      after(site, /state is now lost/, () => site.timeline.after(3500, () => peers[0]?.thaw()));
      await run.until('the commit has ended', () => isMade !== undefined);
      assert(isMade, 'the commit is acknowledged');
    },
  },
  "a former DC's record of its peers as lost arrives after the next election": {
    async play(run) {
      const { site } = run;
      const [dc, other] = rolesOf(site);
      const witness = site.machines.get(other.id) as Machine;
      const cib = await witness.openCib(witness.system, 'crm_mon');
      let isShownLost = false;
      void cib.subscribe(({ patch }) => {
        isShownLost ||= patch.some((state) => state.get('uname') === other.name && state.get('in_ccm') === '0');
      });
      await run.pass(5000);
      site.machines.get(dc.id)?.cibSockets.get('pacemaker-controld')?.toServer.hold(3000);
      site.membership.stray(dc.id);
      await run.pass(30_000);
      assert.notEqual(site.dc?.node, dc, 'the DC has changed');
      assert(!isShownLost, 'no member of the majority is recorded as lost');
    },
  },
};
