/** Tab completion for `set` and `unset`. */
import { ignoreCibError } from '../../../../cib/result/error.js';
import { Element } from '../../../../cib/xml/element.js';
import {
  isOptions,
  NODE,
  OPTION_KINDS,
  operationScopes,
  PROPERTY,
  type Scope,
  type ValuePlace,
  valuesOf,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import { completeXpath } from '../../../complete/xpath.js';
import type { CompletionSources } from '../../../grammar/completion-sources.js';
import type { Candidate } from '../../../grammar/expectation.js';
import type { Session } from '../../../session.js';
import { secretNames } from '../../secrets.js';
import { SELECTOR } from '../selection.js';
import { type Head, headOf, headsOf, optionsHead } from './heads.js';
import { knownNames, knownOperations, knownValues } from './known.js';
import { resolveAmong, resolvePath } from './resolve.js';
import { countSelectors, isXpath, type Subject, subjectsOf } from './subjects.js';
import { masked, onOneLine, relativePath } from './text.js';

export interface Position {
  /** The arguments before the cursor. */
  readonly before: readonly string[];
  readonly partial: string;
  /** Also offer the names that have no value, and values. */
  readonly isSet: boolean;
}

/** Each agent costs a lookup, and the objects of a selection mostly share their names. */
const MAX_SUBJECTS = 20;

const SCOPES: Readonly<Record<string, string>> = {
  'params.': 'parameters for the agent',
  'meta.': 'options for the cluster',
  'utilization.': 'capacity that is provided or needed',
  'attributes.': 'attributes',
  '@': 'XML attributes, such as the description',
};

const prefixed = (prefix: string, candidates: readonly Candidate[]): Candidate[] =>
  candidates.map((each) => ({ ...each, text: prefix + each.text }));

export async function completeArguments(sources: CompletionSources, position: Position): Promise<Candidate[]> {
  const { session } = sources;
  const { before, partial, isSet } = position;
  const workspace = await session.workspace();
  if (before.length === 0 && isXpath(partial)) return completeXpath(workspace.cib, partial);
  const count = countSelectors(workspace, before);
  const subjects = count > 0 ? (await subjectsOf(workspace, before.slice(0, count))).slice(0, MAX_SUBJECTS) : [];
  const paths = before.slice(count);
  if (isSet && paths.some((word) => !word.includes('=')))
    return paths.length === 1 ? valuesAt(session, workspace, subjects[0], paths[0] as string) : [];
  if (isSet && partial.includes('=')) {
    const path = partial.slice(0, partial.indexOf('='));
    return prefixed(`${path}=`, await valuesAt(session, workspace, subjects[0], path));
  }
  const found: Candidate[] = [];
  for (const { object, prefix } of subjects) {
    const inside = await pathsIn(session, headOf(object, prefix + partial), isSet);
    found.push(...inside.map((each) => ({ ...each, text: each.text.slice(prefix.length) })));
  }
  return count > 0 ? found : wholePaths(sources, workspace, position);
}

async function wholePaths(sources: CompletionSources, workspace: Workspace, position: Position): Promise<Candidate[]> {
  const { before, partial, isSet } = position;
  const names = workspace.objects.flatMap(({ kind, id }) => (kind === NODE ? [] : id));
  const found: Candidate[] = [
    ...[...names, ...workspace.allNodes].map((name) => ({ text: `${name}.`, open: true })),
    ...OPTION_KINDS.map(({ name }) => ({ text: `${name}.`, open: true, rank: 'keyword' as const })),
    ...(before.length === 0 ? (SELECTOR.complete?.(sources, partial) ?? []) : []).filter(({ text }) =>
      text.includes(':'),
    ),
  ].filter(({ text }) => text !== partial);
  for (const head of headsOf(workspace, partial))
    found.push(
      ...prefixed(partial.slice(0, partial.length - head.rest.length), await pathsIn(sources.session, head, isSet)),
    );
  // The many properties would hide the ids, so they are offered last.
  if (found.some(({ text }) => text.startsWith(partial))) return found;
  return [...found, ...(await pathsIn(sources.session, optionsHead(workspace, PROPERTY, partial), isSet))];
}

/** The values that an object has, the starts of its scopes, and the known names of the scopes that are typed out. */
async function pathsIn(session: Session, { object, scopes, rest }: Head, isSet: boolean): Promise<Candidate[]> {
  const secret = await secretNames(session);
  const sets =
    isOptions(object.kind) && scopes[0]?.type === 'settings'
      ? (await session.workspace()).ofKind(object.kind.name)
      : [object];
  const stored = sets.flatMap((each) => valuesOf(each, scopes));
  const current = stored.map((place) => ({
    text: offeredPath(place, stored, rest),
    about: `= ${onOneLine(masked(place, place.value, secret))}`,
  }));
  const isMatch = ({ text }: Candidate): boolean => text.startsWith(rest);
  const found: Candidate[] = current.filter(({ text }) => !text.startsWith('@') || rest !== '');
  const short: Candidate[] = [];
  const operations =
    isSet && /^(primitive|template)$/.test(object.element.name) ? await knownOperations(session, object) : [];
  const drafts = operations
    .filter(({ text }) => !scopes.some(({ operation }) => operation?.get('name') === text))
    .flatMap(({ text }) => operationScopes(new Element('op', { name: text }), text));
  for (const scope of isSet ? [...scopes, ...drafts] : []) {
    const { prefix, operation, element } = scope;
    if (rest.startsWith(prefix)) found.push(...prefixed(prefix, await knownNames(session, object, scope)));
    else if (isOffered(scope, rest)) {
      const about = operation ? operations.find(({ text }) => text === operation.get('name'))?.about : SCOPES[prefix];
      found.push({ text: prefix, open: true, rank: 'keyword', ...(about !== undefined && { about }) });
    }
    if (element === object.element && scope.type === 'settings')
      short.push(...(await knownNames(session, object, scope)));
  }
  return (found.some(isMatch) ? found : short).filter(isMatch);
}

/** A setting is offered by its name alone, unless that is ambiguous or its scope is typed out. */
function offeredPath(place: ValuePlace, all: readonly ValuePlace[], typed: string): string {
  const { scope, name } = place;
  const isShort = scope.type === 'settings' && !scope.operation && !typed.startsWith(scope.prefix);
  return isShort && all.every((each) => each === place || each.name !== name) ? name : relativePath(place);
}

/** The sets of an operation are offered once its name is typed. */
const isOffered = ({ operation, type, prefix }: Scope, typed: string): boolean =>
  !operation || type === 'attributes' || typed.startsWith(prefix.replace(/\w+\.$/, ''));

async function valuesAt(
  session: Session,
  workspace: Workspace,
  subject: Subject | undefined,
  path: string,
): Promise<Candidate[]> {
  const resolution = { session, workspace, commandFor: relativePath };
  const place = await (subject
    ? resolveAmong(resolution, [headOf(subject.object, subject.prefix + path)])
    : resolvePath(resolution, path)
  ).catch(ignoreCibError);
  return place ? knownValues(session, place) : [];
}
