/** `PCMK_node_start_state` applies before the node joins, survives a merge, and applies once per start. */
import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import type { Features } from '../features.js';
import { parameter, standby } from '../operator.js';
import type { Run } from '../run.js';
import { place, rolesOf, type Scenario } from './steps.js';

async function standbyOn(run: Run, { id }: Member): Promise<string | undefined> {
  let cib = '';
  void run.site.query(run.site.machines.get(id)).then((text = '') => (cib = text));
  await run.pass(2000);
  return new RegExp(`"nodes-${id}-standby" name="standby" value="(\\w+)"`).exec(cib)?.[1];
}

async function stop(run: Run, { id, name }: Member): Promise<void> {
  run.site.machines.get(id)?.shutDown();
  await run.until(`${name} has stopped`, () => !run.site.machines.has(id));
}

/** Stops the node that `a` prefers, which misses a change and gets a start state. */
async function prepare(run: Run, state: string): Promise<Member> {
  const { site } = run;
  const [, , node] = rolesOf(site);
  run.releasesNodes = false;
  await place(run, 'a', node);
  await stop(run, node);
  void site.change(site.dc, parameter('b', 1));
  await run.pass(3000);
  site.settings.set(node.name, { PCMK_node_start_state: state });
  return node;
}

async function startAlone(run: Run, node: Member): Promise<void> {
  run.site.cutOff = [node.id];
  run.site.boot(node);
  await run.pass(30_000);
}

async function merge(run: Run): Promise<void> {
  run.faults.repair();
  await run.until('all nodes have joined', () => run.site.isIdle);
}

const joinsInStandby = (features: Partial<Features>): Scenario => ({
  features,
  async play(run) {
    const node = await prepare(run, 'standby');
    await startAlone(run, node);
    await merge(run);
    assert.equal(await standbyOn(run, node), 'on');
  },
});

const keepsChoice = (state: string): Scenario => ({
  async play(run) {
    const { site } = run;
    const node = await prepare(run, state);
    const isStandby = state !== 'standby';
    site.boot(node);
    await merge(run);
    void site.change(site.dc, standby(node, isStandby));
    await run.pass(5000);
    run.faults.kill(node, 'controller', 0);
    await run.pass(20_000);
    assert.equal(await standbyOn(run, node), String(isStandby), "the operator's choice holds");
    await stop(run, node);
    site.restart(node);
    await merge(run);
    assert.equal(await standbyOn(run, node), isStandby ? 'off' : 'on', 'the next start applies the state again');
  },
});

/** The node starts with a majority that lacks the latest change, which puts it online. */
const joinsProvisionally = (wasInStandby: boolean): Scenario => ({
  async play(run) {
    const { site } = run;
    const node = await prepare(run, 'standby');
    if (wasInStandby) {
      site.boot(node);
      await merge(run);
      assert.equal(await standbyOn(run, node), 'on');
      await stop(run, node);
    }
    const [first, last] = site.nodelist.filter((other) => other !== node) as [Member, Member];
    await stop(run, first);
    site.boot(first, false);
    await run.pass(30_000);
    void site.change(site.machines.get(last.id), standby(node, false));
    await run.pass(5000);
    await stop(run, last);
    site.powerOff(first.name);
    site.switchFaults.failing = 1;
    for (const each of [node, first]) site.boot(each);
    await run.pass(30_000);
    assert.equal(await standbyOn(run, node), 'on');
    site.bootAll();
    await run.pass(30_000);
    site.bootAll();
    await merge(run);
    assert.equal(await standbyOn(run, node), 'on', 'the merge keeps the start state');
  },
});

const FORCE = { canCreate: true, withoutQuorum: true };
const IGNORES_QUORUM: Partial<Features> = { fencing: 'none', options: { 'no-quorum-policy': 'ignore' } };

export const START_STATE: Readonly<Record<string, Scenario>> = {
  'a node that starts without quorum joins in standby': joinsInStandby({}),
  'a node in standby starts nothing that needs no quorum': joinsInStandby({ clone: { requires: 'nothing' } }),
  'a merge does not drop the start state': joinsInStandby(IGNORES_QUORUM),
  'a merge does not drop a start state that was written with the vote of a mere Corosync': {
    async play(run) {
      const { site } = run;
      const node = await prepare(run, 'standby');
      const [first, second] = site.nodelist.filter((other) => other !== node) as [Member, Member];
      for (const other of [first, second]) site.machines.get(other.id)?.shutDown();
      await run.until('all nodes have stopped', () => site.machines.size === 0);
      site.switchFaults.failing = 1;
      site.boot(node);
      site.boot(first, false);
      await run.pass(30_000);
      assert.equal(await standbyOn(run, node), 'on');
      site.bootAll();
      // A fencing that was requested before the boot may still complete.
      await run.pass(30_000);
      site.bootAll();
      await merge(run);
      assert.equal(await standbyOn(run, node), 'on');
    },
  },
  'a merge does not drop a start state that a majority has written provisionally': joinsProvisionally(false),
  'a merge does not drop a start state that an outdated CIB had already': joinsProvisionally(true),
  'without fencing, a merge does not drop a start state that one of two nodes has written': {
    features: { nodes: 2, fencing: 'none' },
    async play(run) {
      const { site } = run;
      const [other, node] = site.nodelist as [Member, Member];
      run.releasesNodes = false;
      await stop(run, node);
      for (let value = 1; value <= 9; value++) void site.change(site.machines.get(other.id), parameter('b', value));
      await run.pass(5000);
      await stop(run, other);
      site.settings.set(node.name, { PCMK_node_start_state: 'standby' });
      site.boot(node);
      site.boot(other, false);
      await run.pass(30_000);
      assert.equal(await standbyOn(run, node), 'on');
      site.bootAll();
      await merge(run);
      assert.equal(await standbyOn(run, node), 'on');
    },
  },
  'a node joins in standby although no disk stores that': {
    async play(run) {
      const { site } = run;
      const node = await prepare(run, 'standby');
      for (const { name } of site.nodelist) site.diskFaults.of(name).set('full');
      site.boot(node);
      await run.until('all nodes have joined', () => site.isIdle, 60_000);
      await merge(run);
      await run.pass(30_000);
      assert.equal(await standbyOn(run, node), 'on');
    },
  },
  'a respawned controller does not put its node in standby again': keepsChoice('standby'),
  'a respawned controller does not put its node online again': keepsChoice('online'),
  'a node that an operator has put online stays so, although it has never met a majority': {
    features: IGNORES_QUORUM,
    async play(run) {
      const { site } = run;
      const node = await prepare(run, 'standby');
      await startAlone(run, node);
      void site.change(site.machines.get(node.id), standby(node, false));
      await run.pass(5000);
      run.faults.kill(node, 'controller', 0);
      await run.pass(30_000);
      assert.equal(await standbyOn(run, node), 'false', "the operator's choice holds");
    },
  },
  'a standby that was forced before the node had quorum outlasts its start state': {
    async play(run) {
      const { site } = run;
      const [, , node] = rolesOf(site);
      for (const other of site.nodelist) site.machines.get(other.id)?.shutDown();
      await run.until('all nodes have stopped', () => site.machines.size === 0);
      site.settings.set(node.name, { PCMK_node_start_state: 'online' });
      site.boot(node);
      await run.pass(30_000);
      void site.change(site.machines.get(node.id), { ...standby(node, true), options: FORCE });
      await run.pass(5000);
      site.bootAll();
      await merge(run);
      assert.match(site.log.join('\n'), /Forcing node \w+ to join in online state/);
      assert.equal(await standbyOn(run, node), 'true', "the operator's choice holds");
    },
  },
  'a merge that drops a forced standby does not drop the start state': {
    async play(run) {
      const node = await prepare(run, 'standby');
      await startAlone(run, node);
      void run.site.change(run.site.machines.get(node.id), { ...standby(node, true), options: FORCE });
      await run.pass(5000);
      await merge(run);
      assert.equal(await standbyOn(run, node), 'on');
    },
  },
  'an unknown start state changes nothing': {
    async play(run) {
      const node = await prepare(run, 'asleep');
      run.site.boot(node);
      await merge(run);
      assert.equal(await standbyOn(run, node), undefined);
      assert.match(run.site.log.join('\n'), /Unrecognized start state 'asleep'/);
    },
  },
};
