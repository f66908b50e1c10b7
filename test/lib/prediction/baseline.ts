import type { Element } from '../../../cib/xml/element.js';
import type { QuorumVotes } from '../../../lib/corosync/votes.js';
import { baseline, type Prediction } from '../../../lib/prediction/engine/predict.js';
import { infrastructureOf } from '../../../lib/prediction/infrastructure.js';
import { schedule } from '../../../lib/scheduler/schedule.js';

export function baselineOf(cib: Element, votes?: QuorumVotes): Prediction {
  const cluster = schedule(cib, { now: Date.UTC(2026, 0, 1) });
  return baseline(cluster, infrastructureOf(cluster, votes));
}
