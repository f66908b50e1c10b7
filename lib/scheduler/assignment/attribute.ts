import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, isGuest, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

/**
 * Looks up a node attribute. With `container-attribute-target=host`, a guest node uses the attribute of
 * its container's current or assigned host.
 */
export function nodeAttribute(
  node: Node,
  name: string,
  target: string | undefined,
  when: 'current' | 'assigned',
): string | undefined {
  return attributeHolder(node, target, when)?.attributes.get(name);
}

function attributeHolder(node: Node, target: string | undefined, when: 'current' | 'assigned'): Node | undefined {
  if (!isGuest(node) || target?.toLowerCase() !== 'host') return node;
  const container = node.remote.container;
  return when === 'assigned' ? container.assigned : container.activeNodes[0];
}

/** Equivalence classes of nodes by the case-insensitive value of one attribute. */
export interface AttributeClasses {
  /** By node index. */
  readonly of: Int32Array;
  readonly count: number;
  /** Whether each node has a class of its own for every resource, as with `#uname` in a cluster without guests. */
  readonly single: boolean;
}

/** The class of nodes that lack the attribute. */
const UNSET = 0;

const classesOf = new WeakMap<Cluster, Map<string, AttributeClasses>>();

/** Classes of all nodes by an attribute. Attributes do not change while resources are placed. */
export function attributeClasses(cluster: Cluster, name: string): AttributeClasses {
  const known = classesOf.get(cluster) ?? new Map<string, AttributeClasses>();
  classesOf.set(cluster, known);
  const found = known.get(name);
  if (found) return found;
  const numbers = new Map<string, number>();
  const of = new Int32Array(cluster.nodes.length);
  for (const node of cluster.nodes) {
    const value = node.attributes.get(name)?.toLowerCase();
    if (value === undefined) continue;
    const number = numbers.get(value) ?? numbers.size + 1;
    numbers.set(value, number);
    of[node.index] = number;
  }
  const single = numbers.size === of.length && cluster.nodes.every(({ kind }) => kind !== 'guest');
  const classes = { of, count: numbers.size + 1, single };
  known.set(name, classes);
  return classes;
}

/** Class of a node by an attribute, for the colocations of a resource. */
export function attributeClass(node: Node | undefined, classes: AttributeClasses, resource: Resource): number {
  if (!node) return UNSET;
  if (node.kind !== 'guest') return classes.of[node.index] ?? UNSET;
  const holder = attributeHolder(node, colocationTarget(node, resource), 'assigned');
  return holder ? (classes.of[holder.index] ?? UNSET) : UNSET;
}

/** A bundled resource is colocated by the attributes of its hosts. */
function colocationTarget(node: Node, resource: Resource): string | undefined {
  const isOnReplica = node.remote?.parent && bundleOf(node.remote);
  if (isOnReplica && topResource(resource) === bundleOf(resource)?.child) return 'host';
  return resource.meta.get('container-attribute-target');
}
