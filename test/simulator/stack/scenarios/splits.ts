/** Two nodes split, while users write on both. */

import assert from 'node:assert/strict';
import type { Features } from '../features.js';
import { metaAttributes } from '../operator.js';
import type { Scenario } from './steps.js';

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

export const SPLITS: Readonly<Record<string, Scenario>> = {
  'a split of two nodes leaves one survivor, with every acknowledged change': leavesOneSurvivor({ hasTwoNode: true }),
  'a split of two nodes with a quorum device leaves one survivor, with every acknowledged change': leavesOneSurvivor({
    hasQdevice: true,
  }),
};
