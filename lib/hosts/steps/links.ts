/** The checks for adding and removing a link of a running cluster. */

import { type Section, valueIn } from '../../corosync/document.js';
import { addressKey, nodeSections } from '../corosync/edit.js';
import type { HostEngine } from '../hosts.js';
import { isInAnyFile } from './configuration.js';

export const hasLink = (root: Section, link: number | string): boolean =>
  nodeSections(root).some((node) => valueIn(node, addressKey(link)) !== undefined);

/**
 * Whether a link was added to or removed from `root`, but not yet every node's file and the running Corosync.
 * @param cmap the output of `corosync-cmapctl nodelist.`
 */
export async function isLinkHalfApplied(
  engine: HostEngine,
  nodes: readonly string[],
  root: Section,
  link: number | string,
  cmap: string,
): Promise<boolean> {
  const isWanted = hasLink(root, link);
  if (cmap.includes('_addr ') && cmap.includes(`.${addressKey(link)} `) !== isWanted) return true;
  return isInAnyFile(engine, nodes, (other) => hasLink(other, link) !== isWanted);
}

/**
 * The ids of the peers that a node reaches over these links only.
 * @param status the output of `corosync-cfgtool -s`
 */
export function peersDependingOn(links: readonly number[], status: string): string[] {
  const sections = status.split(/^LINK ID /m).slice(1);
  const connected = (isListed: boolean): string[] =>
    sections
      .filter((text) => links.includes(Number.parseInt(text, 10)) === isListed)
      .flatMap((text) => [...text.matchAll(/nodeid:? +(\d+):\s+connected/g)].map(([, id]) => id as string));
  const others = connected(false);
  return connected(true).filter((id) => !others.includes(id));
}
