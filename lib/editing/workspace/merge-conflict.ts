import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import type { Conflict, ConflictKind, ConflictValue } from '../../../cib/merge/conflict.js';
import { isWrapper } from '../../../cib/merge/table.js';
import { maskedAttribute } from '../../../cib/options/secrets.js';
import { REFERENCE_ELEMENTS } from '../../../cib/references/table.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, JournalEntry } from '../../clients/cib/client.js';
import { configuredSecrets } from '../../command/crm-conf.js';
import { changedIds, changesAttribute } from '../journal/changed-ids.js';
import { changesSince, revisionIn, revisionOf } from '../journal/past.js';
import { enclosingObject, objectName } from '../objects/configured.js';
import { kindOf } from '../objects/kinds.js';

/** The edits conflict with a concurrent change. */
export class Conflicting extends CibError {
  constructor(message: string, details: readonly string[] = []) {
    super('old_data', message, {}, details);
  }
}

export const CONFLICT_MESSAGE: string = 'conflict with a concurrent CIB change';

export class MergeConflict extends Conflicting {
  constructor(readonly conflicts: readonly Conflict[]) {
    const secret = configuredSecrets();
    super(
      CONFLICT_MESSAGE,
      conflicts.map((conflict) => conflictText(conflict, secret)),
    );
  }
}

export interface Author {
  readonly user: string;
  /** Command line, or the client's name. */
  readonly command: string;
  /** ISO 8601, UTC. */
  readonly time: string;
  readonly revision: string;
  readonly comment?: string;
}

export interface AttributedConflict {
  readonly conflict: Conflict;
  /** The author of the concurrent change, if the journal is readable. */
  readonly author: Author | undefined;
}

export async function attributeConflicts(
  client: CibClient,
  base: Element,
  conflicts: readonly Conflict[],
): Promise<AttributedConflict[]> {
  const journal = await changesSince(client, revisionIn(base));
  return conflicts.map((conflict) => {
    const ids = idsInvolved(conflict);
    const entries = journal.filter((change) => ids.some((id) => changedIds(change).has(id)));
    const { attribute } = conflict;
    const setsValue = (change: JournalEntry): boolean =>
      attribute !== undefined && ids.some((id) => changesAttribute(change, id, attribute));
    const entry = entries.findLast(setsValue) ?? entries.at(-1);
    return { conflict, author: entry && { ...authorOf(entry), ...(entry.comment && { comment: entry.comment }) } };
  });
}

export function withAuthor(text: string, author: Author | undefined): string {
  if (!author) return text;
  const comment = author.comment === undefined ? '' : `: "${author.comment}"`;
  return `${text} (${authorText(author)}, revision ${author.revision}${comment})`;
}

/** The ids under which the journal may have recorded the concurrent change in a conflict. */
function idsInvolved({ id, theirId, attribute, base, theirs, owners, referrer, inherited }: Conflict): string[] {
  const idsIn = (side: ConflictValue): readonly (string | undefined)[] => {
    if (side === undefined || typeof side === 'string') return [];
    return 'kind' in side ? [...side.walk()].map((part) => part.id) : side;
  };
  const ids = [id, theirId, inherited?.id, ...idsIn(base), ...idsIn(theirs), ...idsIn(referrer)];
  // A rename conflict carries the new local id, but the journal knows only the old id.
  if (typeof base === 'string' && base === owners.base?.id) ids.push(base);
  if (theirs === undefined && attribute === undefined)
    ids.push(typeof base === 'object' && 'kind' in base ? base.parent?.id : undefined);
  return ids.filter((each) => each !== undefined);
}

export const authorOf = ({ user, client, command, time, to }: JournalEntry): Author => ({
  user,
  command: command ?? client,
  time: new Date(time).toISOString(),
  revision: revisionOf(to),
});

export const authorText = ({ user, command, time }: Author): string =>
  `${user} by '${command}' on ${time.slice(0, 19).replace('T', ' ')}`;

export function conflictText(conflict: Conflict, secret?: RegExp): string {
  const { element, base, mine, theirs } = conflict;
  const show = (side: ConflictValue): string => {
    if (side === undefined) return base === undefined ? 'not set' : 'deleted';
    if (typeof side === 'string') return valueText(conflict, side, secret) as string;
    if (!('kind' in side)) return side.join(' ');
    if (side.name === 'nvpair') return settingText(side, secret);
    const container = side.parent && CONTAINERS.has(side.parent.name) ? ` in ${side.parent.id}` : '';
    const isRenamed = kindOf(side) && side.id !== element.id;
    return (isRenamed ? `${side.id} ` : '') + summary(side, secret) + container;
  };
  // After an earlier load, the base of a file has the cluster's value.
  const was = base === theirs ? '' : `was ${show(base)}, `;
  return `${subjectOf(conflict)}: ${was}mine is ${show(mine)}, theirs is ${show(theirs)}${reasonOf(conflict)}`;
}

/** The heading above the three versions of an object. It includes scalar values, but not whole elements. */
export function conflictHeadline(conflict: Conflict, secret?: RegExp): string {
  const { kind, base, mine, theirs } = conflict;
  const isElement = (side: ConflictValue): boolean => typeof side === 'object' && 'kind' in side;
  if (![base, mine, theirs].some(isElement)) return conflictText(conflict, secret);
  const deleted = mine ? 'theirs is deleted' : 'mine is deleted, theirs is changed';
  const what = kind === 'creation' ? 'created on both sides' : mine && theirs ? 'changed on both sides' : deleted;
  return `${subjectOf(conflict)}: ${what}${reasonOf(conflict)}`;
}

function subjectOf({ element, subject, path, attribute }: Conflict): string {
  const part = element.name === 'nvpair' ? undefined : attribute;
  return [subject || (part === undefined ? path : ''), part].filter(Boolean).join(': ');
}

/** A side's single value, if the conflict is about one. */
export function valueText(conflict: Conflict, side: ConflictValue, secret?: RegExp): string | undefined {
  if (typeof side !== 'string') return undefined;
  return maskedAttribute(conflict.element, conflict.attribute ?? '', side, secret);
}

function reasonOf({ kind, referrer }: Conflict): string {
  const user = referrer && enclosingObject(referrer);
  if (user && kind === 'pattern') return `; a new pattern in ${objectName(user)} matches only one of these names`;
  return `${user ? `; ${objectName(user)} now refers to it` : ''}${REASONS[kind] ?? ''}`;
}

const REASONS: Partial<Record<ConflictKind, string>> = {
  replacement: '; one side replaced or renamed what the other changed',
  override: '; mine overrides an inherited operation that theirs has changed',
  access: '; together they could grant access that neither grants',
};

const settingText = (pair: Element, secret: RegExp | undefined): string =>
  `${pair.get('name')}=${maskedAttribute(pair, 'value', pair.get('value') ?? '', secret)}`;

/** An element on one line, without generated ids: `[type=Dummy state=/run/a op[name=monitor interval=10s]]`. */
function summary(element: Element, secret: RegExp | undefined): string {
  const words = (part: Element): string[] => {
    if (part.name === 'nvpair') return [settingText(part, secret)];
    if (isWrapper(part)) return part.elements().flatMap(words);
    return [REFERENCE_ELEMENTS.has(part.name) ? (part.id ?? '') : label(part) + summary(part, secret)];
  };
  const label = (part: Element): string => (MEMBERS.has(part.name) ? (part.id ?? '') : part.name);
  const attributes = element
    .attributes()
    .flatMap(([name, value]) => (name === 'id' ? [] : `${name}=${maskedAttribute(element, name, value, secret)}`));
  return `[${[...attributes, ...element.elements().flatMap(words)].join(' ')}]`;
}
