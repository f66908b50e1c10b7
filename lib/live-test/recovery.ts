/** For `crash_test`: causes one fault, waits for the cluster, and says whether its services came back. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { baselineOf, outages, servicesOf } from '../patching/services.js';
import type { LiveContext } from './context.js';
import { Observer } from './observer.js';
import type { ServiceDowntime } from './result.js';
import { settle } from './wait.js';

export interface Recovery {
  readonly fenced: readonly string[];
  /** Empty if `unread` is not. */
  readonly downtimes: readonly ServiceDowntime[];
  /** The nodes whose logs could not be read. */
  readonly unread: readonly string[];
  /** The services that ran before, and do not now. */
  readonly down: readonly string[];
}

/** @throws CibError `ETIME` */
export async function observeRecovery(
  live: LiveContext,
  cause: (cluster: Cluster) => Promise<unknown>,
): Promise<Recovery> {
  const observer = await Observer.begin(live);
  const baseline = baselineOf(servicesOf(observer.cluster));
  const missing = (cluster: Cluster): string[] => outages(baseline, servicesOf(cluster));
  observer.beginEvent('crash_test', []);
  await cause(observer.cluster);
  await observer.update(await settle(live, missing));
  const { unread, facts, cluster } = observer;
  return {
    fenced: facts.fenced,
    downtimes: unread.length > 0 ? [] : await observer.downtimes(),
    unread,
    down: missing(cluster),
  };
}
