import type { Element } from '../xml/element.js';
import { pairsOf } from './context.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';

/** The node attribute in which the DC records when it unfenced a node. */
export const UNFENCED = '#node-unfenced';

/**
 * Adds the node attributes of a `node` or `transient_attributes` element, and the built-in ones such as `#uname`.
 * @param overwrite replace existing values
 */
export function addNodeAttributes(
  cluster: Cluster,
  node: Node,
  element: Element | undefined,
  overwrite: boolean,
): void {
  const { attributes } = node;
  attributes.set('#uname', node.name);
  attributes.set('#id', node.id);
  if (!cluster.dc && node.id.toLowerCase() === cluster.cib.get('dc-uuid')?.toLowerCase()) {
    cluster.dc = node;
    node.isDc = true;
    attributes.set('#is_dc', 'true');
  } else if (node !== cluster.dc) {
    attributes.set('#is_dc', 'false');
  }
  const clusterName = cluster.options.text.get('cluster-name');
  if (clusterName !== undefined) attributes.set('#cluster-name', clusterName);

  for (const [name, value] of pairsOf(cluster, element, 'instance_attributes')) {
    if (overwrite || !attributes.has(name)) attributes.set(name, value);
  }
  for (const [name, value] of pairsOf(cluster, element, 'utilization')) {
    if (!node.utilization.has(name)) node.utilization.set(name, value);
  }
  if (!attributes.has('#site-name')) {
    const site = attributes.get('site-name') ?? clusterName;
    if (site !== undefined) attributes.set('#site-name', site);
  }
  node.failures = undefined;
}
