/** One scenario for each rule in which the fencer deviates from Pacemaker's; docs/design/fencing.md lists them. */
import assert from 'node:assert/strict';
import { UNWATCHED_ATTRIBUTE } from '../../../../cib/options/self-fencing.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { fencerOver } from '../../../../lib/clients/fencer/live.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { readConfiguration } from '../../../../lib/fencing/configuration.js';
import { SBD_WATCHDOG_TIMEOUT_MS } from '../configuration.js';
import { PLAIN } from '../features.js';
import type { Machine } from '../machine.js';
import { metaAttributes } from '../operator.js';
import { OUTLETS } from '../outlets.js';
import type { Run } from '../run.js';
import { LAB_TIMINGS, OUTAGE_DEADLINE_MS } from '../timings.js';
import { apply, keepFencerDown, logOf, place, rolesOf, type Scenario } from './steps.js';

const fencerOf = ({ site }: Run, { id }: Member) => site.machines.get(id)?.processes.get('fencer');

async function connectFencer({ site }: Run, { id }: Member) {
  const machine = site.machines.get(id) as Machine;
  return fencerOver(await machine.connect(machine.system, 'fencer', 'stonith_admin'));
}

/** sbd does not watch the node, and the fencers read the attribute that its launcher has set. */
function reportUnwatched({ site }: Run, victim: Member): void {
  const pair = `<nvpair id="u" name="${UNWATCHED_ATTRIBUTE}" value="true"/>`;
  const attributes = (id: number) =>
    id === victim.id ? `<instance_attributes id="a">${pair}</instance_attributes>` : '';
  const nodes = site.hosts.map(({ id, name }) => `<node id="${id}" uname="${name}">${attributes(id)}</node>`);
  const cib = site.configuration.cib.replace('<nodes>', `$&${nodes.join('')}`);
  for (const { node, fencer, system } of site.machines.values()) {
    const reader = { node: node.name, now: system.clock.now(), watchdogSeconds: SBD_WATCHDOG_TIMEOUT_MS / 1000 };
    fencer?.configure(readConfiguration(parseXml(cib), reader));
  }
}

const untilRecovered = (run: Run, lost: Member, deadline = OUTAGE_DEADLINE_MS): Promise<unknown> =>
  run.until('a runs again', () => run.site.reality.places('a').some((node) => node !== lost.name), deadline);

/** @param answerDelay milliseconds from the node's death until the device confirms it; the stall lasts 66 s */
const switchOffLiveNode = (answerDelay: number): Scenario => ({
  features: { timings: { ...LAB_TIMINGS, token: 30_000 } },
  async play(run) {
    const [dc, , victim] = rolesOf(run.site);
    run.faults.rebootsFencedNodes = false;
    run.site.power.answerDelay = answerDelay;
    run.oracle.fencing.requested(victim.name);
    let result: string | undefined;
    void connectFencer(run, dc).then(async (fencer) => {
      result = (await fencer.fence({ target: victim.name, action: 'off', timeout: answerDelay + 20_000 })).state;
    });
    await run.pass(150_000);
    assert.equal(result, 'success', 'the request succeeds');
    assert.equal(run.site.power.switched.length, 1, 'the target is fenced once');
  },
});

export const FENCER: Readonly<Record<string, Scenario>> = {
  'a node that has stopped cleanly with unmanaged resources does not count as self-fenced': {
    features: { fencing: 'watchdog' },
    async play(run) {
      const { site } = run;
      const [dc, node] = rolesOf(site);
      await place(run, 'a', node);
      await apply(run, metaAttributes('a', { 'is-managed': 'false' }));
      site.machines.get(node.id)?.shutDown();
      await run.until('it has stopped', () => !site.machines.has(node.id));
      run.faults.fence(node, 0, dc);
      assert.match(await logOf(run, 120_000), /Error occurred .*stopped cleanly with active resources/);
      void site.change(site.dc, metaAttributes('a', { 'is-managed': 'true' }));
      await run.pass(120_000);
      assert.deepEqual(
        site.nodelist.filter(({ name }) => site.reality.of(name).has('a')),
        [node],
      );
      site.restart(node);
      await run.until('all nodes have joined', () => run.oracle.isAsConfigured);
    },
  },

  'watchdog fencing succeeds if its target has booted into Corosync alone': {
    features: { fencing: 'watchdog' },
    async play(run) {
      const { site, faults } = run;
      const victim = site.nodelist.find(({ name }) => site.reality.of(name).has('a')) as Member;
      faults.crash(victim.name);
      await run.pass(site.random.between(100, 12_000));
      site.boot(victim, false);
      await untilRecovered(run, victim);
    },
  },
  'watchdog fencing fails while only the fencer of its target stays down': {
    features: { fencing: 'watchdog' },
    async play(run) {
      const [dc, , victim] = rolesOf(run.site);
      await place(run, 'a', victim);
      await keepFencerDown(run, victim);
      run.faults.fence(victim, 0, dc);
      await run.pass(20_000);
      assert.deepEqual(run.site.reality.places('a'), [victim.name]);
    },
  },
  'the watchdog wait starts again when its target leaves': {
    features: { fencing: 'watchdog', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const [dc, , victim] = rolesOf(run.site);
      await place(run, 'a', victim);
      await keepFencerDown(run, victim);
      run.faults.fence(victim, 0, dc);
      await run.pass(13_000);
      run.faults.cutOff([victim]);
      await untilRecovered(run, victim);
    },
  },
  'a node does not count as self-fenced once it has reported that sbd does not watch it': {
    features: { fencing: 'watchdog', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const [, , victim] = rolesOf(run.site);
      await place(run, 'a', victim);
      run.site.unwatched.add(victim.name);
      run.faults.cutOff([victim]);
      // The wait has begun by then.
      await run.pass(10_000);
      reportUnwatched(run, victim);
      await run.pass(40_000);
      assert.deepEqual(run.site.reality.places('a'), [victim.name]);
    },
  },
  'a hung fencer that owns an operation does not stop recovery': {
    async play(run) {
      const { site, faults } = run;
      const [, owner, victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.rebootsFencedNodes = false;
      site.switchFaults.hanging = 1;
      faults.fence(victim, 0, owner);
      await run.pass(1000);
      // A launcher that works would kill the fencer.
      faults.hang(owner, ['fencer']);
      site.switchFaults.hanging = 0;
      faults.crash(victim.name);
      // The device that hangs is free again after its timeout.
      await untilRecovered(run, victim, 2 * OUTAGE_DEADLINE_MS);
    },
  },
  'a node is not unfenced while its fencing is pending': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      site.power.answerDelay = 2500;
      faults.fence(victim, 0, dc);
      await run.until('the node is fenced', () => site.reality.revoked.has(victim.name));
      void connectFencer(run, dc).then((fencer) =>
        fencer.fence({ target: victim.name, action: 'on', timeout: 60_000 }),
      );
      await run.pass(20_000);
    },
  },
  'a node that has lost quorum does not fence a target that has joined again': {
    features: { levels: [['fence'], OUTLETS], device: { pcmk_action_limit: -1 } },
    async play(run) {
      const { site, faults } = run;
      const [dc, owner, victim] = rolesOf(site);
      site.switchFaults.hanging = 1;
      faults.fence(victim, 0, owner);
      await run.pass(1000);
      // The others cannot fence the owner, which outlives its first device's timeout.
      faults.cutOff([owner]);
      await run.pass(10_000);
      site.switchFaults.hanging = 0;
      faults.rebootsFencedNodes = false;
      faults.fence(victim, 0, dc);
      await run.until('the repeated request has fenced the target', () => !site.machines.has(victim.id));
      site.boot(victim);
      const boot = site.bootOf(victim.name);
      await run.pass(100_000);
      assert(site.machines.has(victim.id) && site.bootOf(victim.name) === boot, 'the new boot keeps running');
    },
  },
  "a DC's request that reaches its fencer after the loss of quorum fences nobody": {
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      const fencer = fencerOf(run, dc);
      fencer?.freeze();
      site.switchFaults.hanging = 1;
      faults.rebootsFencedNodes = false;
      faults.crash(victim.name);
      await run.pass(3000);
      // The others regain quorum, but their device does not switch the former DC off.
      faults.cutOff([dc]);
      site.boot(victim);
      const boot = site.bootOf(victim.name);
      await run.pass(8000);
      site.switchFaults.hanging = 0;
      fencer?.thaw();
      await run.pass(20_000);
      assert(site.machines.has(victim.id) && site.bootOf(victim.name) === boot, 'the new boot keeps running');
    },
  },
  "a request that precedes the peers' histories fences its target once": {
    async play(run) {
      const { site, faults } = run;
      const [dc, owner, victim] = rolesOf(site);
      await place(run, 'a', victim);
      const others = [dc, victim].map((node) => fencerOf(run, node));
      for (const fencer of others) fencer?.freeze();
      faults.kill(owner, 'fencer', 0);
      await run.pass(2000);
      faults.rebootsFencedNodes = false;
      faults.fence(victim, 0, owner);
      await run.pass(1000);
      for (const fencer of others) fencer?.thaw();
      await untilRecovered(run, victim);
      assert.equal(site.power.switched.length, 1, 'the target is fenced once');
    },
  },
  'fencing a live node succeeds with a token of 30 s': switchOffLiveNode(1000),
  'the DC does not reboot a node that an operator is switching off': switchOffLiveNode(70_000),
  'a node with two power supplies loses both at once': {
    features: { levels: [OUTLETS] },
    async play(run) {
      const [, , victim] = rolesOf(run.site);
      await place(run, 'a', victim);
      run.faults.cutOff([victim]);
      await untilRecovered(run, victim);
    },
  },
  'a new fencer waits for the levels': {
    // A new fencer reads its configuration within a third of the metadata's time.
    features: { levels: [OUTLETS], fenceAgentMs: { ...PLAIN.fenceAgentMs, metadata: 15_000 } },
    async play(run) {
      const { site, faults } = run;
      const [, owner, victim] = rolesOf(site);
      await run.pass(30_000);
      const fencerNow = () => site.machines.get(owner.id)?.fencer;
      const former = fencerNow();
      faults.kill(owner, 'fencer', 0);
      await run.until('the fencer has respawned', () => ![undefined, former].includes(fencerNow()));
      faults.fence(victim, 0, owner);
      await run.until('the target is fenced', () => !site.machines.has(victim.id));
    },
  },
  'a device query that is mapped to a reboot fences no node': {
    features: { device: { pcmk_status_action: 'reboot' } },
    async play(run) {
      const [dc, , victim] = rolesOf(run.site);
      void connectFencer(run, dc).then((fencer) => fencer.run('fence', 'status', 20_000, victim.name));
      await run.pass(10_000);
      assert(run.oracle.isAsConfigured);
    },
  },
};
