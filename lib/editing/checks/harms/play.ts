/** What the cluster does with a CIB if every action succeeds. */

import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { FENCING_TASK } from '../../../../cib/cluster/model/graph.js';
import { unpack } from '../../../../cib/cluster/unpack.js';
import type { Element } from '../../../../cib/xml/element.js';
import { playUntilIdle, type Step } from '../../../player/player.js';
import { schedule } from '../../../scheduler/schedule.js';
import { withStatus } from '../../impact/edits.js';

export interface Play {
  readonly first: Cluster;
  /** The reasons, by node. */
  readonly fencings: ReadonlyMap<string, string | undefined>;
  readonly steps: readonly Step[];
  end(): Cluster;
}

/** @param isSingle play only the first transition */
export function play(cib: Element, now: number, isSingle: boolean): Play {
  const run = { now, noCounts: true };
  const first = schedule(cib, run);
  const { transitions, status } = playUntilIdle(first, { isSingle });
  const fencings = new Map<string, string | undefined>();
  for (const change of [first, ...transitions.map(({ cluster }) => cluster)].flatMap(({ changes }) => changes))
    if (change.kind === 'node' && FENCING_TASK.test(change.task)) fencings.set(change.node ?? '', change.reason);
  let end: Cluster | undefined;
  return {
    first,
    fencings,
    steps: transitions.flatMap(({ operations }) => operations),
    end: () => (end ??= unpack(withStatus(cib, status()), run)),
  };
}
