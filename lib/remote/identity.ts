/** Which cluster a host belongs to. Many clusters have the default name, and nodes called node1. */
import { parseLeniently, sectionsAt, valueIn } from '../corosync/document.js';
import { configurationFile } from '../corosync/listed.js';
import type { Survey } from './survey.js';

export interface ClusterIdentity {
  readonly name: string | undefined;
  readonly uuid: string | undefined;
  /** Each with its address, sorted. */
  readonly nodes: readonly string[];
}

function configurationOf({ files, env }: Survey): string | undefined {
  try {
    return files.read(configurationFile(env)).toString();
  } catch {
    return undefined;
  }
}

/** If the user cannot read corosync.conf, the host stands for its cluster. */
export function identityOf(survey: Survey): ClusterIdentity {
  const root = parseLeniently(configurationOf(survey));
  const [totem] = sectionsAt(root, ['totem']);
  const nodes = sectionsAt(root, ['nodelist', 'node']).map(
    (node) => `${valueIn(node, 'name')} ${valueIn(node, 'ring0_addr')}`,
  );
  return {
    name: totem && valueIn(totem, 'cluster_name'),
    uuid: totem && valueIn(totem, 'cluster_uuid'),
    nodes: nodes.length > 0 ? nodes.sort() : [`${survey.hostName} ${survey.machineId}`],
  };
}

/** Nodes can be added, removed and replaced. One node that has moved from another cluster does not make it that cluster. */
export function isSameCluster(a: ClusterIdentity, b: ClusterIdentity): boolean {
  const shared = a.nodes.filter((node) => b.nodes.includes(node)).length;
  const sizes = [a.nodes.length, b.nodes.length];
  // pcs can give a running cluster its first UUID.
  const isSameName = a.name === b.name && (a.uuid ?? b.uuid) === (b.uuid ?? a.uuid);
  return isSameName && shared > 0 && (shared === Math.min(...sizes) || 2 * shared > Math.max(...sizes));
}
