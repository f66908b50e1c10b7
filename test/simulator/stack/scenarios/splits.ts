/** Two nodes split, while users write on both. */

import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { GIVE_UP_MS } from '../../fencer.js';
import type { Features } from '../features.js';
import { metaAttributes } from '../operator.js';
import type { Run } from '../run.js';
import { place, type Scenario } from './steps.js';

const WRITES = 12;

const leavesOneSurvivor = (features: Partial<Features>): Scenario => ({
  features: { nodes: 2, ...features },
  async play(run) {
    const { site, faults } = run;
    const { random, nodelist } = site;
    const boots = nodelist.map(({ name }) => site.bootOf(name));
    const acknowledged: string[] = [];
    faults.rebootsFencedNodes = false;
    for (let count = 0; count < WRITES; count++) {
      if (count === 2) faults.cutOff([random.pick(nodelist)]);
      for (const { id, name } of nodelist) {
        const key = `note-${count}-${name}`;
        void site
          .change(site.machines.get(id), metaAttributes('b', { [key]: 1 }))
          .then((isMade) => isMade && acknowledged.push(key));
      }
      await run.pass(random.between(0, random.pick([20, 15_000])));
    }
    await run.pass(120_000);
    const survivors = nodelist.filter(({ id, name }, at) => site.machines.has(id) && site.bootOf(name) === boots[at]);
    assert.equal(survivors.length, 1, 'exactly one node survives');
    assert.ok(acknowledged.includes(`note-${WRITES - 1}-${survivors[0]?.name}`), "the survivor's changes succeed");
    site.cutOff = [];
    site.rewire();
    site.bootAll();
    await run.until('all nodes have joined', () => run.oracle.isAsConfigured);
    for (const machine of site.machines.values()) {
      const asked = site.query(machine);
      await run.pass(1000);
      const text = await asked;
      for (const key of acknowledged) assert.ok(text?.includes(`name="${key}"`), `the acknowledged ${key} is lost`);
    }
  },
});

const PAIR = { nodes: 2, hasTwoNode: true };
/** The default of `fencing-race-delay`. */
const STEP_MS = 15_000;
/** What the nodes may differ by in noticing a split, and in reaching a device. */
const SKEW_MS = 4000;
const ROUNDS = 6;

interface Outage {
  readonly switchingMs: () => number;
  readonly hangMs: () => number;
  /** For how long from the split on the devices are unreachable. */
  readonly devicesMs: number;
  readonly splitMs: number;
}

/** @returns the nodes that are still on afterwards */
async function survivorsOf(run: Run, { switchingMs, hangMs, devicesMs, splitMs }: Outage): Promise<Member[]> {
  const { site, faults } = run;
  const { nodelist, timeline } = site;
  const reachableAt = timeline.now + devicesMs;
  const isOff = (name: string): boolean => site.machineOf(name) === undefined;
  site.power.hardware = { switchingMs, hangMs, isReachable: () => timeline.now >= reachableAt, isOff };
  faults.rebootsFencedNodes = false;
  faults.cutOff([site.random.pick(nodelist)]);
  await run.pass(splitMs);
  site.cutOff = [];
  site.rewire();
  await run.pass(Math.max(0, devicesMs - splitMs) + 180_000);
  return nodelist.filter(({ name }) => !isOff(name));
}

async function serveOn(run: Run, node: Member): Promise<void> {
  for (const resource of ['a', 'b']) await place(run, resource, node);
}

/** A hanging query and the device's time together must fit into a step. */
const survivesOutages = (stepMs: number): Scenario => ({
  features: { ...PAIR, options: { 'fencing-race-delay': `${stepMs}ms` } },
  async play(run) {
    const { site } = run;
    const { random } = site;
    await serveOn(run, random.pick(site.nodelist));
    for (let round = 0; round < ROUNDS; round++) {
      const splitMs = random.between(10_000, 150_000);
      const devicesMs = random.pick([0, splitMs, splitMs, random.between(0, 150_000)]);
      const longestHang = random.pick([0, Math.min(GIVE_UP_MS, stepMs - SKEW_MS - 1000)]);
      const hangMs = (): number => random.pick([0, longestHang]);
      const switchingMs = (): number => random.between(100, stepMs - SKEW_MS - longestHang);
      const survivors = await survivorsOf(run, { switchingMs, hangMs, devicesMs, splitMs });
      assert.notEqual(survivors.length, 0, `both nodes are off (split ${splitMs} ms, devices ${devicesMs} ms)`);
      site.bootAll();
      await run.until('all nodes have joined', () => run.oracle.isAsConfigured);
    }
  },
});

/** The documented limit, which shows that the devices can switch both nodes off. */
const isTooSlow: Scenario = {
  features: PAIR,
  async play(run) {
    const outage = { switchingMs: () => STEP_MS + 2 * SKEW_MS, hangMs: () => 0, devicesMs: 0, splitMs: 120_000 };
    assert.deepEqual(await survivorsOf(run, outage), []);
    run.site.bootAll();
    await run.until('all nodes have joined', () => run.oracle.isAsConfigured);
  },
};

/** The second node serves, and its query hangs for the default step beyond an outage that ends as it begins. */
const hangsForAStep = (stepMs: number, survivors: number): Scenario => ({
  features: { ...PAIR, options: { 'fencing-race-delay': `${stepMs}ms` } },
  async play(run) {
    const { site, faults } = run;
    const { timeline } = site;
    const [first, second] = site.nodelist as [Member, Member];
    await serveOn(run, second);
    let reachableAt = Infinity;
    const isOff = (name: string): boolean => site.machineOf(name) === undefined;
    const hangMs = (target: string): number => {
      if (target !== first.name) return 0;
      reachableAt = timeline.now + 1;
      return STEP_MS;
    };
    const isReachable = (): boolean => timeline.now >= reachableAt;
    site.power.hardware = { switchingMs: () => 2 * SKEW_MS, hangMs, isReachable, isOff };
    faults.rebootsFencedNodes = false;
    faults.cutOff([first]);
    await run.pass(180_000);
    assert.equal(site.nodelist.filter(({ name }) => !isOff(name)).length, survivors);
    site.cutOff = [];
    site.rewire();
    site.bootAll();
    await run.until('all nodes have joined', () => run.oracle.isAsConfigured);
  },
});

const outlastsRefusals: Scenario = {
  features: PAIR,
  async play(run) {
    const { site, faults } = run;
    const { timeline } = site;
    const [first] = site.nodelist as [Member, Member];
    await serveOn(run, first);
    const reachableAt = timeline.now + 90_000;
    const isOff = (name: string): boolean => site.machineOf(name) === undefined;
    const isReachable = (): boolean => timeline.now >= reachableAt;
    site.power.hardware = { switchingMs: () => 1000, hangMs: () => 0, isReachable, isOff, failsAtOnce: true };
    faults.crash(first.name);
    await run.pass(100_000);
    assert.ok(
      site.power.switched.some(({ target }) => target === first.name),
      'the dead peer is fenced',
    );
    site.bootAll();
    await run.until('all nodes have joined', () => run.oracle.isAsConfigured);
  },
};

export const SPLITS: Readonly<Record<string, Scenario>> = {
  'a split of two nodes leaves one survivor, with every acknowledged change': leavesOneSurvivor({ hasTwoNode: true }),
  'one of two nodes survives an outage that also cuts off their power devices': survivesOutages(STEP_MS),
  'a race delay of 30 s covers queries that hang for their whole timeout': survivesOutages(2 * STEP_MS),
  'a query that hangs for a whole race delay switches both nodes off': hangsForAStep(STEP_MS, 0),
  'with twice that race delay one node survives it': hangsForAStep(2 * STEP_MS, 1),
  'a waiting node outlasts an outage in which its queries fail at once': outlastsRefusals,
  'power devices that are slower than the race delay switch both nodes off': isTooSlow,
  'a split of two nodes with a quorum device leaves one survivor, with every acknowledged change': leavesOneSurvivor({
    hasQdevice: true,
  }),
};
