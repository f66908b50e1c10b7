import { int } from '../../number/int.js';
import { sortAsList } from '../../order/sort.js';
import type { Element } from '../../xml/element.js';
import { type ClusterLog, configError } from '../log.js';
import type { Cluster } from '../model/cluster.js';

/** An entry's call id; -1 while the operation is pending. */
export const callOf = (entry: Element | undefined): number => int(entry?.get('call-id'), -1);

/**
 * Compares two history entries: positive if `a` is newer, negative if `b` is, 0 if unknown. It uses call ids on one
 * node, timestamps across nodes, and transition numbers if an entry is pending.
 */
export function compareAge(a: Element, b: Element, logger: ClusterLog): number {
  const sameNode = isSameNode(a, b);
  if (sameNode && a.id === b.id) {
    configError(logger, 'pe__is_newer_op', `Duplicate lrm_rsc_op entries named ${a.id}`, { code: 'status-invalid' });
    return 0;
  }
  const callA = callOf(a);
  const callB = callOf(b);
  if (callA === -1 && callB === -1) return 0;
  if (sameNode && callA >= 0 && callA < callB) return -1;
  if (sameNode && callB >= 0 && callA > callB) return 1;
  if (callA >= 0 && callB >= 0) return compareTime(a, b);
  return compareTransition(a, b, callA, callB);
}

/** Attribute of the DC's `node_state`: the id of its term, which is the last field of its transition keys. */
export const TERM_ATTRIBUTE = 'dc-term';
/** Marks the `lrm_resource` of a migration's target, until an operation there shows the resource's state. */
export const MIGRATION_SOURCE = 'migration-source';

/**
 * Whether an entry is newer than a `migrate_to` or `migrate_from` entry, possibly from another node. Node clocks may
 * differ, so with safeguards enabled, transition numbers take precedence over timestamps.
 */
export function followsMigration(entry: Element, migrationStep: Element, cluster: Cluster): boolean {
  const ours = transitionOf(entry);
  const theirs = transitionOf(migrationStep);
  if (
    !cluster.safeguards ||
    isSameNode(entry, migrationStep) ||
    !ours ||
    !theirs ||
    ours.number < 0 ||
    theirs.number < 0
  )
    return compareAge(entry, migrationStep, cluster) > 0;
  if (entry.parent?.get(MIGRATION_SOURCE)) return false;
  // No action of a resource overlaps its migration, so the DC has sent them in the order of their transitions. Only
  // `MIGRATION_SOURCE` can order entries from two former terms.
  return ours.graph === theirs.graph ? ours.number > theirs.number : theirs.graph !== currentTerm(cluster.cib);
}

export function currentTerm(cib: Element): string | undefined {
  for (const state of cib.child('status')?.children ?? [])
    if (state.kind === 'element' && state.has(TERM_ATTRIBUTE)) return state.get(TERM_ATTRIBUTE);
  return undefined;
}

function isSameNode(a: Element, b: Element): boolean {
  const nodeA = a.get('on_node');
  const nodeB = b.get('on_node');
  return nodeA === nodeB || nodeA?.toLowerCase() === nodeB?.toLowerCase();
}

function compareTime(a: Element, b: Element): number {
  const timeA = int(a.get('last-rc-change'), -1);
  const timeB = int(b.get('last-rc-change'), -1);
  if (timeA >= 0 && timeA < timeB) return -1;
  return timeB >= 0 && timeA > timeB ? 1 : 0;
}

function compareTransition(a: Element, b: Element, callA: number, callB: number): number {
  const first = transitionOf(a);
  const second = transitionOf(b);
  if (!first || !second) return 0;
  if (first.graph.toLowerCase() !== second.graph.toLowerCase() || first.number === second.number) {
    if (callB === -1) return -1;
    return callA === -1 ? 1 : 0;
  }
  if ((first.number >= 0 && first.number < second.number) || second.number === -1) return -1;
  if ((second.number >= 0 && first.number > second.number) || first.number === -1) return 1;
  return 0;
}

/** The DC's UUID and the transition number of an entry. */
function transitionOf(entry: Element): { graph: string; number: number } | undefined {
  const magic = /^\s*-?\d+:-?\d+;(-?\d+):(-?\d+):(-?\d+):(\S{1,36})/.exec(entry.get('transition-magic') ?? '');
  return magic ? { number: Number(magic[2]), graph: magic[4] as string } : undefined;
}

/** Entries from the oldest to the newest. */
export function byAge(entries: Iterable<Element>, logger: ClusterLog): Element[] {
  const list = [...entries];
  if (list.length < 2) return list;
  // On a tie, the entry that is later in the document comes first.
  return sortAsList(list.reverse(), (a, b) => compareAge(a, b, logger));
}

/** Indexes of the last start (or operation that implies one) and the last stop in sorted entries; -1 if none. */
export function activeSpan(entries: readonly Element[]): { readonly start: number; readonly stop: number } {
  let start = -1;
  let stop = -1;
  let monitor = -1;
  let promotion = -1;
  entries.forEach((entry, at) => {
    const task = entry.get('operation')?.toLowerCase();
    if (task === 'stop' && entry.get('op-status') === '0') stop = at;
    else if (task === 'start' || task === 'migrate_from') start = at;
    else if (task === 'monitor' && monitor <= stop) {
      const exit = entry.get('rc-code');
      if (exit === '0' || exit === '8') monitor = at;
    } else if (task === 'promote' || task === 'demote') promotion = at;
  });
  if (start === -1) start = promotion !== -1 ? promotion : monitor;
  return { start, stop };
}
