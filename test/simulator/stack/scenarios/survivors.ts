/** A daemon dies during an action, and its node rejoins before the DC has decided to fence it. */
import assert from 'node:assert/strict';
import { REMOTE } from '../configuration.js';
import { PLAIN } from '../features.js';
import { move, parameter, remove } from '../operator.js';
import type { Run } from '../run.js';
import { place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

const FEATURES = { agentsSurvive: true, hidesStarts: true, options: { ...PLAIN.options, 'transition-delay': '4s' } };

async function restartSlowly(run: Run, resource: string, node: string): Promise<void> {
  slowDown(run.site, resource, 'start');
  void run.site.change(run.site.dc, parameter(resource, 1));
  await untilPerforming(run, node, resource, 'start');
}

const moveDuringStart = (daemon: 'executor' | 'controller'): Scenario => ({
  features: FEATURES,
  async play(run) {
    const { site, faults, oracle } = run;
    const [, busy, other] = rolesOf(site);
    await place(run, 'a', busy);
    await restartSlowly(run, 'a', busy.name);
    void site.change(site.dc, move('a', other));
    faults.kill(busy, daemon, 0);
    await run.until('a has moved', () => oracle.isAsConfigured && site.reality.of(other.name).has('a'));
    assert.deepEqual(site.power.switched, [], 'no node is fenced');
  },
});

const deleteDuringStart = (daemon: 'executor' | 'controller'): Scenario => ({
  features: { ...FEATURES, hasExtra: true },
  async play(run) {
    const { site, faults } = run;
    const [, busy] = rolesOf(site);
    await place(run, 'x', busy);
    await restartSlowly(run, 'x', busy.name);
    const requests = [remove('rsc_location', 'move-x'), remove('primitive', 'x')];
    void site.change(site.dc, { operation: 'transaction', requests });
    faults.kill(busy, daemon, 0);
    await run.until('x has stopped', () => site.reality.places('x').length === 0);
    assert.deepEqual(site.power.switched, [], 'no node is fenced');
  },
});

export const SURVIVORS: Readonly<Record<string, Scenario>> = {
  'a start that outlives its executor leaves no second copy': moveDuringStart('executor'),
  'a start that outlives its controller leaves no second copy': moveDuringStart('controller'),
  'a resource that is deleted during its start is stopped, although the executor dies': deleteDuringStart('executor'),
  'a resource that is deleted during its start is stopped, although the controller dies':
    deleteDuringStart('controller'),
  'a start that succeeds without its executor does not count as a failure': {
    features: { ...FEATURES, resourceDefaults: { 'migration-threshold': '1' } },
    async play(run) {
      const { site, faults } = run;
      const [, busy] = rolesOf(site);
      await place(run, 'a', busy);
      await restartSlowly(run, 'a', busy.name);
      faults.kill(busy, 'executor', 0);
      await run.pass(60_000);
      assert.deepEqual(site.reality.places('a'), [busy.name]);
    },
  },
  'a migration that outlives its executor leaves no second copy': {
    features: { ...FEATURES, hasVm: true },
    async play(run) {
      const { site, faults, oracle } = run;
      const [dc, source, target] = rolesOf(site);
      await place(run, 'vm', source);
      slowDown(site, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', target));
      await untilPerforming(run, source.name, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', dc));
      faults.killExecutor(source.name);
      await run.until('vm has moved', () => oracle.isAsConfigured && site.reality.of(dc.name).has('vm'));
    },
  },
  'a start that outlives a remote executor and its host leaves no second copy': {
    features: { ...FEATURES, remote: 'movable' },
    async play(run) {
      const { site, faults } = run;
      await run.until('r is on the remote node', () => site.isIdle && site.reality.of(REMOTE).has('r'));
      await restartSlowly(run, 'r', REMOTE);
      faults.crash(site.remote.host as string);
      faults.killExecutor(REMOTE);
      await run.recover();
    },
  },
};
