/**
 * A node that misses the change of a secret keeps the old one. With that, a start and the following stop can fail, and
 * get the node fenced. So the resource is banned there until `sync` has reached the node.
 */
import { hostname } from 'node:os';
import { CibError } from '../../cib/result/error.js';
import { resourcesIn, sectionIn } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { sanitizeId } from '../../cib/xml/name.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Context } from '../../lib/command/context.js';
import { controllerNodeName } from '../../lib/command/daemons.js';
import { changeCib } from '../../lib/editing/workspace.js';
import { withoutDomain } from '../../lib/os/net/host-name.js';

const PREFIX = 'cibsecret-outdated-';

/** @returns the id of the banned resource, which contains `id`; undefined if no ban is needed */
export async function banOutdated(
  client: CibClient,
  id: string,
  nodes: readonly string[],
): Promise<string | undefined> {
  if (nodes.length === 0) return undefined;
  let banned: string | undefined;
  await changeCib(client, (cib) => {
    const resource = resourcesIn(cib).find((each) => each.id === id);
    const constraints = sectionIn(cib, 'constraints');
    // A fence device's stop needs no secret, and a ban would keep the node from trying to fence.
    if (!resource || !constraints || resource.isFenceDevice) return;
    banned = resource.top.id;
    for (const node of nodes) {
      const banId = sanitizeId(`${PREFIX}${banned}-on-${node}`);
      if (constraints.child('rsc_location', banId)) continue;
      constraints.append(new Element('rsc_location', { id: banId, rsc: banned, node, score: '-INFINITY' }));
    }
  });
  return banned;
}

const bansIn = (cib: Element): Element[] =>
  (sectionIn(cib, 'constraints')?.elements('rsc_location') ?? []).filter(({ id }) => id?.startsWith(PREFIX));

/** @throws CibError if this node has missed a change, which its `sync` would undo on all other nodes */
export async function requireUpToDate(client: CibClient, context: Context): Promise<void> {
  const bans = bansIn((await client.call({ operation: 'query' })).output as Element);
  if (bans.length === 0) return;
  const name = await controllerNodeName(context);
  const names = name === undefined ? [hostname(), withoutDomain(hostname())] : [name];
  const ban = bans.find((each) => names.includes(each.get('node') ?? ''));
  if (!ban) return;
  throw new CibError('error', `Cannot sync: this node has missed a change of a secret of ${ban.get('rsc')}`, {}, [
    `Run \`cibsecret sync\` on another node. To copy this node's secrets anyway, first delete the constraint ${ban.id}`,
  ]);
}

/** @returns the removed constraints */
export async function removeBans(client: CibClient, nodes: readonly string[]): Promise<Element[]> {
  if (nodes.length === 0) return [];
  let bans: Element[] = [];
  await changeCib(client, (cib) => {
    bans = bansIn(cib).filter((each) => nodes.includes(each.get('node') ?? ''));
    for (const ban of bans) ban.remove();
  });
  return bans;
}
