/** The records by which a cluster counts each node's fencings, for `fencing-loop-limit`. */
import { int } from '../number/int.js';
import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';
import { xpathLiteral } from '../xpath/literal.js';

/** A child of the status section. There is one for each boot of a node, so a repeated fencing counts once. */
export const FENCING_RECORD = 'fencing_record';
export const FENCING_RECORDS = `/cib/status/${FENCING_RECORD}`;

/** Longer than a fencing can take, including its delays and retries. */
const EXCUSE_SECONDS = 3600;

/** Times are seconds since 1970-01-01 UTC. */
export interface FencingRecord {
  /** The node's id. */
  readonly node: string;
  readonly boot: string;
  /** Why the scheduler wanted the fencing. */
  readonly reason?: string | undefined;
  /** When the fencing completed. */
  readonly time?: number | undefined;
  /** An operator or a drill causes any fencing until then. */
  readonly excusedUntil?: number | undefined;
  /** What the node did at its next start. */
  readonly outcome?: 'rejoined' | 'held' | undefined;
  /** For a held node, the number of fencings within the period. */
  readonly count?: number | undefined;
}

export type CompletedFencing = FencingRecord & { readonly time: number };

export interface LoopLimit {
  /** 0 for no limit. */
  readonly count: number;
  readonly periodSeconds: number;
}

/**
 * By default two nodes hold nobody, because the held one would be the only spare.
 * @param option the value of `fencing-loop-limit`, if it is set
 */
export const loopLimitCount = (option: string | undefined, nodes: number): number =>
  Math.max(0, int(option, nodes > 2 ? 2 : 0));

export function readFencingRecord(element: Element): FencingRecord {
  const outcome = element.get('outcome');
  return {
    node: element.get('node') ?? '',
    boot: element.get('boot') ?? '',
    reason: element.get('reason'),
    time: int(element.get('time'), undefined),
    excusedUntil: int(element.get('excused-until'), undefined),
    outcome: outcome === 'rejoined' || outcome === 'held' ? outcome : undefined,
    count: int(element.get('count'), undefined),
  };
}

const idOf = ({ node, boot }: FencingRecord): string => `${node}-${boot}`;

/** Creates a record, or adds to it. */
export function updateFencingRecord(record: FencingRecord): Request {
  const { excusedUntil, ...rest } = record;
  const element = new Element(FENCING_RECORD, { id: idOf(record) });
  for (const [name, value] of Object.entries({ ...rest, 'excused-until': excusedUntil }))
    if (value !== undefined) element.set(name, String(value));
  const input = new Element('status', {}, [element]);
  return { operation: 'modify', section: 'status', input, options: { canCreate: true } };
}

export const deleteFencingRecord = (record: FencingRecord): Request => ({
  operation: 'delete',
  xpath: `${FENCING_RECORDS}[@id=${xpathLiteral(idOf(record))}]`,
  options: { multiple: true },
});

/** Keeps an imminent fencing of this boot from being counted. */
export const excuseFencing = (node: string, boot: string, now: number): Request =>
  updateFencingRecord({ node, boot, excusedUntil: now + EXCUSE_SECONDS });

const FAILED_THERE = ' failed there';

/** The scheduler's reason for fencing a node on which an action has failed. */
export const failureReason = (resource: string): string => `${resource}${FAILED_THERE}`;

/** Only such a failure repeats after a boot. A lost node has often done nothing wrong, as in a split. */
export const isFailureOnNode = (reason: string | undefined): boolean => reason?.endsWith(FAILED_THERE) === true;

/** Release 0.9.0 has also held nodes for their loss. */
const isCounted = (record: FencingRecord): record is CompletedFencing =>
  record.time !== undefined &&
  record.time > (record.excusedUntil ?? 0) &&
  (isFailureOnNode(record.reason) || record.outcome === 'held');

/** The counted fencings, oldest first. */
export const countedFencings = (records: readonly FencingRecord[]): CompletedFencing[] =>
  records.filter(isCounted).sort((a, b) => a.time - b.time);

/**
 * @param records of one node
 * @returns the record that holds the node, if its last fencing has reached the limit within the period, and it has
 *   not rejoined since
 */
export function dueHold(
  records: readonly FencingRecord[],
  limit: LoopLimit,
  now: number,
): CompletedFencing | undefined {
  const counted = countedFencings(records);
  const last = counted.at(-1);
  if (!last || last.outcome === 'rejoined' || limit.count === 0) return undefined;
  if (now - last.time > limit.periodSeconds) return undefined;
  const count = counted.filter(({ time }) => last.time - time <= limit.periodSeconds).length;
  return count >= limit.count ? { ...last, outcome: 'held', count } : undefined;
}
