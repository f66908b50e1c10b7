/** A probe of an unfinished copy finds the original's address or process, and the cluster then stops that. */
import { booleanValue } from '../../../cib/options/boolean.js';
import { groupBy } from '../../../cib/order/lists.js';
import { type ResourceView, resourcesIn, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { isGuardId, probingLocations } from '../workspace/unfinished.js';
import { Workspace } from '../workspace/workspace.js';
import { type CheckFinding, finding } from './finding.js';

const guardsIn = (cib: Element): Element[] =>
  sectionEntries(cib, 'constraints', 'rsc_location').filter(({ id }) => isGuardId(id));

export const hasGuards = (cib: Element): boolean => guardsIn(cib).length > 0;

/** Whether it bans its resource from every node, and keeps it from being probed there. */
function isIntact(guard: Element): boolean {
  const isEverywhere = (rule: Element): boolean =>
    /^-inf/i.test(rule.get('score') ?? '') &&
    !rule.has('role') &&
    rule.elements().every((each) => each.get('operation') === 'defined' && each.get('attribute') === '#uname');
  return guard.get('resource-discovery') === 'never' && !guard.has('role') && guard.elements('rule').some(isEverywhere);
}

interface Copy {
  readonly guard: string;
  readonly resource: ResourceView;
}

function copiesIn(cib: Element): Copy[] {
  const guards = guardsIn(cib).filter(isIntact);
  const resources = groupBy(guards.length > 0 ? resourcesIn(cib) : [], ({ id }) => id);
  return guards.flatMap((guard) => {
    const resource = resources.get(guard.get('rsc') ?? '')?.[0];
    return resource ? { guard: guard.id as string, resource } : [];
  });
}

const leavesOf = (resource: ResourceView): ResourceView[] =>
  resource.within().filter(({ members }) => members.length === 0);

/** The ids of the primitives that cannot start, because they belong to an unfinished copy. */
export const guardedIn = (cib: Element): Set<string> =>
  new Set(copiesIn(cib).flatMap(({ resource }) => leavesOf(resource).map(({ id }) => id)));

const isUnmanaged = (resource: ResourceView): boolean =>
  leavesOf(resource).every(({ meta }) => booleanValue(meta.usual('is-managed')) === false);

/** Refuses to remove a part of an unfinished copy that a probe has found active, because that stops the original. */
export function activeCopyFinding(base: Element, id: string): CheckFinding | undefined {
  if (!copiesIn(base).some(({ resource }) => leavesOf(resource).some((each) => each.id === id))) return undefined;
  const text = `${id} is an unfinished copy, and its probe may have found the original, which removing it would stop: give it its own values and run \`crm resource refresh ${id}\` first`;
  return { ...finding('copy-unfinished', text), serious: true, object: id };
}

export function unfinishedFindings(workspace: Workspace): CheckFinding[] {
  const { base, cib, renames } = workspace;
  if (!hasGuards(cib)) return [];
  const earlier = copiesIn(base);
  const copies = copiesIn(cib);
  const newIds = new Map(renames);
  const newId = (id: string): string => newIds.get(id) ?? id;

  const before = new Workspace(base);
  const unprobed = earlier.filter(({ resource }) => probingLocations(before, resource).length === 0);
  // The copy of a resource with exclusive discovery is probed from the start. While it is unmanaged, nothing is stopped.
  const needsProtection = ({ resource }: Copy): boolean =>
    !isUnmanaged(resource) || unprobed.some((each) => newId(each.resource.id) === resource.id);
  const overridden = copies.filter(needsProtection).flatMap((copy) =>
    probingLocations(workspace, copy.resource).map(({ id }) => ({
      ...refusal(copy, `resource-discovery=exclusive in ${id} has it probed`),
      object: id,
      word: 'exclusive',
      detail: copy.guard,
    })),
  );

  const guarded = guardedIn(cib);
  const uncovered = earlier.flatMap((copy) => {
    const guard = newId(copy.guard);
    if (!guardsIn(cib).some(({ id }) => id === guard)) return [];
    const ids = leavesOf(copy.resource).map(({ id }) => newId(id));
    const exposed = ids.filter((id) => !guarded.has(id) && workspace.findResource(id));
    const cause = `${guard} no longer keeps ${exposed.join(', ')} from being probed or started`;
    return exposed.length > 0 ? { ...refusal({ ...copy, guard }, cause), object: guard } : [];
  });
  return [...overridden, ...uncovered, ...joinedCopies(earlier, copies, before, newId)];
}

/** The guard would stop an existing resource that joins a copy. A pushed CIB is not made by edits, which refuse that. */
function joinedCopies(
  earlier: readonly Copy[],
  copies: readonly Copy[],
  before: Workspace,
  newId: (id: string) => string,
): CheckFinding[] {
  const existing = new Set(before.ofKind('primitive').map(({ id }) => newId(id)));
  return earlier.flatMap((old) => {
    const copy = copies.find(({ guard }) => guard === newId(old.guard));
    if (!copy) return [];
    const members = leavesOf(old.resource).map(({ id }) => newId(id));
    const joined = leavesOf(copy.resource).flatMap(({ id }) => (existing.has(id) && !members.includes(id) ? id : []));
    const cause = `${joined.join(', ')} would join it and be banned`;
    return joined.length > 0 ? { ...refusal(copy, cause), object: copy.guard } : [];
  });
}

const refusal = ({ guard, resource }: Copy, cause: string): CheckFinding => ({
  ...finding(
    'copy-unfinished',
    `${resource.id} is an unfinished copy, and ${cause}, which can stop the original: give it its own values and delete ${guard} first`,
  ),
  serious: true,
});
