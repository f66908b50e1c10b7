import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements } from '../clients/cib/find.js';

export interface NodeEntry {
  readonly type: 'cluster' | 'guest' | 'remote';
  readonly name: string | undefined;
  readonly id: string | undefined;
}

/**
 * Lists configured nodes of the given types: cluster, guest, then remote. An empty list or "all" selects every type.
 */
export async function listNodes(client: CibClient, types: readonly string[]): Promise<NodeEntry[]> {
  const all = types.includes('all') || types.every((type) => type === '');
  const wanted = (type: NodeEntry['type']) => all || types.includes(type);
  const entry = (type: NodeEntry['type'], idAttribute: string) => (element: Element) => {
    const id = element.get(idAttribute);
    return { type, id, name: element.get('uname') ?? id };
  };
  const nodes: NodeEntry[] = [];
  if (wanted('cluster')) {
    const found = await findElements(client, '/cib/configuration/nodes/node', true);
    const members = found.filter((node) => (node.get('type') ?? 'member') === 'member');
    nodes.push(...members.map(entry('cluster', 'id')));
  }
  if (wanted('guest')) {
    const path = "/cib/configuration//primitive//meta_attributes//nvpair[@name='remote-node']";
    const guests = (await findElements(client, path, true)).map(entry('guest', 'value'));
    nodes.push(...guests.filter(({ id }) => id));
  }
  if (wanted('remote')) {
    const path = "/cib/configuration//primitive[@type='remote'][@provider='pacemaker']";
    nodes.push(...(await findElements(client, path, true)).map(entry('remote', 'id')));
  }
  return nodes;
}
