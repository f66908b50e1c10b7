import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { schedule } from '../../../scheduler/schedule.js';
import type { Turn } from '../replay/replays.js';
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

/** The passing of time changed the decision: this names the timers and rules that can have done so. */
export function timeOf({ transition, before, after, decision }: Turn): Trace {
  const { cib, ...run } = after;
  const earlier = expiriesIn(schedule(cib, { ...run, now: before.now, validateOnly: true }));
  const texts = [...expiriesIn(decision.cluster)].filter((text) => !earlier.has(text));
  if (cib.child('configuration')?.some(({ name }) => name === 'date_expression')) {
    texts.push('the time of a rule was reached');
  }
  return origin('time', transition.at, texts.join(', or ') || 'a timer of the cluster expired');
}
