import type { Element } from '../../../cib/xml/element.js';
import type { QuorumVotes } from '../../../daemon/protection/votes.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';
import { baseline, type Outcome } from '../../../daemon/simulation/prediction/predict.js';
import { infrastructureOf } from '../../../tools/prediction/infrastructure.js';

export function baselineOf(cib: Element, votes?: QuorumVotes): Outcome {
  const cluster = schedule(cib, { now: Date.UTC(2026, 0, 1) });
  return baseline(cluster, infrastructureOf(cluster, votes));
}
