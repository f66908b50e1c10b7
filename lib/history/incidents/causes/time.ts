import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { schedule } from '../../../scheduler/schedule.js';
import type { DecisionChange } from '../replay/replays.js';
import { origin, type Trace } from './trace.js';

function expiriesIn({ expiredOperations, resourcesById }: Cluster): Set<string> {
  return new Set(
    [...expiredOperations].map(({ parent }) => {
      const resource = withoutInstance(parent?.id ?? '');
      const timer = resourcesById.get(resource)?.remoteReconnectMs ? 'reconnect_interval' : 'failure-timeout';
      return `the ${timer} of ${resource} expired`;
    }),
  );
}

/** Names the timers and date rules that can explain a decision that changed with time. */
export function timeOf({ transition, before, after, decision }: DecisionChange): Trace {
  const { cib, ...run } = after;
  const earlier = expiriesIn(schedule(cib, { ...run, now: before.now, validateOnly: true }));
  const texts = [...expiriesIn(decision.cluster)].filter((text) => !earlier.has(text));
  if (cib.child('configuration')?.some(({ name }) => name === 'date_expression')) {
    texts.push('the time of a rule was reached');
  }
  return origin('time', transition.at, texts.join(', or ') || 'a timer of the cluster expired');
}
