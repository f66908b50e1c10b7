/** The ids of the location constraints that `move` and `ban` create. Later commands find these constraints by id. */
import type { Element } from '../xml/element.js';

export const MOVE_PREFIX = 'cli-prefer-';
const BAN_PREFIX = 'cli-ban-';
/** The constraints of `relocate` exist only until their resources have moved. */
export const RELOCATE_PREFIX = 'pcs-relocate-';

export interface RelocationIds {
  readonly constraint: string;
  readonly rule: string;
  readonly expression: string;
  readonly lifetime: string;
}

export function banIds(resource: string, node: string): RelocationIds {
  const constraint = `${BAN_PREFIX}${resource}-on-${node}`;
  return {
    constraint,
    rule: `${constraint}-rule`,
    expression: `${constraint}-expr`,
    lifetime: `${constraint}-lifetime`,
  };
}

export const moveIds = (resource: string): RelocationIds => ({
  constraint: `${MOVE_PREFIX}${resource}`,
  rule: `${MOVE_PREFIX}rule-${resource}`,
  expression: `${MOVE_PREFIX}expr-${resource}`,
  lifetime: `${MOVE_PREFIX}lifetime-end-${resource}`,
});

export const isBan = ({ id }: Pick<Element, 'id'>): boolean => id?.startsWith(BAN_PREFIX) === true;

/** Whether the id has the form that `ban` gives it, with any names. */
export const isBanOnNode = (constraint: Element): boolean => isBan(constraint) && /.-on-./.test(constraint.id ?? '');

/** The resource in the id of a move. It differs from the constraint's if a container has taken the constraint over. */
export const movedResource = ({ id }: Pick<Element, 'id'>): string | undefined =>
  id?.startsWith(MOVE_PREFIX) ? id.slice(MOVE_PREFIX.length) : undefined;

/** Whether a constraint is a move or a ban. */
export const isRelocation = (constraint: Pick<Element, 'id'>): boolean =>
  isBan(constraint) || movedResource(constraint) !== undefined;

/** Whether an element of a move or ban holds its expiry date. */
export const isLifetime = ({ name, id = '' }: Element): boolean =>
  name === 'date_expression' && /^cli-(?:ban-.*-lifetime$|prefer-lifetime-end-)/.test(id);

/** The id for the copy of a part of a move or ban that a member of the resource gets. */
export const idForMember = (id: string, member: string): string =>
  id.replace(/^cli-(?:ban|prefer(?:-rule|-expr|-lifetime-end)?)-/, (prefix) => `${prefix}${member}-`);

type NewName = readonly [from: string, to: string];

/** The id of a move or ban, or of a part of it, after its resource and its node have been renamed. */
export function renamedId(id: string, [resource, newResource]: NewName, [node, newNode]: NewName): string {
  if (Object.values(moveIds(resource)).includes(id)) return id.slice(0, -resource.length) + newResource;
  if (!isBan({ id })) return id;
  // Either name in the id may be outdated, so each is replaced on its own.
  const head = banIds(resource, '').constraint;
  const renamed = id.startsWith(head) ? banIds(newResource, id.slice(head.length)).constraint : id;
  const suffix = ['', '-rule', '-expr', '-lifetime'].find((each) => renamed.endsWith(`-on-${node}${each}`));
  return suffix === undefined ? renamed : renamed.slice(0, -(node + suffix).length) + newNode + suffix;
}

/** Follows a resource's id in that of the ban with which `crm configure copy` keeps the copy from starting. */
export const UNFINISHED_SUFFIX = '-unfinished';
