/** The columns of the table, as the views read them. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive, outermost, printableId, withinAll } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { bansOn, familyOf } from '../bans.js';
import type { Cause } from '../cause.js';
import type { Excuse } from '../cib-copy.js';
import { crmCommand, fixText } from '../explain/correction.js';
import type { Obstacle } from '../explain/explanation.js';
import type { Subject } from '../explain/subject.js';
import { isBanKind, kindOfLabel, labelText } from '../obstacle-labels.js';
import { awaitedFencings } from './actions.js';
import { type Found, obstaclesIn, type Selection } from './table.js';

export const everythingIn = ({ nodes, resources }: Cluster): Required<Omit<Selection, 'subject'>> => ({
  nodes,
  resources: withinAll(resources).filter(({ removed }) => !removed),
});

/** Conditions other than node scores that keep a resource from running or being managed. */
export function obstaclesOf(subject: Subject): (Obstacle & Pick<Cause, 'setBy'>)[] {
  const { primitives, resource } = subject;
  const selection = { subject, resources: primitives, nodes: primitives.flatMap(awaitedFencings) };
  const seen = new Set<string>();
  return obstaclesIn(resource.cluster, 'text', selection)
    .filter(({ value }) => !seen.has(value) && seen.add(value))
    .map((at) => {
      const setBy = at.row.setBy?.(at);
      const kind = at.row.kind as Obstacle['kind'];
      return { kind, ...(at.resource && { resource: at.resource.id }), text: at.value, ...(setBy && { setBy }) };
    });
}

/**
 * @param copies one resource, or all its instances in a clone
 * @param needs those of its account
 */
export function obstacleLabels(copies: readonly Resource[], needs: readonly string[] = []): string[] {
  const resources = familyOf(copies).filter(({ removed }) => !removed);
  const found = copies[0] ? obstaclesIn(copies[0].cluster, 'label', { resources }) : [];
  const members = resources.filter(isPrimitive).length;
  const counts = new Map<string, number>();
  for (const { value, resource } of found)
    if (isPrimitive(resource)) counts.set(value[0], (counts.get(value[0]) ?? 0) + 1);
  const labels = found.map(({ value: [kind, subject], resource }) =>
    labelText(
      kind,
      subject ?? (isPrimitive(resource) && counts.get(kind) !== members ? printableId(resource) : undefined),
    ),
  );
  return [...needs.map((id) => labelText('needs', id)), ...new Set(labels)];
}

/** Whether a healthy service has an obstacle that somebody should end. A routine ban is part of its design. */
export const hasTemporaryObstacle = (service: Resource, labels: readonly string[]): boolean =>
  labels.some((label) => !isBanKind(kindOfLabel(label)) && kindOfLabel(label) !== 'needs') ||
  (labels.length > 0 && bansOn([service]).some(({ isRoutine }) => !isRoutine));

/** All that an operator's next step ends. The instances of a clone repeat theirs. */
export const excusesIn = (cluster: Cluster): Excuse[] =>
  obstaclesIn(cluster, 'excuse', everythingIn(cluster)).map(({ value, resource, lift }) => ({
    ...value,
    ...(resource && { service: outermost(resource).id }),
    apply: lift,
  }));

function withEnd({ value, end }: Found<string>, commandOf = crmCommand): string {
  const edit = end();
  return edit ? `${value}. To end this, ${fixText(edit.repair, edit.corrections.map(commandOf))}` : value;
}

/** For the status, and for a command that has not ended an obstacle: its notice, and what ends it. */
export const noticesIn = (cluster: Cluster, selection: Selection, commandOf = crmCommand): string[] => [
  ...new Set(obstaclesIn(cluster, 'notice', selection).map((found) => `${withEnd(found, commandOf)}.`)),
];

/** The states that keep all resources from a node, as in `in standby`, each with what ends it. */
export const nodeObstacles = (cluster: Cluster, node: Node): string[] =>
  obstaclesIn(cluster, 'state', { nodes: [node] }).map((found) => withEnd(found));
