import type { Cluster, RunOptions } from '../../../cib/cluster/model/cluster.js';
import { localFromEpoch } from '../../../cib/time/local.js';
import { schedule } from '../../scheduler/schedule.js';
import type { Input } from './difference.js';

/**
 * Runs the scheduler, and observes whether it reads the time. A run that does not has the same result at any time.
 * The options are a run's only source of the time, so this needs no list of the rules that depend on it.
 */
export function scheduleObservingTime({ cib, now, ...rest }: Input): { cluster: Cluster; hasReadTime: boolean } {
  let hasReadTime = false;
  const run: RunOptions = {
    ...rest,
    noCounts: true,
    get now() {
      hasReadTime = true;
      return now;
    },
    date: new Proxy(localFromEpoch(Math.floor(now / 1000)), {
      get(date, field) {
        hasReadTime = true;
        return Reflect.get(date, field);
      },
    }),
  };
  const cluster = schedule(cib, run);
  return { cluster, hasReadTime };
}
