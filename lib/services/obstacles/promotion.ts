/** A promotable clone that runs, and will have no promoted instance. */

import { cloneOf, primitivesIn, printableId } from '../../../cib/cluster/model/relations.js';
import type { Clone, Primitive } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { targetRole } from '../../../cib/cluster/target-role.js';
import { orphanedPrimaryNodes } from '../../scheduler/kinds/clone/orphans.js';
import { missingTicket } from '../../scheduler/kinds/clone/promote.js';
import { promotionScores } from '../../scheduler/kinds/clone/promotion-score.js';
import { destinationOf, type Subject } from '../explain/subject.js';
import { row } from './row.js';

function unpromotedIn({ primitives }: Subject): { resource: Clone; reason: string | undefined }[] {
  const active = primitives.find(
    (each) => cloneOf(each)?.promotable && each.activeNodes.length > 0 && destinationOf(each),
  );
  const clone = active && cloneOf(active);
  if (!active || !clone || targetRole(active) === Role.unpromoted) return [];
  const instances = primitivesIn([clone]);
  if (instances.some((each) => destinationOf(each)?.role === Role.promoted)) return [];
  return [{ resource: clone, reason: whyUnpromoted(clone, instances, active) }];
}

function whyUnpromoted(clone: Clone, instances: readonly Primitive[], active: Primitive): string | undefined {
  if (clone.promotedMax === 0) return 'promoted-max is 0';
  const ticket = missingTicket(clone);
  if (ticket) return `promotion requires ticket ${ticket.id}`;
  const nodes = orphanedPrimaryNodes(clone).map(({ name }) => name);
  if (nodes.length >= clone.promotedMax)
    return `an orphaned instance may be promoted on ${nodes.join(', ')}, and is unmanaged`;
  if (instances.some((each) => each.assigned && promotionScores(each)(each.assigned).known))
    return clone.children.every((each) => !each.assigned || each.promotionPriority < 0) && active.parent === clone
      ? `every promotion score is negative${promotionBansText(instances)}`
      : undefined;
  return `no promotion score exists (the agent sets it in the node attribute master-${printableId(active)})`;
}

function promotionBansText(instances: readonly Primitive[]): string {
  const bans = instances
    .flatMap((each) => each.cluster.scoreTrace?.of(each).filter(({ node }) => node === each.assigned) ?? [])
    .filter(({ to, source, score }) => to === 'promotion' && source === 'location' && score < 0);
  const names = new Set(bans.map(({ constraint, id }) => `location constraint ${constraint ?? id}`));
  return names.size > 0 ? ` (${[...names].join(', ')})` : '';
}

export const UNPROMOTED = row('subject', ({ subject }) => unpromotedIn(subject), {
  kind: 'unpromoted',
  settings: ['promoted-max', 'promoted-node-max'],
  text: ({ resource, reason }) => `no instance of ${resource.id} can be promoted${reason ? `: ${reason}` : ''}`,
});
