/** Limits that docs/limits-reference.md lists. The cluster shares most of them with Pacemaker. */

import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { KNOWN_LIMITS } from '../known-limits.js';
import { move, remove, standby, targetRole } from '../operator.js';
import type { Run } from '../run.js';
import { after, place, rolesOf, type Scenario } from './steps.js';

/** The device takes the victim's disk, but reports a failure. */
async function revokeUnreported(run: Run, victim: Member): Promise<void> {
  const { site, faults } = run;
  const runAgent = site.power.run.bind(site.power);
  site.power.run = async (...args) => {
    const result = await runAgent(...args);
    site.switchFaults.failing = 1;
    return { ...result, exitStatus: 1 };
  };
  faults.resetsRevokedNodes = 'never';
  faults.fence(victim, 0, rolesOf(site)[0]);
  await run.pass(20_000);
  site.power.run = runAgent;
  faults.repair();
}

export const LIMITS: Readonly<Record<string, Scenario>> = {
  'a resource restarts when its destination fails before it has moved': {
    limit: KNOWN_LIMITS.lostDestination,
    violation: /healthy a restarts on node\d/,
    async play(run) {
      const { site, faults } = run;
      const [dc, other, victim] = rolesOf(site);
      await place(run, 'a', dc);
      void site.change(site.dc, standby(other, true));
      await run.pass(10_000);
      run.oracle.restarts.forbid((_, resource) => resource === 'a');
      faults.rebootsFencedNodes = false;
      after(site, /execution of stop operation for a /, () => faults.crash(victim.name));
      void site.change(site.dc, move('a', victim));
      await run.pass(60_000);
    },
  },
  'a node is fenced when a resource whose stop has failed under on-fail=block is deleted': {
    features: { hasExtra: true, operations: { stop: { 'on-fail': 'block' } } },
    limit: KNOWN_LIMITS.deletedBlock,
    violation: /healthy node\d was fenced/,
    async play(run) {
      const { site } = run;
      site.fault = (_, { resource, action }) => resource === 'x' && action === 'stop';
      void site.change(site.dc, targetRole('x', 'Stopped'));
      await run.pass(10_000);
      assert.deepEqual(site.power.switched, []);
      void site.change(site.dc, remove('primitive', 'x'));
      await run.pass(10_000);
    },
  },
  'a ticket must be granted again after both nodes were fenced from the disk and rebooted': {
    features: { nodes: 2, fencing: 'disk', lossPolicy: 'stop' },
    async play(run) {
      const { site, faults } = run;
      faults.resetsRevokedNodes = 'never';
      faults.cutOff(site.nodelist.slice(1));
      await run.until('each node has fenced the other', () => site.reality.revoked.size === 2);
      for (const { name } of site.nodelist) faults.crash(name);
      faults.repair();
      site.bootAll();
      await run.until('a runs again', () => site.isIdle && site.reality.places('a').length === 1);
      assert.deepEqual(site.reality.places('t'), []);
      await run.recover();
    },
  },
  'resources fail on a node that has lost its disk in a failed fencing, until the operator reboots it': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site } = run;
      const [, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      await revokeUnreported(run, victim);
      await run.pass(10_000);
      assert.match(site.log.join('\n'), new RegExp(`for a on ${victim.name}: .*no access to the shared disk`));
      await run.recover();
      assert.match(site.log.join('\n'), new RegExp(`the operator reboots ${victim.name}: reboot of .* failed`));
    },
  },
};
