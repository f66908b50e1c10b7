/** A daemon of the DC crashes. Its node is fenced only if it may have had an action in flight, or does not return. */
import assert from 'node:assert/strict';
import { DAEMONS, type Daemon } from '../machine.js';
import { targetRole } from '../operator.js';
import { logOf, place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

const crashWhileIdle = (daemon: Daemon, nodes: number): Scenario => ({
  features: { nodes },
  async play(run) {
    const [dc] = rolesOf(run.site);
    await place(run, 'a', dc);
    await run.pass(5000);
    run.faults.kill(dc, daemon, 0);
    const log = await logOf(run, 20_000);
    assert.deepEqual(run.site.power.switched, [], 'no node is fenced');
    assert.doesNotMatch(log, /(?:start|stop) operation for a/, 'a keeps running');
    assert(run.oracle.isAsConfigured);
  },
});

export const RESPAWN: Readonly<Record<string, Scenario>> = {
  'a resource that has migrated is not restarted when the executor of its new node crashes': {
    features: { hasVm: true },
    async play(run) {
      const { site, faults, oracle } = run;
      const [, source, target] = rolesOf(site);
      for (const node of [source, target]) await place(run, 'vm', node);
      oracle.restarts.forbid((_, resource) => resource === 'vm');
      faults.kill(target, 'executor', 0);
      await run.pass(30_000);
      assert.deepEqual(site.reality.places('vm'), [target.name]);
    },
  },
  ...Object.fromEntries(
    DAEMONS.map((daemon) => [
      `an idle DC is not fenced for a crash of its ${daemon} daemon`,
      crashWhileIdle(daemon, 3),
    ]),
  ),
  'the idle DC of two nodes is not fenced for a crash of its controller': crashWhileIdle('controller', 2),
  'an idle DC whose controller does not respawn is fenced': {
    async play(run) {
      const { site, faults } = run;
      const [dc] = rolesOf(site);
      await run.pass(5000);
      faults.kill(dc, 'controller', 0);
      await run.pass(10);
      site.machines.get(dc.id)?.processes.get('controller')?.freeze();
      await run.until('the former DC is fenced', () => site.power.switched[0]?.target === dc.name, 12_000);
    },
  },
  'a DC that loses its executor during an action gets no time to respawn': {
    async play(run) {
      const { site, faults } = run;
      const [dc] = rolesOf(site);
      await place(run, 'a', dc);
      await run.pass(5000);
      slowDown(site, 'b', 'stop');
      void site.change(site.dc, targetRole('b', 'Stopped'));
      await untilPerforming(run, dc.name, 'b', 'stop');
      faults.kill(dc, 'executor', 0);
      await run.pass(10);
      site.machines.get(dc.id)?.processes.get('executor')?.freeze();
      assert.match(await logOf(run, 4500), /Requesting fencing/, 'the former DC is fenced at once');
    },
  },
};
