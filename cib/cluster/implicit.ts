import { guestSettings } from '../view/resource.js';
import { Element } from '../xml/element.js';
import type { Cluster } from './model/cluster.js';
import { createNode, findNode } from './nodes.js';

/** Whether a primitive is a Pacemaker Remote connection. */
export const isRemoteConnection = (element: Element): boolean =>
  element.get('type')?.toLowerCase() === 'remote' &&
  element.get('class')?.toLowerCase() === 'ocf' &&
  element.get('provider')?.toLowerCase() === 'pacemaker';

/** A primitive that the cluster generates: part of a bundle, or a guest node's connection. */
export function implicitPrimitive(id: string, provider: string, type: string): Element {
  return new Element('primitive', { id, class: 'ocf', provider, type });
}

export function addPairs(
  parent: Element,
  block: string,
  id: string,
  pairs: readonly (readonly [string, string])[],
): void {
  const children = pairs.map(([name, value]) => new Element('nvpair', { id: `${id}-${name}`, name, value }));
  parent.append(new Element(block, { id }, children));
}

export function addOperation(
  operations: Element,
  prefix: string,
  name: string,
  interval: string,
  timeout?: string,
): void {
  const element = new Element('op', { id: `${prefix}-${name}-${interval}`, interval, name });
  if (timeout !== undefined) element.set('timeout', timeout);
  operations.append(element);
}

export interface Connection {
  readonly name: string;
  readonly container: string;
  readonly address?: string | undefined;
  readonly port?: string | undefined;
  readonly allowMigrate?: string | undefined;
  readonly isManaged?: string | undefined;
  readonly startTimeout?: string | undefined;
}

/** The connection to a guest node, as if it were configured. */
export function connectionResource(connection: Connection): Element {
  const { name, container } = connection;
  const primitive = implicitPrimitive(name, 'pacemaker', 'remote');
  const definedPairs = (pairs: [string, string | undefined][]) =>
    pairs.filter((pair): pair is [string, string] => pair[1] !== undefined);
  const meta = definedPairs([
    ['internal-rsc', 'true'],
    ['container', container],
    ['allow-migrate', connection.allowMigrate],
    ['is-managed', connection.isManaged],
  ]);
  addPairs(primitive, 'meta_attributes', `${name}-meta_attributes`, meta);
  const parameters = definedPairs([
    ['addr', connection.address],
    ['port', connection.port],
  ]);
  if (parameters.length > 0) addPairs(primitive, 'instance_attributes', `${name}-instance_attributes`, parameters);
  const operations = primitive.append(new Element('operations'));
  addOperation(operations, name, 'monitor', '30s', '30s');
  if (connection.startTimeout !== undefined) addOperation(operations, name, 'start', '0', connection.startTimeout);
  return primitive;
}

/**
 * Creates a remote node for each connection resource, and a guest node for each remote-node meta-attribute.
 * @returns the implicit connection resources of the guest nodes
 */
export function unpackRemoteNodes(cluster: Cluster, section: Element | undefined): Element[] {
  const connections: Element[] = [];
  const addGuest = (element: Element): void => {
    const connection = guestConnection(element);
    const name = connection?.id;
    if (!connection || name === undefined) return;
    connections.push(connection);
    if (!findNode(cluster, name)) createNode(cluster, name, name, 'guest');
  };
  for (const element of section?.elements() ?? []) {
    const { id } = element;
    if (isRemoteConnection(element)) {
      if (id !== undefined && !findNode(cluster, id)) createNode(cluster, id, id, 'remote');
    } else if (element.name === 'primitive') addGuest(element);
    else if (element.name === 'group') for (const member of element.elements()) addGuest(member);
  }
  return connections;
}

/** The connection for a primitive that has remote-node. */
function guestConnection(primitive: Element): Element | undefined {
  const meta = guestSettings(primitive);
  const name = meta.get('remote-node');
  if (!name) return undefined;
  return connectionResource({
    name,
    container: primitive.id ?? '',
    address: meta.get('remote-addr'),
    port: meta.get('remote-port'),
    allowMigrate: meta.get('remote-allow-migrate'),
    isManaged: meta.get('is-managed'),
    startTimeout: meta.has('remote-connect-timeout') ? meta.get('remote-connect-timeout') : '60s',
  });
}
