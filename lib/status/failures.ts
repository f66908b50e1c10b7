import { historyKey, isMaskedProbe } from '../../cib/cluster/history/operation.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Element } from '../../cib/xml/element.js';
import { parseOperationKey } from './operation-key.js';
import { includes, type View } from './view.js';

/** The failed operations that the view selects, except masked probes. */
export const shownFailures = (
  cluster: Cluster,
  { onlyNodes, onlyResources }: Pick<View, 'onlyNodes' | 'onlyResources'>,
): Element[] =>
  cluster.failedOperations.filter((operation) => {
    const node = operation.get('uname') ?? '';
    if (!onlyNodes.some((name) => name === '*' || name.toLowerCase() === node.toLowerCase())) return false;
    if (isMaskedProbe(operation)) return false;
    const key = parseOperationKey(historyKey(operation));
    return key !== undefined && includes(onlyResources, key.resource);
  });
