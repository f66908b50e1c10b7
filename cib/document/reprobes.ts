/**
 * The histories that an operator may have outdated by hand. The status section and a transition graph have the same
 * record. See docs/design/reprobes.md.
 */
import { int } from '../number/int.js';
import { addTo } from '../order/lists.js';
import { Element } from '../xml/element.js';

export const REPROBES = 'reprobes';

/** An unmanaged resource, a node in maintenance mode, or a resource that is active on such a node. */
export interface Unmanaged {
  /** A primitive. An anonymous instance has no number. */
  readonly resource?: string | undefined;
  readonly node?: string | undefined;
}

/** A resource whose failure on a node dates from before it became unmanaged there. */
export interface EarlierFailure {
  readonly resource: string;
  readonly node: string;
  readonly exit: number;
}

/** Where a resource may start, and be promoted, without a stop on the nodes that are in doubt about it. */
export interface Home {
  readonly resource: string;
  readonly nodes: readonly string[];
  readonly promoted: readonly string[];
}

/** The attribute of an `lrm_resource` whose agent an operator has run by hand since its last probe, start or stop. */
export const CHANGED_BY_HAND = 'changed-by-hand';

/** A node whose shutdown has made reprobes due, and the time of that in seconds since 1970-01-01 UTC. */
export interface Leaving {
  readonly node: string;
  readonly since: number;
}

/** A managed resource on a node where a dependant runs that the cluster will not stop. */
export interface InUse {
  readonly resource: string;
  readonly node: string;
  /** That use has ended. This is the call id of the stop that has failed during it. */
  readonly failedCall?: number | undefined;
}

export interface ReprobeRecord {
  /** Incremented when anything becomes managed again. Only a probe of the present round counts. */
  readonly round: number;
  readonly unmanaged: readonly Unmanaged[];
  readonly failed: readonly EarlierFailure[];
  /** The names of the nodes that have yet to probe, by resource. */
  readonly due: ReadonlyMap<string, readonly string[]>;
  readonly homes: readonly Home[];
  readonly leaving: readonly Leaving[];
  /** By resource, those that stop after it. */
  readonly order: ReadonlyMap<string, readonly string[]>;
  readonly inUse: readonly InUse[];
}

export const NO_REPROBES: ReprobeRecord = {
  round: 0,
  unmanaged: [],
  failed: [],
  due: new Map(),
  homes: [],
  leaving: [],
  order: new Map(),
  inUse: [],
};

const namesIn = (element: Element, attribute: string): string[] => element.get(attribute)?.match(/\S+/g) ?? [];

/**
 * Unites all records: after a replacement of the CIB, the DC's copy may stand beside the one that the new CIB has.
 * @param parent a status section or a transition graph
 */
export function reprobesIn(parent: Element | undefined): ReprobeRecord | undefined {
  const records = parent?.elements(REPROBES) ?? [];
  if (records.length === 0) return undefined;
  const entries = (name: string): Element[] => records.flatMap((record) => record.elements(name));
  const listsIn = (name: string, attribute: string): Map<string, string[]> => {
    const lists = new Map<string, string[]>();
    for (const each of entries(name))
      for (const item of namesIn(each, attribute)) addTo(lists, each.get('resource') ?? '', item);
    return lists;
  };
  return {
    round: Math.max(...records.map((record) => int(record.get('round'), 0))),
    unmanaged: entries('unmanaged').map((each) => ({ resource: each.get('resource'), node: each.get('node') })),
    failed: entries('failed').map((each) => ({
      resource: each.get('resource') ?? '',
      node: each.get('node') ?? '',
      exit: int(each.get('exit'), 0),
    })),
    due: listsIn('due', 'nodes'),
    order: listsIn('order', 'stops-before'),
    inUse: entries('in-use').map((each) => ({
      resource: each.get('resource') ?? '',
      node: each.get('node') ?? '',
      failedCall: each.has('failed-call') ? int(each.get('failed-call'), 0) : undefined,
    })),
    leaving: entries('leaving').map((each) => ({ node: each.get('node') ?? '', since: int(each.get('since'), 0) })),
    homes: entries('home').map((each) => ({
      resource: each.get('resource') ?? '',
      nodes: namesIn(each, 'nodes'),
      promoted: namesIn(each, 'promoted'),
    })),
  };
}

export function reprobesXml({ round, unmanaged, failed, due, homes, leaving, order, inUse }: ReprobeRecord): Element {
  const record = new Element(REPROBES, { round: String(round) });
  for (const { resource, node } of unmanaged)
    record.append(new Element('unmanaged', { ...(resource && { resource }), ...(node && { node }) }));
  for (const { resource, node, exit } of failed)
    record.append(new Element('failed', { resource, node, exit: String(exit) }));
  for (const [resource, nodes] of due) record.append(new Element('due', { resource, nodes: nodes.join(' ') }));
  for (const { resource, nodes, promoted } of homes)
    record.append(new Element('home', { resource, nodes: nodes.join(' '), promoted: promoted.join(' ') }));
  for (const { node, since } of leaving) record.append(new Element('leaving', { node, since: String(since) }));
  for (const [resource, later] of order)
    record.append(new Element('order', { resource, 'stops-before': later.join(' ') }));
  for (const { resource, node, failedCall } of inUse)
    record.append(
      new Element('in-use', { resource, node, ...(failedCall !== undefined && { 'failed-call': String(failedCall) }) }),
    );
  return record;
}

export const isEmptyRecord = ({ unmanaged, due, homes, order, inUse }: ReprobeRecord): boolean =>
  unmanaged.length + due.size + homes.length + order.size + inUse.length === 0;

/** What the scheduler says about a probe that the record demands. */
export interface Reprobe {
  readonly round: number;
  /** As in the record. */
  readonly resource: string;
  readonly node: string;
  /** The exit status that fits the node's history. Absent if it has none, which makes this an ordinary probe. */
  readonly recorded?: number | undefined;
  /** The result replaces the history even if it fits, as after a failure that no recovery has followed. */
  readonly mustReplace?: boolean | undefined;
  /** An earlier failure blocks the resource there, so the history stays whatever the result is. */
  readonly isBlocked?: boolean | undefined;
  /** The exit status of a failure that `on-fail` ignores. The history stays after this result, or any error. */
  readonly ignored?: number | undefined;
  /** The resource is active there with another agent or other parameters than the configuration has. */
  readonly isRedefined?: boolean | undefined;
}

/** The meta-attribute of such a probe, with the `Reprobe` as JSON. */
export const REPROBE = 'reprobe';

export const readReprobe = (text: string | undefined): Reprobe | undefined =>
  text === undefined ? undefined : JSON.parse(text);

/** The record after these probes have ended. */
export function withoutReprobes(record: ReprobeRecord, ended: readonly Reprobe[]): ReprobeRecord {
  const due = new Map(record.due);
  for (const { round, resource, node } of ended) {
    if (round !== record.round) continue;
    const nodes = due.get(resource)?.filter((each) => each !== node) ?? [];
    if (nodes.length > 0) due.set(resource, nodes);
    else due.delete(resource);
  }
  return { ...record, due };
}

/** Replaces the record in a copy of the status section. */
export function setReprobes(status: Element | undefined, record: ReprobeRecord): void {
  for (const each of status?.elements(REPROBES) ?? []) each.remove();
  if (!isEmptyRecord(record)) status?.append(reprobesXml(record));
}
