import { withoutInstance } from '../../cib/cluster/find.js';
import { endedActive } from '../../cib/cluster/history/operation.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { groupBy } from '../../cib/order/lists.js';
import type { NodeFacts, RecordedDuration } from './facts.js';

/** How long operations took, by the CIB's resource history and the nodes' event logs. */
export class Durations {
  private readonly bySubject: ReadonlyMap<string, readonly RecordedDuration[]>;

  constructor(cluster: Cluster, nodes: readonly NodeFacts[]) {
    const all = [...inHistory(cluster), ...nodes.flatMap(({ durations }) => durations ?? [])];
    all.sort((a, b) => b.at - a.at);
    this.bySubject = groupBy(all, ({ subject }) => withoutInstance(subject));
  }

  /** Newest first. The instances of a clone share their records. */
  of(subject: string): readonly RecordedDuration[] {
    return this.bySubject.get(withoutInstance(subject)) ?? [];
  }

  /** Milliseconds that the action took the last time, on any node. */
  latest(subject: string, action: string): number | undefined {
    return this.of(subject).find((each) => each.action === action)?.ms;
  }
}

function* inHistory({ history }: Cluster): IterableIterator<RecordedDuration> {
  for (const [node, resources] of history) {
    for (const [subject, resource] of resources) {
      for (const entry of resource.elements('lrm_rsc_op')) {
        const ms = Number(entry.get('exec-time'));
        if (!endedActive(entry) || !(ms >= 0)) continue;
        yield {
          subject,
          action: entry.get('operation') ?? '',
          intervalMs: Number(entry.get('interval')) || 0,
          node,
          ms,
          at: 1000 * (Number(entry.get('last-rc-change')) || 0),
        };
      }
    }
  }
}
