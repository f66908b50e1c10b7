import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, isGuest, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { actionTimeoutMs, advisedTimeoutMs } from '../../../cib/cluster/operations/timeout.js';
import { FEATURE_SET } from '../../../cib/document/empty.js';
import { Element } from '../../../cib/xml/element.js';
import { kindOf } from '../kinds/kind.js';

/** Name of a meta-attribute among the attributes of a graph action. */
export const metaName = (name: string): string => `CRM_meta_${name.replaceAll('-', '_')}`;

/**
 * The parameters and meta-attributes that are passed with an action.
 * @param located the action names its node
 */
export function actionAttributes(action: Action, located: boolean): Map<string, string> {
  const { resource, node, meta } = action;
  const found = new Map([['crm_feature_set', FEATURE_SET]]);
  const add = (name: string, value: string): void => {
    if (!found.has(name)) found.set(name, value);
  };
  const addMeta = (name: string, value: string | undefined): void => {
    // Names with these characters are internal.
    if (value !== undefined && !/[#:]/.test(name)) add(metaName(name), value);
  };

  for (const [name, value] of action.extra) add(name, value);
  if (resource && (node || isPrimitive(resource))) {
    for (const [name, value] of connectionParameters(resource, node)) add(name, value);
  }
  if (located && node) {
    addMeta('on_node', node.name);
    addMeta('on_node_uuid', node.id);
  }
  for (const [name, value] of action.notifyMeta) addMeta(name, value);
  // The digest of a recurring operation covers its timeout, so only its node raises that.
  if (action.intervalMs === 0 && advisedTimeoutMs(action)) addMeta('timeout', String(actionTimeoutMs(action)));
  for (const [name, value] of meta) addMeta(name, value);
  for (let ancestor: Resource | undefined = resource; ancestor; ancestor = ancestor.parent) {
    kindOf(ancestor).addMeta(ancestor, (name, value) => found.set(name, value));
  }
  if (resource) addHost(action, resource, addMeta);
  return found;
}

/** Sorts the attributes. Names that may be invalid as XML attributes become `param` children. */
export function attributesElement(attributes: ReadonlyMap<string, string>): Element {
  const element = new Element('attributes');
  const names = [...attributes.keys()].sort();
  for (const name of names) {
    const value = attributes.get(name) as string;
    if (/^[A-Za-z_][\w.-]*$/.test(name)) element.flat.push(name, value);
    else element.append(new Element('param', { name, value }));
  }
  return element;
}

const HOST_PLACEHOLDER = '#uname';

/** A resource's parameters. For a bundle's connection, `addr` becomes the container's host. */
function connectionParameters(resource: Resource, node: Node | undefined): ReadonlyMap<string, string> {
  const values = parameters(resource, node);
  if (values.get('addr') !== HOST_PLACEHOLDER && (node || !resource.isRemoteConnection)) return values;
  const address = containerHost(resource) ?? parameters(resource).get('addr');
  return address === undefined ? values : new Map([...values, ['addr', address]]);
}

/**
 * The assigned, or else current, host of the container behind a bundle's connection.
 * Undefined for other resources, and if an address is configured.
 */
export function containerHost(resource: Resource): string | undefined {
  if (!resource.isRemoteConnection || parameters(resource).get('addr')?.toLowerCase() !== HOST_PLACEHOLDER)
    return undefined;
  const container = bundleOf(resource)?.replicas.find(({ remote }) => remote === resource)?.container;
  if (!container) return undefined;
  return (container.assigned ?? whereActive(container).node)?.name;
}

const STOPPING_TASKS = new Set(['stop', 'stopped', 'demote', 'demoted']);
const STARTING_TASKS = new Set(['start', 'running', 'monitor', 'promote', 'promoted']);

/** For an action on a guest node: the node that hosts the guest at that time. */
function addHost(
  { task, node, meta }: Action,
  resource: Resource,
  addMeta: (name: string, value: string | undefined) => void,
): void {
  if (!node || !isGuest(node)) return;
  const { container } = node.remote;
  const notification = task === 'notify' || task === 'notified';
  const operation = notification ? (meta.get('notify_operation') ?? '') : task;
  let host: Node | undefined;
  if (STOPPING_TASKS.has(operation)) host = whereActive(container).node;
  else if (STARTING_TASKS.has(operation)) host = container.assigned;
  if (!host) return;
  addMeta('container-attribute-target', resource.meta.get('container-attribute-target'));
  addMeta('physical-host', host.name);
}
