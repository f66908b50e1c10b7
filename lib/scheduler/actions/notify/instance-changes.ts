import { whereActive } from '../../../../cib/cluster/kinds/status.js';
import { note } from '../../../../cib/cluster/log.js';
import { compareNames } from '../../../../cib/cluster/model/names.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { isGuest } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';

/** An instance with its current or next node. */
interface Entry {
  readonly resource: Resource;
  readonly node: Node | undefined;
}

const STATES = ['inactive', 'active', 'unpromoted', 'promoted'] as const;
const CHANGES = ['start', 'stop', 'promote', 'demote'] as const;
type ChangeTask = (typeof CHANGES)[number];

export const isChangeTask = (task: string): task is ChangeTask => (CHANGES as readonly string[]).includes(task);

/** A clone's instances, by current state and by scheduled action. */
export type InstanceChanges = Readonly<Record<(typeof STATES)[number] | ChangeTask, Entry[]>>;

export function instanceChanges(resource: Resource): InstanceChanges {
  const activity: InstanceChanges = {
    inactive: [],
    active: [],
    unpromoted: [],
    promoted: [],
    start: [],
    stop: [],
    promote: [],
    demote: [],
  };
  collect(resource, activity);
  return activity;
}

function collect(resource: Resource, activity: InstanceChanges): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) collect(child, activity);
    return;
  }
  const { activeNodes, actions, cluster, id, role } = resource;
  const entry: Entry = { resource, node: activeNodes[0] };
  if (role === Role.unknown) {
    const text = `Resource ${id} role on ${entry.node?.name ?? 'unspecified node'} (Unknown) is not supported for notifications (bug?)`;
    note(cluster, 'error', 'collect_resource_data', text);
  } else if (role === Role.stopped) activity.inactive.push(entry);
  else activity.active.push(entry);
  if (role === Role.unpromoted) activity.unpromoted.push(entry);
  if (role === Role.promoted) activity.promoted.push(entry);
  for (const { optional, runnable, node, task } of actions) {
    if (optional || !node || !isChangeTask(task)) continue;
    if (runnable || (task === 'stop' && node.unclean)) activity[task].push({ resource, node });
  }
}

/** The `notify_*` meta-attributes that agents receive. */
export function notifyMetaOf(clone: Resource, activity: InstanceChanges): Map<string, string> {
  const notifyMeta = new Map<string, string>();
  for (const change of CHANGES) setEntries(notifyMeta, change, activity[change]);
  setEntries(notifyMeta, 'active', activity.active);
  for (const name of ['unpromoted', 'slave']) setEntries(notifyMeta, name, activity.unpromoted);
  for (const name of ['promoted', 'master']) setEntries(notifyMeta, name, activity.promoted);
  notifyMeta.set('notify_inactive_resource', names(sorted(activity.inactive).map(({ resource }) => resource.id)));

  notifyMeta.set('notify_available_uname', sortedNames(clone.candidates.nodes));
  const { nodes } = clone.cluster;
  if (clone.meta.get('container-attribute-target') === 'host')
    notifyMeta.set('notify_all_hosts', namesOf(nodes.map(hostOf)));
  notifyMeta.set('notify_all_uname', namesOf(nodes));
  return notifyMeta;
}

/** Cached by node list, which most clones share. */
const namesSorted = new WeakMap<readonly Node[], string>();

function sortedNames(nodes: readonly Node[]): string {
  let found = namesSorted.get(nodes);
  if (found === undefined) {
    found = namesOf([...nodes].sort((a, b) => compareNames(a.name, b.name)));
    namesSorted.set(nodes, found);
  }
  return found;
}

/** The current host of a guest node; any other node is its own host. */
function hostOf(node: Node): Node {
  if (!isGuest(node)) return node;
  const { container } = node.remote;
  return whereActive(container).node ?? node;
}

function setEntries(notifyMeta: Map<string, string>, what: string, entries: readonly Entry[]): void {
  const placed = sorted(entries).filter(({ node }) => node);
  notifyMeta.set(`notify_${what}_resource`, names(placed.map(({ resource }) => resource.id)));
  notifyMeta.set(`notify_${what}_uname`, namesOf(placed.map(({ node }) => node as Node)));
}

/** Sorts by resource and node, and keeps one entry for each resource. */
function sorted(entries: readonly Entry[]): readonly Entry[] {
  if (entries.length < 2) return entries;
  const all = [...entries].sort(
    (a, b) => order(a.resource.id, b.resource.id) || order(a.node?.id ?? '', b.node?.id ?? ''),
  );
  return all.filter(({ resource }, i) => resource.id !== all[i - 1]?.resource.id);
}

const order = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

const namesOf = (nodes: readonly Node[]): string => names(nodes.map(({ name }) => name));

/** An empty list is passed to agents as a single space. */
const names = (list: readonly string[]): string => list.join(' ') || ' ';
