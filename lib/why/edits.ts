/** The edits that `why` tries. None removes a protection: see docs/design/obstacles.md. */

import { confinesClone } from '../../cib/cluster/confined-clone.js';
import { usersOf } from '../../cib/cluster/history/in-use.js';
import { whereActive } from '../../cib/cluster/kinds/status.js';
import { outermost, topResource, withAncestors, within } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { moveIds } from '../../cib/references/relocation.js';
import { sectionIn } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import type { NodeAccount } from '../services/explain/explanation.js';
import { agentsOfRule, constraintOf } from '../services/explain/rule.js';
import { blockedStopOf, type Subject, subjectNamed } from '../services/explain/subject.js';
import { type Edit, idOf, removeLocation, setMeta } from '../services/obstacles/edits.js';
import { obstaclesIn } from '../services/obstacles/table.js';

export interface Question {
  readonly subject: Subject;
  /** The node that was asked about. */
  readonly node: string | undefined;
  readonly accounts: readonly NodeAccount[];
}

/** The resources for which one waits: its prerequisites, and the agents that set its rules' attributes. */
function needsOf(resource: Resource): Resource[] {
  const { cluster, thisWithColocations, locations, children, activeNodes } = resource;
  return [
    ...thisWithColocations.map(({ primary }) => primary),
    ...cluster.orderings.flatMap(
      (each) => (each.constraint && each.thenResource === resource && each.firstResource) || [],
    ),
    ...(children.length === 0 ? (blockedStopOf(resource)?.holders ?? []) : []),
    ...activeNodes.flatMap((node) => usersOf(resource, node)),
    ...locations.flatMap(({ id }) => agentsOfRule(cluster, id)),
  ];
}

/** The services that can keep a subject down, the nearest first. A container comes before its members. */
function relatedTo({ subject, accounts }: Question): Resource[] {
  const { cluster } = subject.resource;
  const tops = new Set([outermost(subject.resource)]);
  for (const top of tops) for (const need of [...within(top)].flatMap(needsOf)) tops.add(outermost(need));
  // The failures and bans of a dependant count for it too.
  const others = new Set(accounts.flatMap(({ contributions }) => contributions.flatMap(({ other }) => other ?? [])));
  const providers = cluster.nodes.flatMap(({ online, remote }) => (!online && (remote?.container ?? remote)) || []);
  for (const each of [...[...others].flatMap((id) => subjectNamed(cluster, id)?.resource ?? []), ...providers])
    tops.add(outermost(each));
  return [...tops].flatMap((top) => [...within(top)]);
}

/** Whatever ends a use has the failed stop repeated, and a prediction assumes that it then works. */
export function repairBeforeRetry(question: Question): string | undefined {
  for (const resource of relatedTo(question))
    for (const node of resource.activeNodes) {
      const users = usersOf(resource, node).map(idOf).join(', ');
      if (users)
        return `make sure that only ${users} keeps ${idOf(resource)} from stopping, or ${node.name} gets fenced`;
    }
  return undefined;
}

/** These do not just end a temporary state. */
const UNUSUAL = ['attribute', 'ticket'];

const distinct = (edits: readonly Edit[]): Edit[] => [...new Map(edits.map((edit) => [edit.text, edit])).values()];

/** @param isStuck its stop may be the problem, which a start would only hide */
export function endsFor(question: Question, isStuck: boolean): Record<'routine' | 'others', Edit[]> {
  const { subject, node } = question;
  const { cluster } = subject.resource;
  const top = outermost(subject.resource);
  const found = obstaclesIn(cluster, 'end', { nodes: cluster.nodes, resources: relatedTo(question) })
    .filter((at) => !(isStuck && at.row.kind === 'target-role' && at.resource && outermost(at.resource) === top))
    .filter((at) => isStuck || node === undefined || (at.node?.name ?? node) === node);
  // An edit for the requested node changes less than one for all, and starting a node takes longest.
  const rank = (at: (typeof found)[number]): number =>
    node !== undefined && at.resource && at.node ? 0 : at.row.kind === 'node' && !at.node?.online ? 2 : 1;
  const edits = (isUsual: boolean): Edit[] =>
    distinct(
      found
        .filter(({ row }) => UNUSUAL.includes(row.kind) !== isUsual)
        .sort((a, b) => rank(a) - rank(b))
        .map(({ value }) => value),
    );
  return { routine: edits(true), others: edits(false) };
}

/** Changes of mere preferences that would bring it to the requested node, or away. The last is its own move. */
export function movesFor({ subject, node, accounts }: Question, isLeaving: boolean): Edit[] {
  if (node === undefined) return [];
  const { resource, primitives } = subject;
  const preferences = accounts
    .flatMap(({ contributions }) => contributions)
    .filter(({ source, score }) => source === 'location' && score > 0)
    .filter(({ id = '' }) => constraintOf(resource.cluster.cib, id)?.has('node'))
    .map(({ id = '' }) => removeLocation(id));
  const isSticky = primitives.some(({ stickiness }) => stickiness !== 0);
  const loosening = [...preferences, ...(isSticky ? [setMeta(idOf(resource), 'resource-stickiness', '0')] : [])];
  const moves = (all: readonly Resource[]): Edit[] => (isLeaving ? [] : all.flatMap((each) => moveOf(each, node)));
  return distinct([...moves(primariesOf(subject)), ...loosening, ...moves([topResource(resource)])]);
}

/** The services that it must run with. A clone should not follow the move of one. */
function primariesOf({ primitives }: Subject): Resource[] {
  const reached = new Set(primitives.flatMap((each) => [...withAncestors(each)]));
  const primaries: Resource[] = [];
  for (const { thisWithColocations } of reached)
    for (const colocation of thisWithColocations.filter(({ score }) => score >= INFINITY_SCORE)) {
      if (!colocation.id.startsWith('#') && !confinesClone(colocation)) primaries.push(outermost(colocation.primary));
      for (const each of withAncestors(colocation.primary)) reached.add(each);
    }
  return primaries;
}

/** `crm resource move` moves the primary of a promotable clone, and refuses other resources with several instances. */
function moveOf(moved: Resource, node: string): Edit[] {
  const { promotable } = moved;
  const resource = idOf(moved);
  const id = moveIds(resource).constraint;
  const edit: Edit = {
    text: `move ${promotable ? 'the promoted role of ' : ''}${resource} to ${node}`,
    corrections: [{ kind: promotable ? 'move-promoted' : 'move', resource, node }],
    apply({ cib }) {
      constraintOf(cib, id)?.remove();
      const move = { id, rsc: resource, node, score: 'INFINITY', ...(promotable && { role: 'Promoted' }) };
      sectionIn(cib, 'constraints')?.append(new Element('rsc_location', move));
    },
  };
  const isMovable = promotable || (whereActive(moved).all < 2 && !moved.thisWithColocations.some(confinesClone));
  return isMovable ? [edit] : [];
}
