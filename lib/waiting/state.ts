import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { withinAll } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { queryCib, requireVisibleRoot } from '../clients/cib/find.js';
import { instancesNamed } from '../services/presence.js';

/** The CIB, and the cluster that it describes. */
export const currentState = async (client: CibClient, now: Date): Promise<{ cib: Element; cluster: Cluster }> =>
  stateIn(await queryCib(client), client, now);

/** @param cib was read from the client */
export async function stateIn(
  cib: Element,
  client: CibClient,
  now: Date,
): Promise<{ cib: Element; cluster: PresentCluster }> {
  if (client.backend === 'live') requireVisibleRoot(cib);
  const { root } = await upgradeConfigured(cib);
  return { cib, cluster: unpack(root, { now: now.getTime(), noCounts: true }) };
}

/** The resources with these configured ids, and everything in them. */
export const partsOf = (cluster: Cluster, ids: readonly string[]): Resource[] => [
  ...new Set(withinAll(ids.flatMap((id) => instancesNamed(cluster, id)))),
];

/** The id of a resource, or of an active part of it, that the cluster would not stop or start. */
export const unmanagedPart = (cluster: Cluster, id: string): string | undefined =>
  partsOf(cluster, [id]).find(({ managed, xml, activeNodes }) => !managed && (xml.id === id || activeNodes.length > 0))
    ?.xml.id;
