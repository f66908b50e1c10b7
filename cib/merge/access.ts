/** Checks that a merge does not widen access. The permissions in all of a user's roles are evaluated together. */
import type { Element } from '../xml/element.js';
import { eachVersion } from './alignment.js';
import { differs, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import type { Decisions } from './decisions.js';
import type { MergedTree } from './draft.js';
import { account } from './table.js';
import { otherSide, type Unit, type Version } from './unit.js';

type Kind = 'deny' | 'read' | 'write';

interface Permission {
  readonly kind: Kind;
  /** The permission's target, as a key that can be compared between versions. */
  readonly scope: string;
  readonly text: string;
}

const RANKS: Readonly<Record<Kind, number>> = { deny: 0, read: 1, write: 2 };

const hasName = (unit: Unit, ...names: string[]): boolean => {
  const { node } = unit.appearance;
  return node.kind === 'element' && names.includes(node.name);
};

/**
 * The merge gives no user or group access that neither side gave. A rollback is exempt: it must restore the access that
 * the unconfirmed commit removed, or users would stay locked out.
 */
export function checkAccess(decisions: Decisions, draft: MergedTree): void {
  if (decisions.isRollback) return;
  for (const subject of draft.nodes.keys()) {
    if (!hasName(subject, 'acl_target', 'acl_group') || decisions.contested.has(subject)) continue;
    const isSameAccount = (version: Version): boolean => {
      const element = subject.element(version);
      return element !== undefined && account(element) === account(draft.element(subject) as Element);
    };
    const held = eachVersion((version) =>
      isSameAccount(version) ? permissionsIn(decisions, draft, subject, version) : [],
    );
    const merged = mergedPermissions(decisions, draft, subject);
    if (!mayExceed(merged, held.mine, held.theirs)) continue;
    const sides = eachVersion((version) => subject[version] && held[version].map(({ text }) => text));
    const winner = decisions.conflict('access', subject, { sides });
    decisions.contest(subject);
    if (subject[winner] && !isSameAccount(winner)) decisions.take(subject, winner);
    discardWidening(decisions, subject, otherSide(winner), merged);
  }
}

/**
 * The nearest permission above an element decides the access to it. So the merged set exceeds both sides only if
 * it has a grant that neither has, or lacks a restriction of one side while having more than the other allows.
 */
function mayExceed(merged: Permission[], mine: Permission[], theirs: Permission[]): boolean {
  const grantsBeyond = (side: Permission[]): Permission[] =>
    merged.filter((each) => each.kind !== 'deny' && !covers(side, each));
  const liftsRestriction = (side: Permission[]): boolean =>
    side.some(
      (each) =>
        restricts(each, merged) &&
        !merged.some(({ kind, scope }) => scope === each.scope && kind === each.kind) &&
        !isRaised(each, merged),
    );
  const exceeds = (side: Permission[]): boolean => liftsRestriction(side) || grantsBeyond(side).length > 0;
  if (grantsBeyond(mine).some((grant) => !covers(theirs, grant))) return true;
  return (liftsRestriction(mine) && exceeds(theirs)) || (liftsRestriction(theirs) && exceeds(mine));
}

const covers = (permissions: readonly Permission[], grant: Permission): boolean =>
  permissions.some(({ kind, scope }) => scope === grant.scope && RANKS[kind] >= RANKS[grant.kind]);

/** A read permission keeps a write permission further up from applying. */
const restricts = ({ kind }: Permission, others: readonly Permission[]): boolean =>
  others.some((other) => RANKS[other.kind] > RANKS[kind]);

/** Whether another permission replaced this one, so that no ancestor's permission applies to its scope. */
const isRaised = ({ kind, scope }: Permission, merged: readonly Permission[]): boolean =>
  kind === 'read' && merged.some((each) => each.scope === scope);

function permissionOf({ alignment }: Decisions, unit: Unit, version: Version): Permission | undefined {
  const element = hasName(unit, 'acl_permission') ? unit.element(version) : undefined;
  if (!element) return undefined;
  const kind = element.get('kind') as Kind;
  const scope = unit.rule.identity?.(element, alignment.readers[version]) as string;
  return { kind, scope, text: `${kind}:${scopeText(element)}` };
}

const scopeText = (permission: Element): string =>
  ['xpath', 'reference', 'object-type', 'attribute'].flatMap((name) => permission.get(name) ?? []).join('@');

const rolesOf = ({ alignment }: Decisions, assignments: readonly Unit[], version: Version): Unit[] =>
  assignments.flatMap((assignment) => alignment.targetsOf(version, assignment));

const permissionsOfRoles = (decisions: Decisions, roles: readonly Unit[], version: Version): Permission[] =>
  roles.flatMap((role) => role.childrenIn([version])).flatMap((unit) => permissionOf(decisions, unit, version) ?? []);

/** The permissions whose targets still exist. Deleting a restriction together with its target does not widen access. */
function permissionsIn(decisions: Decisions, draft: MergedTree, subject: Unit, version: Version): Permission[] {
  const survives = (unit: Unit): boolean => draft.nodes.has(unit) || unit.members(version).some(survives);
  return rolesOf(decisions, subject.childrenIn([version]), version)
    .flatMap((role) => role.childrenIn([version]))
    .filter((unit) => decisions.alignment.targetsOf(version, unit).every(survives))
    .flatMap((unit) => permissionOf(decisions, unit, version) ?? []);
}

const mergedPermissions = (decisions: Decisions, draft: MergedTree, subject: Unit): Permission[] =>
  draft
    .childrenOf(subject)
    .flatMap((assignment) => rolesOf(decisions, [assignment], decisions.sideOf(assignment, VALUE)))
    .flatMap((role) => draft.childrenOf(role))
    .flatMap((unit) => permissionOf(decisions, unit, decisions.sideOf(unit, VALUE)) ?? []);

/** Discard the changes by which a side may have widened a subject's access. Those that only narrow it stay. */
function discardWidening(decisions: Decisions, subject: Unit, loser: Side, merged: Permission[]): void {
  const winner = otherSide(loser);
  const widens = (before: Permission[], after: Permission[]): boolean =>
    after.some((each) => each.kind !== 'deny' && !covers(before, each)) ||
    before.some(
      (each) =>
        restricts(each, merged) &&
        !after.some((kept) => kept.scope === each.scope && RANKS[kept.kind] <= RANKS[each.kind]),
    );
  const discardIfWidening = (unit: Unit, permissions: (version: Version) => Permission[]): void => {
    if (differs(decisions.alignment, unit, 'mine', 'theirs') && widens(permissions(winner), permissions(loser))) {
      decisions.take(unit, winner);
    }
  };
  for (const assignment of subject.entries) {
    const isChangedByLoser = differs(decisions.alignment, assignment, 'base', loser);
    const granted = (version: Version) =>
      permissionsOfRoles(decisions, rolesOf(decisions, [assignment], version), version);
    if (isChangedByLoser && !assignment[winner]) decisions.take(assignment, winner);
    else if (isChangedByLoser) discardIfWidening(assignment, granted);
  }
  for (const role of new Set(rolesOf(decisions, subject.childrenIn([winner]), winner))) {
    if (!role[loser] && role.base) decisions.take(role, winner);
    for (const unit of role.entries.filter((each) => differs(decisions.alignment, each, 'base', loser))) {
      discardIfWidening(unit, (version) => [permissionOf(decisions, unit, version) ?? []].flat());
    }
  }
}
