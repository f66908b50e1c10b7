/**
 * A node that lacks a resource's secret cannot probe it, and may be unable to stop it. That says nothing against the
 * node, or against an instance on another node.
 */
import { int } from '../../number/int.js';
import { INFINITY_SCORE } from '../../number/score.js';
import type { Element } from '../../xml/element.js';
import { prefer } from '../model/candidates.js';
import type { Node } from '../model/node.js';
import { bundleOf, cloneOf } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { recordFailure } from './failure.js';
import { Execution, Exit, endedWith, type HistoryOperation, intervalOf } from './operation.js';
import { byAge } from './order.js';

/** Whether a probe or stop has failed for want of a secret. */
export const lacksSecret = ({ resource, xml, probe, task }: HistoryOperation): boolean =>
  resource.cluster.safeguards && (probe || task === 'stop') && int(xml.get('op-status'), 0) === Execution.noSecrets;

/**
 * While the resource runs well elsewhere, such a failure only bans it from the node, and a failed probe is followed by
 * a stop there, once the node is online and out of maintenance mode. Counting it as active on both nodes would stop the
 * working instance and its dependants.
 * @returns whether the failure has been applied
 */
export function confineToNode(operation: HistoryOperation): boolean {
  const { resource, node, xml, id, probe } = operation;
  if (resource.role > Role.stopped || cloneOf(resource) || bundleOf(resource)) return false;
  if (!resource.cluster.nodes.some((other) => other !== node && runsOn(resource, other))) return false;
  resource.role = Role.stopped;
  recordFailure(operation);
  prefer(resource, node, -INFINITY_SCORE, { source: 'failure', id, failure: operation });
  const isLatest = latestOn(resource, node)?.get('call-id') === xml.get('call-id');
  if (probe && isLatest && node.online && !node.maintenance) resource.danglingMigrationSources.unshift(node);
  return true;
}

function runsOn(resource: Resource, node: Node): boolean {
  const latest = node.online && !node.unclean ? latestOn(resource, node) : undefined;
  if (!latest || !endedWith(latest, Exit.ok)) return false;
  return /^(?:start|monitor|migrate_from)$/.test(latest.get('operation') ?? '');
}

/** The last entry, apart from a recurring operation that has no result yet. */
function latestOn({ cluster, id }: Resource, node: Node): Element | undefined {
  const entries = cluster.history.get(node.name)?.get(id)?.elements('lrm_rsc_op') ?? [];
  const isPending = (entry: Element): boolean => int(entry.get('op-status'), 0) === Execution.pending;
  return byAge(entries, cluster).findLast((entry) => intervalOf(entry) === 0 || !isPending(entry));
}
