/** The nodes on which a resource's secret is missing or outdated. See docs/design/secrets.md. */
import { outdatedSecretsIn } from '../document/outdated-secrets.js';
import { SECRETS_FAILURE } from '../options/secrets.js';
import { memoized } from '../order/memo.js';
import { findResource, withoutInstance } from './find.js';
import { isWithoutSecret } from './history/missing-secret.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import { topResource } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { findNode } from './nodes.js';

export interface SecretFault {
  readonly kind: 'missing' | 'outdated';
  /** For a clone, any instance. */
  readonly resource: Resource;
  readonly node: Node;
}

function faultsNamed(cluster: Cluster, kind: SecretFault['kind'], id: string, name: string | undefined): SecretFault[] {
  const resource = findResource(cluster, id) ?? findResource(cluster, `${id}:0`);
  const node = findNode(cluster, name);
  return resource && node ? [{ kind, resource, node }] : [];
}

/** One for each service and node. */
export function outdatedSecrets(cluster: Cluster): SecretFault[] {
  const faults = outdatedSecretsIn(cluster.cib).flatMap(({ resource, node }) =>
    faultsNamed(cluster, 'outdated', resource, node),
  );
  return faults.filter((fault) => faults.find((other) => concerns(other, fault.resource, fault.node)) === fault);
}

/** The other resources of a service may share the secret. */
const concerns = (fault: SecretFault, resource: Resource, node: Node): boolean =>
  fault.node === node && topResource(fault.resource) === topResource(resource);

/** The resources that have failed on an online node for want of their secret. */
export function secretFailures(cluster: Cluster): SecretFault[] {
  const faults = cluster.failedOperations
    .filter((entry) => isWithoutSecret(entry) || entry.get('exit-reason') === SECRETS_FAILURE.reason)
    .flatMap((entry) => faultsNamed(cluster, 'missing', entry.get('rsc-id') ?? '', entry.get('uname')));
  return [...new Map(faults.map((fault) => [`${fault.resource.id} ${fault.node.name}`, fault])).values()];
}

/** Reports ask for each service. A node with an outdated secret is not also listed for its failures. */
export const secretFaults = memoized((cluster: Cluster): readonly SecretFault[] => {
  const outdated = outdatedSecrets(cluster);
  const isOutdated = ({ resource, node }: SecretFault): boolean =>
    outdated.some((fault) => concerns(fault, resource, node));
  return [...outdated, ...secretFailures(cluster).filter((fault) => !isOutdated(fault))];
});

/** What the node has or lacks. */
export const faultText = ({ kind, resource }: SecretFault): string =>
  `${kind === 'missing' ? 'lacks' : 'has missed a change of'} the secret of ${withoutInstance(resource.id)}`;
