/**
 * A node that lacks a resource's secret cannot probe it, and may be unable to stop it. That says nothing against the
 * node, or against an instance on another node.
 */
import { int } from '../../number/int.js';
import { INFINITY_SCORE } from '../../number/score.js';
import type { Element } from '../../xml/element.js';
import { prefer } from '../model/candidates.js';
import type { Node } from '../model/node.js';
import { bundleOf, cloneOf, isAnonymousClone, printableId } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { recordFailure } from './failure.js';
import { Execution, Exit, endedWith, type HistoryOperation, intervalOf } from './operation.js';
import { byAge } from './order.js';

const isWithoutSecret = (entry: Element): boolean => int(entry.get('op-status'), 0) === Execution.noSecrets;

/** Whether a probe or stop has failed for want of a secret. */
export const lacksSecret = ({ resource, xml, probe, task }: HistoryOperation): boolean =>
  resource.cluster.safeguards && (probe || task === 'stop') && isWithoutSecret(xml);

/**
 * While the resource runs well elsewhere, such a failure only bans it from the node, and a failed probe is followed by
 * a stop there, once the node is online and out of maintenance mode. Counting it as active on both nodes would stop the
 * working instance and its dependants.
 * @returns whether the failure has been applied
 */
export function confineToNode(operation: HistoryOperation): boolean {
  const { resource, node, xml, id, probe } = operation;
  if (resource.role > Role.stopped || cloneOf(resource) || bundleOf(resource)) return false;
  if (copiesElsewhere(resource, node).length === 0) return false;
  resource.role = Role.stopped;
  recordFailure(operation);
  prefer(resource, node, -INFINITY_SCORE, { source: 'failure', id, failure: operation });
  const isLatest = latestOn(resource, node)?.get('call-id') === xml.get('call-id');
  if (probe && isLatest && node.online && !node.maintenance) resource.danglingMigrationSources.unshift(node);
  return true;
}

/** Whether the history shows that a node lacks the resource's secret. */
export const lacksSecretOn = (resource: Resource, node: Node): boolean =>
  resource.cluster.safeguards && entriesOn(resource, node).some(isWithoutSecret);

/**
 * Whether a stop only follows a probe that lacked a secret, while the other nodes run all that may not run twice. The
 * node's controller then ignores a failure of this stop. The scheduler cannot do that itself, because it forgets the
 * other copies once they have stopped.
 */
export function isPrecaution(resource: Resource, node: Node): boolean {
  if (!lacksSecretOn(resource, node) || bundleOf(resource)) return false;
  const latest = latestOn(resource, node) as Element;
  if (latest.get('operation') !== 'monitor' || !isWithoutSecret(latest)) return false;
  const copies = copiesElsewhere(resource, node);
  const clone = cloneOf(resource);
  if (!isAnonymousClone(clone)) return copies.length > 0;
  if (clone.promotable && copies.filter(showsPromoted).length < clone.promotedMax) return false;
  return clone.cloneMax >= resource.cluster.nodes.length || copies.length >= clone.cloneMax;
}

/** The last entry of each other node on which the resource runs well. */
function copiesElsewhere(resource: Resource, node: Node): Element[] {
  return resource.cluster.nodes
    .filter((other) => other !== node && other.online && !other.unclean)
    .flatMap((other) => latestOn(resource, other) ?? [])
    .filter((latest) => showsPromoted(latest) || showsRunning(latest));
}

const showsRunning = (entry: Element): boolean =>
  /^(?:start|monitor|migrate_from|demote)$/.test(entry.get('operation') ?? '') && endedWith(entry, Exit.ok);

const showsPromoted = (entry: Element): boolean =>
  (entry.get('operation') === 'promote' && endedWith(entry, Exit.ok)) ||
  (entry.get('operation') === 'monitor' && endedWith(entry, Exit.runningPromoted));

const entriesOn = (resource: Resource, node: Node): readonly Element[] =>
  resource.cluster.history.get(node.name)?.get(printableId(resource))?.elements('lrm_rsc_op') ?? [];

/** The last entry, apart from a recurring operation that has no result yet. */
function latestOn(resource: Resource, node: Node): Element | undefined {
  const isPending = (entry: Element): boolean => int(entry.get('op-status'), 0) === Execution.pending;
  const entries = byAge(entriesOn(resource, node), resource.cluster);
  return entries.findLast((entry) => intervalOf(entry) === 0 || !isPending(entry));
}
