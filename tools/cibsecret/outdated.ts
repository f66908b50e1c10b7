/**
 * A node that misses the change of a secret keeps the old one. With that, a start and the following stop can fail, and
 * get the node fenced. So it is recorded as outdated until `sync` has reached it. See docs/design/secrets.md.
 */
import { hostname } from 'node:os';
import {
  OUTDATED_SECRET,
  type OutdatedSecret,
  outdatedSecretsIn,
  SECRET_BAN_PREFIX,
} from '../../cib/document/outdated-secrets.js';
import { CibError } from '../../cib/result/error.js';
import { resourcesIn, sectionIn } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { sanitizeId } from '../../cib/xml/name.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Context } from '../../lib/command/context.js';
import { controllerNodeName } from '../../lib/command/daemons.js';
import { changeCib } from '../../lib/editing/workspace.js';
import { withoutDomain } from '../../lib/os/net/host-name.js';

export interface Marked {
  /** The id of the banned resource, which contains the one with the secret. */
  readonly banned: string;
  /** The ids of the records and bans that are new. */
  readonly added: readonly string[];
}

/** @returns undefined if no node needs to be excluded */
export async function markOutdated(
  client: CibClient,
  id: string,
  nodes: readonly string[],
): Promise<Marked | undefined> {
  if (nodes.length === 0) return undefined;
  let marked: Marked | undefined;
  await changeCib(client, (cib) => {
    const resource = resourcesIn(cib).find((each) => each.id === id);
    // A fence device's stop needs no secret, and a ban would keep the node from trying to fence.
    if (!resource || resource.isFenceDevice) return;
    const banned = resource.top.id;
    const added: string[] = [];
    const add = (section: Element | undefined, element: Element): void => {
      if (!section || section.child(element.name, element.id)) return;
      added.push(section.append(element).id as string);
    };
    for (const node of nodes) {
      // No resource id contains a colon.
      add(cib.child('status'), new Element(OUTDATED_SECRET, { id: `${id}:${node}`, resource: id, node }));
      const ban = { id: sanitizeId(`${SECRET_BAN_PREFIX}${banned}-on-${node}`), rsc: banned, node, score: '-INFINITY' };
      add(sectionIn(cib, 'constraints'), new Element('rsc_location', ban));
    }
    marked = { banned, added };
  });
  return marked;
}

/** @returns the removed records and bans */
export async function unmarkOutdated(
  client: CibClient,
  matches: (outdated: OutdatedSecret) => boolean,
): Promise<OutdatedSecret[]> {
  let removed: OutdatedSecret[] = [];
  await changeCib(client, (cib) => {
    removed = outdatedSecretsIn(cib).filter(matches);
    for (const { xml } of removed) xml.remove();
  });
  return removed;
}

/** @throws CibError if this node has missed a change, which its `sync` would undo on all other nodes */
export async function requireUpToDate(client: CibClient, context: Context): Promise<void> {
  const all = outdatedSecretsIn(await queryCib(client));
  if (all.length === 0) return;
  const name = await controllerNodeName(context);
  const names = name === undefined ? [hostname(), withoutDomain(hostname())] : [name];
  const own = all.filter(({ node }) => names.includes(node));
  if (!own[0]) return;
  throw new CibError('error', `Cannot sync: this node has missed a change of a secret of ${own[0].resource}`, {}, [
    "Run `cibsecret sync` on another node. To copy this node's secrets anyway, first run:",
    ...own.map(({ xml }) => `  cibadmin --delete --xml-text '<${xml.name} id="${xml.id}"/>'`),
  ]);
}
