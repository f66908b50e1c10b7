import { int32 } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { findResource, register, renameInHistory, withoutInstance } from '../find.js';
import { addInstance } from '../kinds/clone.js';
import type { Build } from '../kinds/kind.js';
import { note } from '../log.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { bundleOf, isAnonymousClone, isGuest, isPrimitive, topResource, within } from '../model/relations.js';
import type { Clone, Resource } from '../model/resource.js';
import { unpackResource } from '../resource.js';
import { Exit, isFailureEntry, isProbeEntry } from './operation.js';
import { noteProbed } from './resource-state.js';

/**
 * Finds the resource for a history id on a node. For an anonymous clone, it takes a free instance or creates one.
 * @returns `probed` for a history that needs no new instance, because it only shows that the clone is stopped there
 */
export function findByHistory(
  cluster: Cluster,
  node: Node,
  id: string,
  operations: readonly Element[],
): Resource | 'probed' | undefined {
  let resource = findResource(cluster, id);
  // An orphaned replica shares its history id with the remaining replicas. If the orphan is unpacked first, Pacemaker
  // assigns their history to it.
  if (resource?.removed && cluster.safeguards) resource = anonymousReplicaOn(node, id) ?? resource;
  let top: Resource | undefined;
  if (resource) {
    if (!isPrimitive(resource)) return undefined;
    top = topResource(resource);
  } else {
    const first = findResource(cluster, `${withoutInstance(id)}:0`);
    if (first && !first.unique) {
      resource = first;
      top = topResource(first);
    }
  }
  if (isAnonymousClone(top)) {
    const bundle = bundleOf(top);
    const instance = bundle
      ? bundle.replicas.find((replica) => replica.node === node)?.child
      : instanceOn(node, top, withoutInstance(id), operations);
    if (instance === 'probed') return instance;
    resource = instance;
  }
  if (resource && id !== resource.id && id !== resource.historyId) renameInHistory(cluster, resource, id);
  return resource;
}

function anonymousReplicaOn(node: Node, id: string): Resource | undefined {
  const child = node.remote && bundleOf(node.remote)?.replicas.find((replica) => replica.node === node)?.child;
  return child?.xml.id === id && !child.unique ? child : undefined;
}

/** The instance of an anonymous clone that is active on a node, or else an inactive one. */
function instanceOn(
  node: Node,
  clone: Clone,
  id: string,
  operations: readonly Element[],
): Resource | 'probed' | undefined {
  const { active, free } = searchInstances(node, clone, id);
  const found = active ?? free;
  if (found && !needsExtraInstance(found, node, clone)) return found;
  // Pacemaker looks only at the last operation, and so overlooks a failure before the probe.
  const first = operations.length > 0 && operations.every(isStoppedProbe) && memberNamed(clone, id);
  if (first) {
    noteProbed(first, node);
    return 'probed';
  }
  const build: Build = (element, parent, number) => unpackResource(clone.cluster, element, parent, number);
  const instance = addInstance(clone, build);
  if (!instance) return undefined;
  register(clone.cluster, instance);
  return memberNamed(instance, id);
}

const isStoppedProbe = (operation: Element): boolean =>
  isProbeEntry(operation) &&
  !isFailureEntry(operation) &&
  int32(operation.get('rc-code'), Exit.error) === Exit.notRunning;

/** A lost node gets an extra instance if the resource needs no fencing, unless clone-max equals the node count. */
function needsExtraInstance(found: Resource, node: Node, clone: Clone): boolean {
  const needsFencing = found.requires === 'fencing' || found.requires === 'unfencing';
  if (needsFencing || (node.online && !node.unclean) || isGuest(node)) return false;
  return clone.cloneMax !== clone.cluster.nodes.length;
}

interface Search {
  active?: Resource | undefined;
  free?: Resource | undefined;
}

function searchInstances(node: Node, clone: Clone, id: string): Search {
  let free: Resource | undefined;
  let takeFree = true;
  for (const instance of clone.children) {
    const place = firstNodeOf(instance);
    if (place) {
      if (place !== node) continue;
      const member = memberNamed(instance, id);
      if (!member) continue;
      if (member.activeNodes.length === 0) return { active: member };
      const text = `Active (now-)anonymous clone ${clone.id} has multiple "removed" instance histories on ${node.name}`;
      note(clone.cluster, 'notice', 'find_anonymous_clone', text);
      takeFree = false;
    } else if (takeFree && !free && !instance.blocked) {
      const member = memberNamed(instance, id);
      if (member && (!member.pendingNode || member.pendingNode === node)) free = member;
    }
  }
  return takeFree ? { free } : {};
}

/** The first node where any member of an instance is active or has a pending operation. */
function firstNodeOf({ children, activeNodes, pendingNode }: Resource): Node | undefined {
  if (children.length === 0) return activeNodes[0] ?? pendingNode;
  for (const child of children) {
    const place = firstNodeOf(child);
    if (place) return place;
  }
  return undefined;
}

/** The resource inside an instance that is configured under that id. */
function memberNamed(instance: Resource, id: string): Resource | undefined {
  for (const each of within(instance)) if (each.id === id || each.xml.id === id) return each;
  return undefined;
}
