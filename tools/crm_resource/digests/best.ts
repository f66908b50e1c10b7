import { compareAge } from '../../../cib/cluster/history/order.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { int } from '../../../cib/number/int.js';
import type { Element } from '../../../cib/xml/element.js';

const EFFECTIVE = /^(?:monitor|start|promote|migrate_from)$/i;

interface Candidate {
  readonly entry: Element;
  /** The operation determined the parameters that the resource now runs with. */
  readonly effective: boolean;
  readonly interval: number;
  readonly failure: boolean;
  readonly digest: boolean;
}

/** The history entry that best represents the resource's current parameters. */
export function bestOperation(cluster: Cluster, node: string, resource: string): Element | undefined {
  let best: Candidate | undefined;
  for (const entry of historyOf(cluster, node, resource)) {
    const candidate = candidateOf(entry);
    if (!best || isBetter(candidate, best, cluster)) best = candidate;
  }
  return best?.entry;
}

function historyOf(cluster: Cluster, node: string, resource: string): Element[] {
  const histories = [...(cluster.cib.child('status')?.elements('node_state') ?? [])]
    .filter((state) => state.get('uname') === node)
    .flatMap((state) => [...(state.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? [])])
    .filter(({ id }) => id === resource);
  const [only, ...others] = histories;
  return only && others.length === 0 ? [...only.elements('lrm_rsc_op')] : [];
}

function candidateOf(entry: Element): Candidate {
  const interval = Math.max(0, int(entry.get('interval'), 0));
  return {
    entry,
    interval,
    effective: interval === 0 && EFFECTIVE.test(entry.get('operation') ?? ''),
    failure: entry.id?.endsWith('_last_failure_0') === true,
    digest: entry.has('op-restart-digest'),
  };
}

function isBetter(candidate: Candidate, best: Candidate, cluster: Cluster): boolean {
  if (best.effective) {
    if (!candidate.effective) return false;
  } else if (best.interval !== 0 && !candidate.effective && candidate.interval === 0) return false;
  if (!best.failure && candidate.failure) return false;
  if (best.digest && !candidate.digest) return false;
  return compareAge(best.entry, candidate.entry, cluster) <= 0;
}
