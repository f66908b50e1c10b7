/** A fencing is still under way when its target is ready to join again. */
import assert from 'node:assert/strict';
import { REMOTE } from '../configuration.js';
import { type Features, PLAIN } from '../features.js';
import type { Machine } from '../machine.js';
import { move, remove } from '../operator.js';
import type { Run } from '../run.js';
import { after, logOf, rolesOf, type Scenario } from './steps.js';

const ORDER = /Requesting that (\w+) perform 'reboot'/;

/** @returns the node that has just been ordered to run the fence device */
async function untilOrdered(run: Run): Promise<Machine> {
  const { site } = run;
  const start = site.log.length;
  const delegate = () => ORDER.exec(site.log.slice(start).join('\n'))?.[1];
  await run.pass(20_000, () => delegate() !== undefined);
  return site.machineOf(delegate() ?? '') as Machine;
}

function untilAgentRuns(run: Run): Promise<void> {
  const { power } = run.site;
  const runAgent = power.run.bind(power);
  let hasBegun = false;
  power.run = (...args) => {
    hasBegun = true;
    return runAgent(...args);
  };
  return run.pass(20_000, () => hasBegun);
}

const pauseDuringFencing = (device: Features['device'], untilPause: (run: Run) => Promise<void>): Scenario => ({
  features: { device },
  async play(run) {
    const { site, faults } = run;
    const [, , victim] = rolesOf(site);
    faults.crash(victim.name);
    const paused = await untilOrdered(run);
    await untilPause(run);
    run.oracle.fencing.blame(paused.node.name);
    for (const process of paused.all) process.freeze();
    site.rewire();
    // The others cannot switch the paused host off.
    site.switchFaults.failing = 1;
    site.boot(victim);
    await run.until('the target has rejoined', () => site.isServing(victim.name));
    site.switchFaults.failing = 0;
    for (const process of paused.all) process.thaw();
    await run.pass(5000);
  },
});

export const LATE_FENCING: Readonly<Record<string, Scenario>> = {
  // docs/limits-reference.md lists this limit.
  'a remote node that has reconnected is not fenced when the node that saw it fail rejoins': {
    features: { remote: 'movable', device: { pcmk_delay_base: '10s' } },
    async play(run) {
      const { site, faults } = run;
      const [dc] = rolesOf(site);
      void site.change(site.dc, move(REMOTE, dc));
      await run.pass(10_000);
      void site.change(site.dc, remove('rsc_location', `move-${REMOTE}`));
      await run.pass(10_000);
      // The migration is over, so it justifies no fencing.
      run.oracle.fencing.recovered();
      faults.crash(REMOTE);
      await run.pass(2000);
      site.remote.boot();
      site.switchFaults.failing = 1;
      faults.cutOff([dc]);
      await run.until('another node has connected', () => site.remote.host !== dc.name);
      await run.pass(5000);
      assert.equal(site.reality.of(REMOTE).size, 0, 'nothing starts there before the lost node is fenced');
      faults.cutOff([]);
      after(site, /Requesting fencing \(reboot\) targeting node far/, () => {
        site.switchFaults.failing = 0;
      });
      await run.pass(100_000);
      assert.deepEqual(site.reality.places('r'), [REMOTE]);
    },
  },
  'a host that is paused during a fencing delay spares a target that has rejoined': pauseDuringFencing(
    { pcmk_delay_base: '8s' },
    (run) => run.pass(4000),
  ),
  // docs/limits-reference.md lists this limit.
  'a host that is paused while its fence agent runs fences a target that has rejoined': {
    ...pauseDuringFencing({}, untilAgentRuns),
    violation: /healthy node\d was fenced/,
  },
  'a late `on` for a host that has booted does not undo its next loss of power': {
    features: { timings: { ...PLAIN.timings, boot: 180_000 } },
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      site.power.onSwitchedOn(victim.name);
      faults.rebootsFencedNodes = false;
      faults.crash(victim.name);
      assert.doesNotMatch(await logOf(run, 200_000), new RegExp(`${victim.name} boots`));
    },
  },
  'a fence agent that outlives the node that ordered it keeps its target from joining': {
    features: { nodes: 5 },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      const runAgent = site.power.run.bind(site.power);
      let switchOff: (() => void) | undefined;
      site.power.run = (agent, host) => {
        if (agent.parameters['nodename'] !== victim.name || switchOff) return runAgent(agent, host);
        const delegate = ORDER.exec(site.log.findLast((line) => ORDER.test(line)) ?? '')?.[1];
        if (delegate === dc.name) return Promise.resolve({ status: 'done', exitStatus: 1, reason: '', output: '' });
        return new Promise((resolve) => {
          switchOff = () => resolve(runAgent(agent, host));
        });
      };
      faults.crash(victim.name);
      await run.until('the agent runs', () => switchOff !== undefined);
      site.boot(victim);
      await run.pass(5000);
      assert(!site.isServing(victim.name), 'the target waits while its fencing is pending');
      faults.crash(dc.name);
      await run.pass(15_000);
      switchOff?.();
      await run.pass(5000);
      await run.recover();
    },
  },
};
