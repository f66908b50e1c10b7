import type { GraphAction } from './graph.js';

/** The lists of the instances that are active, or that the notification reports as becoming so. */
const ACTIVE_LISTS = ['active', 'promoted', 'unpromoted', 'master', 'slave', 'start', 'promote'];

const variable = (list: string, of: 'resource' | 'uname'): string => `CRM_meta_notify_${list}_${of}`;
const split = (text = ''): string[] => text.split(' ').filter(Boolean);
/** An empty list is a single space. */
const join = (names: readonly string[]): string => names.join(' ') || ' ';

/** An entry of a notification's list. */
export interface Instance {
  readonly id: string;
  /** The node's name. */
  readonly node: string;
}

export function instancesIn({ parameters }: GraphAction, list: string): Instance[] {
  const nodes = split(parameters[variable(list, 'uname')]);
  return split(parameters[variable(list, 'resource')]).map((id, at) => ({ id, node: nodes[at] ?? '' }));
}

/** A notification with only some entries of one list. */
export function limitedTo(action: GraphAction, list: string, isKept: (instance: Instance) => boolean): GraphAction {
  const kept = instancesIn(action, list).filter(isKept);
  const parameters = { ...action.parameters };
  parameters[variable(list, 'resource')] = join(kept.map(({ id }) => id));
  parameters[variable(list, 'uname')] = join(kept.map(({ node }) => node));
  return { ...action, parameters };
}

/**
 * A notification without the instances on nodes that have gone down since it was planned. A node in its own list of
 * stops stays, as in Pacemaker: agents subtract that list.
 */
export function withoutDownNodes(action: GraphAction, down: ReadonlySet<string>): GraphAction {
  if (action.task !== 'notify' || down.size === 0) return action;
  const parameters = { ...action.parameters };
  const stopped = split(parameters[variable('stop', 'uname')]);
  const isGone = (node = ''): boolean => down.has(node) && !stopped.includes(node);
  const inactive = new Set(split(parameters[variable('inactive', 'resource')]));
  for (const list of ACTIVE_LISTS) {
    const nodes = split(parameters[variable(list, 'uname')]);
    const instances = split(parameters[variable(list, 'resource')]);
    if (!nodes.some(isGone)) continue;
    parameters[variable(list, 'uname')] = join(nodes.filter((node) => !isGone(node)));
    parameters[variable(list, 'resource')] = join(instances.filter((_, at) => !isGone(nodes[at])));
    if (list !== 'active') continue;
    for (const instance of instances.filter((_, at) => isGone(nodes[at]))) inactive.add(instance);
    parameters[variable('inactive', 'resource')] = join([...inactive].sort());
  }
  return { ...action, parameters };
}
