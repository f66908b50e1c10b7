/** Since when a resource has been down, by the operations in the CIB. */

import { readEntry } from '../../cib/cluster/history/record.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { operationsOn } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { groupBy } from '../../cib/order/lists.js';
import { accountOf } from '../services/account.js';
import type { Subject } from '../services/explain/subject.js';

export interface Onset {
  /** Milliseconds since 1970. */
  readonly time: number;
  /** Otherwise it was down by then, and the CIB no longer shows its last run. */
  readonly isExact: boolean;
}

/** `end`: a run ended. `attempt`: a start or promotion failed. `seen`: it was down then, whatever happened before. */
interface Mark {
  readonly kind: 'end' | 'attempt' | 'seen';
  readonly start: number;
  readonly end: number;
}

/** Operations that follow each other within this time belong to one recovery. */
const SAME_RECOVERY_MS = 10_000;

export const follows = (earlier: number, later: number): boolean => later - earlier <= SAME_RECOVERY_MS;

/** @param last the operation that ends a run in the missing role */
function marksOn(same: readonly Primitive[], node: Node, last: 'stop' | 'demote'): Mark[] {
  const entries = [...new Set(same.flatMap((each) => operationsOn(each, node)))].map(readEntry);
  const marks = entries.flatMap(({ action, interval, time, took, failed, hasEnded }) => {
    if (!hasEnded || time <= 0 || (interval > 0 && !failed)) return [];
    const isAttempt = failed && (action === 'start' || action === 'promote');
    const kind: Mark['kind'] = isAttempt ? 'attempt' : interval > 0 || action === last ? 'end' : 'seen';
    return { kind, start: time, end: time + took, failed };
  });
  // The stop after a failure only cleans up.
  return marks.filter((mark) => mark.failed || !marks.some((other) => other.failed && follows(other.end, mark.start)));
}

function onsetOf(marks: readonly Mark[]): Onset | undefined {
  // Times are in whole seconds. Within one, probes come before the stop, and that before the next start.
  const rank = ({ kind }: Mark): number => ['seen', 'end', 'attempt'].indexOf(kind);
  const [latest, ...earlier] = marks.toSorted((a, b) => b.start - a.start || rank(b) - rank(a));
  if (!latest) return undefined;
  let first = latest;
  for (const mark of earlier) if (first.kind === 'attempt' && follows(mark.end, first.start)) first = mark;
  return { time: first.start, isExact: first.kind === 'end' };
}

/**
 * @param fencedAt when a node was last fenced, which erased its history. Undefined if that cannot be known
 * @returns undefined if it runs, or the CIB does not tell
 */
export function downSince(
  { copies, primitives, resource: { cluster } }: Subject,
  fencedAt: ReadonlyMap<string, number> | undefined,
): Onset | undefined {
  const { state, down, unpromoted } = accountOf(copies);
  const erased = cluster.nodes.filter(({ name, online }) => !online && !cluster.history.get(name)?.size);
  if (state === 'unknown' || state === 'unreachable' || (erased.length > 0 && !fencedAt)) return undefined;
  const fencings = erased
    .flatMap(({ name }) => fencedAt?.get(name) ?? [])
    .map((time): Mark => ({ kind: 'seen', start: time, end: time }));
  const onsets = [...groupBy(primitives, configuredIdOf)].flatMap(([id, same]) => {
    if (state !== 'stopped' && !down.includes(id) && !unpromoted.includes(id)) return [];
    const last = unpromoted.includes(id) ? 'demote' : 'stop';
    return onsetOf([...fencings, ...cluster.nodes.flatMap((node) => marksOn(same, node, last))]) ?? [];
  });
  return onsets.sort((a, b) => a.time - b.time)[0];
}
