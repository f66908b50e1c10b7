/** The resources that have failed for want of a secret. See docs/design/secrets.md. */
import { SECRETS_FAILURE } from '../options/secrets.js';
import { memoized } from '../order/memo.js';
import { findResource, withoutInstance } from './find.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import type { Resource } from './model/resource.js';
import { findNode } from './nodes.js';

export interface SecretFault {
  /** For a clone, any instance. */
  readonly resource: Resource;
  readonly node: Node;
}

/** One for each resource and online node. Reports ask for each service. */
export const secretFaults = memoized((cluster: Cluster): readonly SecretFault[] => {
  const faults = cluster.failedOperations
    .filter((entry) => entry.get('exit-reason') === SECRETS_FAILURE.reason)
    .flatMap((entry): SecretFault[] => {
      const id = entry.get('rsc-id') ?? '';
      const resource = findResource(cluster, id) ?? findResource(cluster, `${id}:0`);
      const node = findNode(cluster, entry.get('uname'));
      return resource && node ? [{ resource, node }] : [];
    });
  return [...new Map(faults.map((fault) => [`${fault.resource.id} ${fault.node.name}`, fault])).values()];
});

export const faultText = ({ resource }: SecretFault): string => `lacks the secret of ${withoutInstance(resource.id)}`;

export const remedyText = ({ resource }: SecretFault): string =>
  `cibsecret set ${withoutInstance(resource.id)} PARAMETER`;
