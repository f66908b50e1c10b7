/** The nodes on which a resource's secret is missing or outdated. See docs/design/secrets.md. */
import { outdatedSecretsIn } from '../document/outdated-secrets.js';
import { SECRETS_FAILURE } from '../options/secrets.js';
import { memoized } from '../order/memo.js';
import { findResource, withoutInstance } from './find.js';
import { isWithoutSecret } from './history/missing-secret.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import type { Resource } from './model/resource.js';
import { findNode } from './nodes.js';

export interface SecretFault {
  /** For a clone, any instance. */
  readonly resource: Resource;
  readonly node: Node;
}

function faultsNamed(cluster: Cluster, id: string, name: string | undefined): SecretFault[] {
  const resource = findResource(cluster, id) ?? findResource(cluster, `${id}:0`);
  const node = findNode(cluster, name);
  return resource && node ? [{ resource, node }] : [];
}

/** 0.8.0's records and bans, until the import deletes them. */
export const outdatedSecrets = (cluster: Cluster): SecretFault[] =>
  outdatedSecretsIn(cluster.cib).flatMap(({ resource, node }) => faultsNamed(cluster, resource, node));

/** One for each resource and online node. Reports ask for each service. */
export const secretFaults = memoized((cluster: Cluster): readonly SecretFault[] => {
  const faults = cluster.failedOperations
    .filter((entry) => isWithoutSecret(entry) || entry.get('exit-reason') === SECRETS_FAILURE.reason)
    .flatMap((entry) => faultsNamed(cluster, entry.get('rsc-id') ?? '', entry.get('uname')));
  return [...new Map(faults.map((fault) => [`${fault.resource.id} ${fault.node.name}`, fault])).values()];
});

export const faultText = ({ resource }: SecretFault): string => `lacks the secret of ${withoutInstance(resource.id)}`;

export const remedyText = ({ resource }: SecretFault): string =>
  `cibsecret set ${withoutInstance(resource.id)} PARAMETER`;
