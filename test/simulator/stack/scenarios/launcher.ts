/** The launcher's part in a node's life: respawns, hung daemons, adoption and the shutdown. */
import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { DAEMONS, type Daemon, type Machine } from '../machine.js';
import type { Run } from '../run.js';
import { logOf, place, rolesOf, type Scenario } from './steps.js';

/** @returns a node that runs `a` and is not the DC */
async function serve(run: Run): Promise<[Member, Machine]> {
  const [, , node] = rolesOf(run.site);
  await place(run, 'a', node);
  return [node, run.site.machines.get(node.id) as Machine];
}

async function stopsCleanly(run: Run, node: Member): Promise<void> {
  const { site } = run;
  await run.until(`${node.name} has stopped`, () => !site.machines.has(node.id), 120_000);
  await run.pass(30_000);
  assert.deepEqual(site.power.switched, [], 'no node is fenced');
  assert.equal(site.reality.of(node.name).size, 0, 'its resources have stopped');
  assert.equal(site.reality.places('a').length, 1);
}

const hangsBeforeListening = (daemon: Daemon): Scenario => ({
  async play(run) {
    const [node, machine] = await serve(run);
    run.faults.kill(node, daemon, 0);
    await run.pass(10);
    const hung = machine.processes.get(daemon);
    hung?.freeze();
    await run.pass(150_000);
    assert(!hung?.hasCrashed, 'a slow start is tolerated');
    await run.until('the hung daemon is killed', () => hung?.hasCrashed === true, 60_000);
    await run.until('the cluster has recovered', () => run.oracle.isAsConfigured);
  },
});

export const LAUNCHER: Readonly<Record<string, Scenario>> = {
  'a node is not fenced if it is stopped right after its controller has crashed': {
    async play(run) {
      const [node, machine] = await serve(run);
      run.faults.kill(node, 'controller', 0);
      await run.pass(5);
      machine.shutDown();
      await stopsCleanly(run, node);
    },
  },
  'a shutdown continues if the controller crashes before the first stop': {
    async play(run) {
      const [node, machine] = await serve(run);
      machine.shutDown();
      run.faults.kill(node, 'controller', 0);
      await stopsCleanly(run, node);
    },
  },
  'a node that is stopped while its first controller starts exits at once': {
    async play(run) {
      const { site } = run;
      const [node, machine] = await serve(run);
      machine.shutDown();
      await stopsCleanly(run, node);
      site.cutOff = [node.id];
      site.boot(node);
      await run.pass(5);
      site.machines.get(node.id)?.shutDown();
      await run.until('it has stopped', () => !site.machines.has(node.id), 5000);
    },
  },
  'a shutdown ends at shutdown-escalation': {
    features: { options: { 'shutdown-escalation': '10s' }, operations: { stop: { 'on-fail': 'block' } } },
    async play(run) {
      const { site } = run;
      const [node, machine] = await serve(run);
      run.oracle.fencing.blame(node.name);
      site.fault = (_, { resource, action }) => resource === 'a' && action === 'stop';
      machine.shutDown();
      const log = await logOf(run, 45_000);
      assert.match(log, /Could not shut down in time/);
      assert.doesNotMatch(log, /Respawning/, 'no controller tries again');
    },
  },
  'the alerts of the last stops of a node arrive': {
    features: { alertMs: 20_000 },
    async play(run) {
      const [node, machine] = await serve(run);
      machine.shutDown();
      await stopsCleanly(run, node);
      assert(
        run.site.reality.alerts.some((alert) => alert['node'] === node.name && alert['CRM_alert_task'] === 'stop'),
      );
    },
  },
  'the launcher kills an attribute manager that hangs before it listens': hangsBeforeListening('attributes'),
  'the launcher kills a scheduler that hangs before it listens': hangsBeforeListening('scheduler'),
  'the next launcher adopts the daemons, respawns them and stops them': {
    async play(run) {
      const [node, machine] = await serve(run);
      const before = DAEMONS.map((daemon) => machine.processes.get(daemon));
      machine.launcher?.crash();
      await run.pass(3000);
      assert(before.every((process) => process?.isRunning));
      run.faults.kill(node, 'attributes', 0);
      assert.match(await logOf(run, 3000), /Respawning subdaemon pacemaker-attrd/);
      machine.shutDown();
      await stopsCleanly(run, node);
    },
  },
  'with PCMK_fail_fast, the crash of any daemon resets the host': {
    features: { nodeSettings: [1, 2, 3].map(() => ({ PCMK_fail_fast: 'yes' })) },
    async play(run) {
      const [node] = await serve(run);
      run.faults.kill(node, 'scheduler', 0);
      assert.match(await logOf(run, 1000), new RegExp(`${node.name} is reset`));
      await run.recover();
    },
  },
};
