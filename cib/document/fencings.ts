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

const isCounted = (record: FencingRecord): record is CompletedFencing =>
  record.time !== undefined && record.time > (record.excusedUntil ?? 0);

/** The counted fencings, oldest first. */
export const countedFencings = (records: readonly FencingRecord[]): CompletedFencing[] =>
  records.filter(isCounted).sort((a, b) => a.time - b.time);

/**
 * @param records of one node
 * @returns the record that holds the node, if its last fencing has reached the limit and it has not rejoined since.
 *   A node that has not been held within the period is free.
 */
export function dueHold(
  records: readonly FencingRecord[],
  limit: LoopLimit,
  now: number,
): CompletedFencing | undefined {
  const counted = countedFencings(records);
  const last = counted.at(-1);
  if (!last || last.outcome === 'rejoined' || limit.count === 0) return undefined;
  if (last.outcome !== 'held' && now - last.time > limit.periodSeconds) return undefined;
  const count = counted.filter(({ time }) => last.time - time <= limit.periodSeconds).length;
  return count >= limit.count ? { ...last, outcome: 'held', count } : undefined;
}
