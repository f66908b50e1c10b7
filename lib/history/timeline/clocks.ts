import type { EventRecord } from '../../os/logging/events.js';

/** An event, the node that logged it, and its time by that node's clock in milliseconds since 1970. */
export interface LoggedEvent {
  readonly node: string;
  readonly at: number;
  readonly event: EventRecord;
}

/** The bounds of one node's clock offset from another's. */
interface Bounds {
  least: number;
  most: number;
}

/**
 * Estimates how far each node's clock is ahead, in milliseconds. An action must begin after its transition begins, and
 * end before it completes. Clocks that satisfy this are assumed to be correct.
 */
export function clockErrors(events: readonly LoggedEvent[]): ReadonlyMap<string, number> {
  const nodes = new Map<string, Map<string, Bounds>>();
  const keyOf = ({ transition, coordinator }: { transition?: number | undefined; coordinator?: string | undefined }) =>
    `${coordinator}:${transition}`;
  const transitions = new Map<string, { node: string; begin: number; end?: number }>();
  for (const { node, at, event } of events) {
    if (event.kind === 'transition') transitions.set(keyOf(event), { node, begin: at });
    const open = event.kind === 'transition-end' && event.outcome === 'complete' && transitions.get(keyOf(event));
    if (open) open.end = at;
  }
  for (const { node, at, event } of events) {
    const transition = event.kind === 'action' && event.interval === 0 ? transitions.get(keyOf(event)) : undefined;
    if (event.kind !== 'action' || !transition || transition.node === node) continue;
    const { begin, end = Number.POSITIVE_INFINITY } = transition;
    const least = at - end;
    const most = at - event.took - begin;
    narrowBounds(nodes, transition.node, node, least, most);
    narrowBounds(nodes, node, transition.node, -most, -least);
  }
  return propagateOffsets(nodes);
}

function narrowBounds(
  nodes: Map<string, Map<string, Bounds>>,
  from: string,
  to: string,
  least: number,
  most: number,
): void {
  const others = nodes.get(from) ?? new Map<string, Bounds>();
  nodes.set(from, others);
  const known = others.get(to);
  others.set(to, known ? { least: Math.max(known.least, least), most: Math.min(known.most, most) } : { least, most });
}

/** Propagates pairwise offsets through each connected group of nodes, relative to its median clock. */
function propagateOffsets(nodes: ReadonlyMap<string, ReadonlyMap<string, Bounds>>): Map<string, number> {
  const errors = new Map<string, number>();
  const roots = [...nodes].sort(([a, one], [b, other]) => other.size - one.size || (a < b ? -1 : 1));
  for (const [root] of roots) {
    if (errors.has(root)) continue;
    errors.set(root, 0);
    const found = [root];
    for (const node of found) {
      for (const [other, { least, most }] of nodes.get(node) ?? []) {
        if (errors.has(other)) continue;
        errors.set(other, (errors.get(node) ?? 0) + leastCorrection(least, most));
        found.push(other);
      }
    }
    const median = found.map((node) => errors.get(node) ?? 0).sort((a, b) => a - b)[found.length >> 1] ?? 0;
    for (const node of found) errors.set(node, (errors.get(node) ?? 0) - median);
  }
  return errors;
}

/** A stepped clock gives contradictory bounds, so their midpoint is used. */
const leastCorrection = (least: number, most: number): number =>
  least > most ? (least + most) / 2 : Math.min(Math.max(0, least), most);
