/** The side effects of a suggested change on other resources. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { FENCING_TASK, type Verb } from '../../../cib/cluster/model/graph.js';
import type { Subject } from './subject.js';

const COSTS: Readonly<Partial<Record<Verb, string>>> = {
  Stop: 'stop on',
  Move: 'move from',
  Migrate: 'migrate from',
  Restart: 'restart on',
  Demote: 'be demoted on',
};

/** For example `db would stop on n1`. Omits actions that are scheduled even without the change. */
export function costOf(subject: Subject, before: Cluster, after: Cluster): string[] {
  const own = new Set(subject.primitives.map(({ id }) => withoutInstance(id)));
  const interruptions = ({ changes }: Cluster): string[] =>
    changes.flatMap((each) => {
      if (each.kind === 'node') return FENCING_TASK.test(each.task) ? `${each.node} would be fenced` : [];
      const { change, origin, destination, blocked } = each;
      const resource = withoutInstance(each.resource);
      if (blocked || own.has(resource) || !COSTS[change]) return [];
      return `${resource} would ${COSTS[change]} ${origin}${destination && destination !== origin ? ` to ${destination}` : ''}`;
    });
  const alreadyScheduled = new Set(interruptions(before));
  return interruptions(after).filter((text) => !alreadyScheduled.has(text));
}
