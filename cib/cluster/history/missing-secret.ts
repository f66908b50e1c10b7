/**
 * A node that lacks a resource's secret cannot probe it, and may be unable to stop it. That says nothing against the
 * node, or against an instance on another node. Nodes differ only until their files are imported. See docs/design/secrets.md.
 */
import { INFINITY_SCORE } from '../../number/score.js';
import type { Element } from '../../xml/element.js';
import { findResource, withoutInstance } from '../find.js';
import { prefer } from '../model/candidates.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { bundleOf, cloneOf, isAnonymousClone, printableId, within } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { isPendingEntry } from '../placement/instances.js';
import { recordFailure } from './failure.js';
import type { HistoryProgress } from './node.js';
import { Execution, type HistoryOperation, isProbeEntry } from './operation.js';

export const isWithoutSecret = (entry: Element): boolean => entry.get('op-status') === String(Execution.noSecrets);

/** Whether an `lrm_resource` has a failure for want of a secret. */
const showsMissingSecret = (history: Element | undefined): boolean =>
  history?.elements('lrm_rsc_op').some(isWithoutSecret) === true;

/** Those of a node's histories that show a missing secret, and the others of their clones, which share an instance. */
export function historiesWithoutSecret(cluster: Cluster, histories: readonly Element[]): Element[] {
  const affected = cluster.safeguards ? histories.filter(showsMissingSecret) : [];
  if (affected.length === 0) return affected;
  const unitOf = (history: Element): Resource | Element => {
    const instance = findResource(cluster, `${withoutInstance(history.id ?? '')}:0`);
    return (instance && cloneOf(instance)) ?? history;
  };
  const units = new Set(affected.map(unitOf));
  return histories.filter((history) => units.has(unitOf(history)));
}

export const lacksSecretOn = (resource: Resource, node: Node): boolean =>
  resource.cluster.safeguards &&
  showsMissingSecret(resource.cluster.history.get(node.name)?.get(printableId(resource)));

/** Whether a probe or stop has failed for want of a secret. */
export const lacksSecret = ({ resource, xml, probe, task }: HistoryOperation): boolean =>
  resource.cluster.safeguards && (probe || task === 'stop') && isWithoutSecret(xml);

/**
 * While the other nodes run all that may not run twice, such a failure only bans the resource from its node. Counted as
 * an instance, it would stop a working one and its dependants. The other nodes' histories must have been unpacked.
 * @returns whether the failure has been applied
 */
export function confineToNode(operation: HistoryOperation, progress: HistoryProgress): boolean {
  const { resource, node, id, probe } = operation;
  const clone = cloneOf(resource);
  if (resource.role > Role.stopped || bundleOf(resource)) return false;
  // An instance whose stop has failed may have been running beside the others.
  if (isAnonymousClone(clone) && !probe) return false;
  if (!runsElsewhere(resource)) return false;
  resource.role = Role.stopped;
  recordFailure(operation);
  const scope = isAnonymousClone(clone) ? clone : resource;
  prefer(scope, node, -INFINITY_SCORE, { source: 'failure', id, failure: operation });
  progress.isConfined = true;
  return true;
}

/** Requests the stop that follows a confined probe, until one has ended. */
export function requirePrecaution(resource: Resource, node: Node, sorted: readonly Element[]): void {
  const last = sorted.findLast((entry) => !isPendingEntry(entry));
  if (!last || !isProbeEntry(last) || !isWithoutSecret(last)) return;
  if (node.online && !node.maintenance) resource.cluster.precautions.push({ resource, node });
}

function runsElsewhere(resource: Resource): boolean {
  const clone = cloneOf(resource);
  if (!isAnonymousClone(clone)) return runsWell(resource);
  const copies = instancesLike(resource).filter(runsWell);
  if (clone.promotable && copies.filter(({ role }) => role === Role.promoted).length < clone.promotedMax) return false;
  return clone.cloneMax >= resource.cluster.nodes.length || copies.length >= clone.cloneMax;
}

/** A primitive, or all its instances in an anonymous clone. */
export function instancesLike(resource: Resource): Resource[] {
  const clone = cloneOf(resource);
  return isAnonymousClone(clone) ? [...within(clone)].filter(({ xml }) => xml.id === resource.xml.id) : [resource];
}

const runsWell = ({ failed, pendingAction = 'monitor', activeNodes }: Resource): boolean =>
  !failed && pendingAction === 'monitor' && activeNodes.some(({ online, unclean }) => online && !unclean);
