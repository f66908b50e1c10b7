/** The membership changes again and again while a node records a result, so the DC may get no diff that has it. */

import type { Features } from '../features.js';
import { refresh, targetRole } from '../operator.js';
import { after, type Scenario } from './steps.js';

const ROUNDS = 12;

const reachTheDc = (features: Partial<Features>, refreshes = false): Scenario => ({
  features: { remote: 'movable', ...features },
  async play(run) {
    const { site, faults } = run;
    const { random, nodelist } = site;
    for (let round = 0; round < ROUNDS; round++) {
      const resource = random.pick(['a', 'b', 'r']);
      const straying = random.pick(nodelist);
      let hasEnded = false;
      after(site, new RegExp(`Result of stop operation for ${resource} `), () => (hasEnded = true));
      void site.change(site.dc, targetRole(resource, 'Stopped'));
      await run.pass(20_000, () => hasEnded);
      for (let count = 1 + random.below(4); count > 0; count--) {
        faults.stray(straying);
        if (refreshes && random.chance(0.5)) refresh(site, resource);
        await run.pass(random.between(0, random.pick([10, 1500])));
      }
      await run.recover();
    }
  },
});

export const UNSEEN_RESULTS: Readonly<Record<string, Scenario>> = {
  'results reach the DC although a node strays': reachTheDc({ nodes: 3 }),
  'results reach the DC although a node strays during a refresh': reachTheDc({ nodes: 2 }, true),
};
