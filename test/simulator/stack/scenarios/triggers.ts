/** Changes in the status section that must start a transition. */
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { clusterOption, parameter, ticket } from '../operator.js';
import { OUTAGE_DEADLINE_MS } from '../timings.js';
import { apply, type Scenario } from './steps.js';

export const TRIGGERS: Readonly<Record<string, Scenario>> = {
  'the DC becomes idle after a change of an unfencing device in maintenance mode': {
    features: { fencing: 'disk' },
    async play(run) {
      await apply(run, clusterOption('maintenance-mode', true));
      await apply(run, parameter('fence', 1));
      await run.recover();
    },
  },
  'a revoked ticket stops its resource': {
    features: { lossPolicy: 'stop' },
    async play(run) {
      const { site } = run;
      await run.pass(5000);
      void site.change(site.dc, ticket(false));
      await run.until('t has stopped', () => site.reality.places('t').length === 0, OUTAGE_DEADLINE_MS);
    },
  },
  'a better promotion score moves the primary': {
    features: { promotionScores: [30, 20, 10, 10], agentSetsScores: true },
    async play(run) {
      const { site } = run;
      const { name } = site.nodelist[2] as Member;
      await run.pass(15_000);
      site.scores.set(name, 100);
      await run.until(
        'the primary has moved',
        () => site.reality.of(name).get('db') === 'promoted',
        OUTAGE_DEADLINE_MS,
      );
    },
  },
};
