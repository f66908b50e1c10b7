/** `fencing-loop-limit` keeps a node out that boots into the same failure, unless quorum needs it. */
import assert from 'node:assert/strict';
import { excuseFencing } from '../../../../cib/document/fencings.js';
import { attributesOver } from '../../../../lib/clients/attributes/live.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { pairs } from '../../../harness/cib.js';
import type { Features } from '../features.js';
import type { Machine } from '../machine.js';
import { merge, move, standby } from '../operator.js';
import type { Run } from '../run.js';
import { readStatus } from '../status.js';
import { logOf, place, type Scenario } from './steps.js';

const LIMITED = { options: { 'fencing-loop-limit': '2' } };
const SETTLE_MS = 120_000;

const lastNode = ({ site }: Run): Member => site.nodelist.at(-1) as Member;
const isHeld = ({ site }: Run, { id, name }: Member): boolean => site.held.has(name) && !site.machines.has(id);
const hasJoined = (run: Run): Promise<void> => run.until('all nodes have joined', () => run.oracle.isAsConfigured);

async function untilServing(run: Run, ...absent: Member[]): Promise<void> {
  const { site, oracle } = run;
  const present = () => site.nodelist.filter((node) => !absent.includes(node) && !site.held.has(node.name));
  await run.until('the other nodes run all resources', () => oracle.runsAsConfigured(present()));
}

/** `a` fails on the node's current boot, and cannot be stopped. */
async function breakStop(run: Run, node: Member): Promise<void> {
  const { site, oracle } = run;
  void site.change(site.dc, move('a', node));
  await run.pass(2000);
  await run.until('a has moved', () => site.reality.of(node.name).has('a'));
  await run.pass(5000);
  const boot = site.bootOf(node.name);
  oracle.checksDependencies = false;
  oracle.fencing.blame(node.name);
  site.fault = (on, { resource }) => on === node.name && resource === 'a' && site.bootOf(on) === boot;
}

const fencedFor =
  (cause: (run: Run, node: Member) => unknown) =>
  async (run: Run, node: Member): Promise<void> => {
    const { site } = run;
    const boot = site.bootOf(node.name);
    const read = site.log.length;
    run.faults.rebootsFencedNodes = false;
    await cause(run, node);
    await run.until(`${node.name} is fenced`, () =>
      site.log.slice(read).some((line) => line.includes(`Peer ${node.name} was terminated`)),
    );
    site.boot(node);
    assert.equal(site.bootOf(node.name), boot + 1);
  };

/** The node is fenced, and boots. */
const failStop = fencedFor(breakStop);
const losePower = fencedFor(({ faults }, { name }) => faults.crash(name));

async function hold(run: Run, node = lastNode(run)): Promise<Member> {
  await failStop(run, node);
  await hasJoined(run);
  await failStop(run, node);
  await run.until(`${node.name} is held`, () => isHeld(run, node));
  await untilServing(run, node);
  return node;
}

async function statusOf(run: Run): Promise<string> {
  let status = '';
  void readStatus(run.site).then((text) => (status = text));
  await run.pass(5000);
  return status;
}

const staysOut = (features: Partial<Features>): Scenario => ({
  features: { ...LIMITED, ...features },
  async play(run) {
    const { site } = run;
    const node = await hold(run);
    await run.pass(SETTLE_MS, () => !isHeld(run, node));
    assert.ok(isHeld(run, node), 'it stays out');
    assert.match(await statusOf(run), /node\d is held out .* after 2 fencings, .*a failed there/);

    site.powerOff(node.name);
    site.boot(node);
    await run.until('it is held after another boot', () => isHeld(run, node));

    site.restart(node);
    await hasJoined(run);
    assert.doesNotMatch(await statusOf(run), /is held/);
    site.machines.get(node.id)?.shutDown();
    await run.until('it has stopped', () => !site.machines.has(node.id));
    site.powerOff(node.name);
    site.boot(node);
    await hasJoined(run);
  },
});

const returnsForQuorum = (features: Partial<Features>): Scenario => ({
  features: { ...LIMITED, ...features },
  async play(run) {
    const node = await hold(run);
    const other = run.site.nodelist[0] as Member;
    run.faults.rebootsFencedNodes = false;
    run.faults.crash(other.name);
    // One of two nodes has no quorum after a boot, until it has seen the other.
    const isPair = run.site.nodelist.length === 2;
    if (isPair) run.site.boot(other);
    await run.until(`${node.name} is back`, () => run.site.machineOf(node.name)?.hasHistory === true);
    await untilServing(run, ...(isPair ? [] : [other]));
  },
});

const survivesPowerLoss = (features: Partial<Features>): Scenario => ({
  features: { ...LIMITED, ...features },
  async play(run) {
    await hold(run);
    for (const node of run.site.nodelist) run.faults.crash(node.name);
    await run.pass(10_000);
    run.site.bootAll();
    await hasJoined(run);
  },
});

const isNeeded = (rest: (run: Run, peer: Member) => Promise<unknown>): Scenario => ({
  features: { ...LIMITED, nodes: 2 },
  async play(run) {
    const { site } = run;
    const node = lastNode(run);
    void rest(run, site.nodelist[0] as Member);
    await run.pass(SETTLE_MS);
    for (let round = 0; round < 2; round++) {
      await failStop(run, node);
      await run.until('it serves again', () => site.isIdle && site.reality.of(node.name).has('a'));
    }
  },
});

const isNotCounted = (
  fence: (run: Run, node: Member) => Promise<void>,
  features: Partial<Features> = LIMITED,
): Scenario => ({
  features,
  async play(run) {
    const node = lastNode(run);
    for (let round = 0; round < 3; round++) {
      const boot = run.site.bootOf(node.name);
      await fence(run, node);
      await run.until(`${node.name} has booted`, () => {
        run.site.bootAll();
        return run.site.bootOf(node.name) > boot;
      });
      await hasJoined(run);
    }
  },
});

/** All actions of `a` fail on the last node, which has been fenced once, and boots behind a network cut. */
const probesAlone: Scenario = {
  features: { ...LIMITED, resourceDefaults: { 'failure-timeout': '0' } },
  async play(run) {
    const { site, oracle } = run;
    const node = lastNode(run);
    await failStop(run, node);
    await hasJoined(run);
    await place(run, 'a', node);
    const boot = site.bootOf(node.name);
    oracle.checksDependencies = false;
    site.fault = (on, { resource }) => on === node.name && resource === 'a';
    oracle.fencing.blame(node.name);
    await run.pass(SETTLE_MS, () => !site.machines.has(node.id));
    run.faults.cutOff([node]);
    // Otherwise the isolated node would fence itself for its failed stop.
    site.switchFaults.failing = 1;
    site.boot(node);
    await run.pass(SETTLE_MS);
    site.switchFaults.failing = 0;
    run.faults.cutOff([]);
    await run.pass(SETTLE_MS);
    assert.ok(isHeld(run, node), 'it is held');
    assert.equal(site.bootOf(node.name), boot + 1);
    await untilServing(run, node);
  },
};

/** The result of the fencing races with the node's join of itself, with quorum, and with the next election. */
const bootsDuringFencing: Scenario = {
  features: { options: { 'fencing-loop-limit': '1' }, viewLagMs: 3000 },
  async play(run) {
    const { site } = run;
    const node = lastNode(run);
    const { onFenced } = site;
    site.onFenced = (name) => {
      onFenced(name);
      site.boot(node);
    };
    run.faults.rebootsFencedNodes = false;
    for (let round = 1; round <= 30; round++) {
      site.power.answerDelay = site.random.between(1000, 6000);
      await breakStop(run, node);
      await run.until(`it is held after fencing ${round}`, () => isHeld(run, node), SETTLE_MS);
      site.restart(node);
      await hasJoined(run);
    }
  },
};

export const LOOP_LIMIT: Readonly<Record<string, Scenario>> = {
  'a node that is fenced twice stays out until an operator starts it': staysOut({}),
  'one of two nodes stays out': staysOut({ nodes: 2 }),
  'one of two nodes with a quorum device stays out': staysOut({ nodes: 2, hasQdevice: true }),
  'a node that its watchdog resets twice stays out': staysOut({ fencing: 'watchdog' }),
  'a node stays out that elects itself before its fencing is confirmed': bootsDuringFencing,
  'a node stays out whose probe has failed before it found its peers': probesAlone,
  'a held node returns when a second failure takes quorum': returnsForQuorum({}),
  'a held node returns when a second failure resets the last node': returnsForQuorum({ fencing: 'watchdog' }),
  'a held node returns when its only peer has rebooted': returnsForQuorum({ nodes: 2 }),
  'a hold does not outlast the power loss of three nodes': survivesPowerLoss({}),
  'a hold does not outlast the power loss of two nodes': survivesPowerLoss({ nodes: 2 }),

  'a node is not held if the other is in standby': isNeeded(({ site }, peer) =>
    site.change(site.dc, standby(peer, true)),
  ),
  'a node is not held if the other is in standby until its reboot': isNeeded(async ({ site }, { id, name }) => {
    const peer = site.machines.get(id) as Machine;
    const attributes = attributesOver(await peer.connect(peer.system, 'attributes'));
    return attributes.update([{ node: name, name: 'standby', value: 'on' }]);
  }),

  'a start without a mark does not release a node': {
    features: LIMITED,
    async play(run) {
      const node = await hold(run);
      run.site.restart(node, 'automatic');
      await run.until('it is held again', () => isHeld(run, node));
    },
  },

  'a node that stays off for longer than the period is not held': {
    features: LIMITED,
    async play(run) {
      const node = lastNode(run);
      await failStop(run, node);
      await hasJoined(run);
      run.faults.rebootsFencedNodes = false;
      await breakStop(run, node);
      await run.pass(35 * 60_000);
      run.site.boot(node);
      await hasJoined(run);
    },
  },

  'a held node returns for quorum after the limit is switched off': {
    features: LIMITED,
    async play(run) {
      const { site } = run;
      const node = await hold(run);
      void site.change(site.dc, merge('crm_config', pairs('cluster_property_set', 'o', { 'fencing-loop-limit': '0' })));
      await run.pass(5000);
      run.faults.crash((site.nodelist[0] as Member).name);
      await run.until(`${node.name} is back`, () => !isHeld(run, node));
    },
  },

  'a node is not held if it has found a resource running that it cannot stop': {
    features: { ...LIMITED, resourceDefaults: { 'failure-timeout': '0' } },
    async play(run) {
      const { site } = run;
      const node = lastNode(run);
      await failStop(run, node);
      await hasJoined(run);
      await failStop(run, node);
      run.faults.cutOff([node]);
      site.fault = (on, { resource, action }) => on === node.name && resource === 'fence' && action === 'stop';
      site.reality.set(node.name, 'fence', 'started');
      site.switchFaults.failing = 1;
      await run.pass(SETTLE_MS);
      run.faults.cutOff([]);
      assert.match(await logOf(run, 20_000), /Joining although .* may be running resources/);
    },
  },

  'a held node is not probed': {
    features: LIMITED,
    async play(run) {
      const node = lastNode(run);
      await failStop(run, node);
      await hasJoined(run);
      await failStop(run, node);
      run.site.fault = (on, { resource, action }) => {
        if (on === node.name) run.oracle.fail(`${action} of ${resource} runs on the held node`);
        return false;
      };
      await run.until('it is held', () => isHeld(run, node));
      await untilServing(run, node);
    },
  },

  'a node that quorum needs is not held': {
    features: LIMITED,
    async play(run) {
      const node = await hold(run);
      const other = run.site.nodelist[0] as Member;
      for (let round = 0; round < 3; round++) {
        await failStop(run, other);
        await run.pass(SETTLE_MS);
        await untilServing(run);
        assert.ok(run.site.held.size < 2, `${node.name} and ${other.name} are both held`);
        // The fencing may have woken the first node, and the cluster can then spare this one.
        if (run.site.held.has(other.name)) return;
      }
      assert.ok(isHeld(run, node), `${other.name} is not held, although ${node.name} is back`);
    },
  },

  'of two nodes that reach the limit together, quorum keeps one': {
    features: LIMITED,
    async play(run) {
      const { site } = run;
      const node = await hold(run);
      const other = site.nodelist[0] as Member;
      site.restart(node);
      await hasJoined(run);
      await failStop(run, other);
      await hasJoined(run);
      for (const each of [node, other]) run.faults.crash(each.name);
      await run.pass(10_000);
      site.bootAll();
      await run.pass(SETTLE_MS);
      assert.ok(site.held.size <= 1, `held: ${[...site.held]}`);
      await untilServing(run);
    },
  },

  'a flapping switch holds no more nodes than quorum can spare': {
    features: LIMITED,
    async play(run) {
      const { site } = run;
      for (let flap = 0; flap < 8; flap++) {
        const node = site.random.pick(site.nodelist);
        run.faults.cutOff([node]);
        await run.pass(site.random.between(5000, 60_000));
        site.cutOff = [];
        site.rewire();
        await run.pass(site.random.between(5000, 60_000));
      }
      await run.pass(SETTLE_MS);
      assert.ok(site.held.size <= 1, `held: ${[...site.held]}`);
      await untilServing(run);
    },
  },

  'a held node is woken after the period': {
    features: LIMITED,
    async play(run) {
      const node = await hold(run);
      await run.pass(28 * 60_000, () => !isHeld(run, node));
      assert.ok(isHeld(run, node), 'it stays out for the period');
      await run.pass(4 * 60_000);
      assert.ok(run.oracle.isAsConfigured && !isHeld(run, node), 'it has joined');
    },
  },

  'the loss of a node does not count': isNotCounted(losePower),
  'by default two nodes hold nobody': isNotCounted(failStop, { nodes: 2 }),
  'by default three nodes have a limit': { play: async (run) => void (await hold(run)) },
  'without a limit no node is held': isNotCounted(failStop, { options: { 'fencing-loop-limit': '0' } }),
  'fencings further apart than the period do not count': isNotCounted(async (run, node) => {
    await run.pass(31 * 60_000);
    await failStop(run, node);
  }),
  'fencing by stonith_admin does not count': isNotCounted(async ({ faults }, node) => faults.fence(node)),
  'fencing by the terminate attribute does not count': isNotCounted(async ({ site, oracle }, { name }) => {
    const peer = site.machines.get(1) as Machine;
    oracle.fencing.blame(name);
    void peer
      .connect(peer.system, 'attributes')
      .then((connection) => attributesOver(connection).update([{ node: name, name: 'terminate', value: 'true' }]));
  }),
  'fencing after a drill does not count': isNotCounted(async (run, node) => {
    const { bootId, system } = run.site.machines.get(node.id) as Machine;
    void run.site.change(run.site.dc, excuseFencing(String(node.id), bootId, Math.floor(system.clock.now() / 1000)));
    await run.pass(2000);
    await failStop(run, node);
  }),
};
