import { hostname } from 'node:os';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { resourceView } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements } from '../clients/cib/find.js';
import type { Context } from '../command/context.js';
import { controllerNodeName } from '../command/daemons.js';
import { requireLocalNode } from './local-node.js';

export interface NodeId {
  readonly id: string;
  /** True for a remote or guest node. */
  readonly remote: boolean;
}

const META = 'OCF_RESKEY_CRM_meta_';

/**
 * Resolve a node argument. In an agent, a missing name, "auto" and "localhost" mean the node of the action, or its host
 * with `container-attribute-target=host`.
 * @returns undefined for the local node
 */
export function resolveNodeArgument(
  name: string | undefined,
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  if (name !== undefined && !/^(auto|localhost)$/i.test(name)) return name;
  const host = env[`${META}physical_host`];
  if (host !== undefined && env[`${META}container_attribute_target`]?.toLowerCase() === 'host') return host;
  return env[`${META}on_node`];
}

/** Like `resolveNodeArgument`, but looks up the local node's name, which may differ from the host name. */
export async function targetNode(name: string | undefined, context: Context): Promise<string> {
  const resolved = resolveNodeArgument(name, context.env);
  if (resolved !== undefined) return resolved;
  requireLocalNode();
  const client = await context.cib().catch(ignoreCibError);
  return (client?.backend === 'live' ? await controllerNodeName(context) : undefined) ?? hostname();
}

/**
 * The id of a cluster, remote or guest node, by case-insensitive name.
 * @throws CibError `ENXIO`
 */
export async function findNode(client: CibClient, name: string): Promise<NodeId> {
  const exact = await findElements(client, `/cib/configuration/nodes/node[@uname=${xpathLiteral(name)}]`, true);
  const found = identify(exact[0]) ?? identify(await search(client, name.toLowerCase()));
  if (!found) throw new CibError('ENXIO');
  return found;
}

async function search(client: CibClient, name: string): Promise<Element | undefined> {
  const named = (attribute: string) => (element: Element) => element.get(attribute)?.toLowerCase() === name;
  return (
    (await findElements(client, '/cib/configuration/nodes/node', true)).find(named('uname')) ??
    (await remoteNode(client, name)) ??
    (await findElements(client, "/cib/status/node_state[@remote_node='true']", true)).find(named('id'))
  );
}

/** The first connection resource or `remote-node` meta-attribute that defines this node. */
async function remoteNode(client: CibClient, name: string): Promise<Element | undefined> {
  const [resources] = await findElements(client, '/cib/configuration/resources');
  for (const resource of resources?.elements('primitive') ?? []) {
    const found = resourceView(resource).nodeName;
    if (found?.toLowerCase() === name) return new Element('node', { type: 'remote', uname: found });
  }
  return undefined;
}

function identify(element: Element | undefined): NodeId | undefined {
  if (!element) return undefined;
  const isEntry = element.name === 'node';
  const remote = !isEntry || element.get('type')?.toLowerCase() === 'remote';
  const id = element.get(isEntry && remote ? 'uname' : 'id');
  return id === undefined ? undefined : { id, remote };
}
