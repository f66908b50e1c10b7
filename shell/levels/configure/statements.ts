/** Reads the statements of a file, an edited text or a script. */

import { endedIn, holdsIn, isOfRestart, releaseHolds, removedIn } from '../../../cib/merge/holds.js';
import { CibError, inFile, throwAll } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { checkXmlLimits } from '../../../cib/xml/limits.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { OnForceable } from '../../../lib/editing/edits.js';
import { withoutMark } from '../../../lib/editing/journal.js';
import { inDisplayOrder, normalized, objectsOf, type PlacedDraft } from '../../../lib/editing/objects.js';
import { existingOf, type Workspace } from '../../../lib/editing/workspace.js';
import { checkExpansion, substituteAttributes, type Variables } from '../../grammar/variables.js';
import type { Session } from '../../session.js';
import { forgottenValuesOf, unreplacedVariables } from '../../source/unreplaced.js';
import { lostBackslashesOf, misjoinsOf } from '../../syntax/continuations.js';
import { typographicQuotesOf } from '../../syntax/quotes.js';
import { readTexts, type SourceText } from '../../syntax/read.js';

interface Source {
  readonly xml?: boolean;
  /** The name to use in errors. */
  readonly file?: string | undefined;
  /** The objects that the text lacks are deleted. */
  readonly replaces?: boolean;
  readonly variables?: Variables | undefined;
}

/** Refuses a text for its errors, or with --force warns of them. */
export const unlessForced =
  (session: Session): OnForceable =>
  (errors, warnings = []) => {
    if (!session.options.force) throwAll(errors);
    for (const error of [...errors, ...warnings]) session.say('warning', error.located);
  };

/** @returns the errors that refuse a statement if it is new */
function checkPunctuation(session: Session, sources: readonly (Source & SourceText)[]): CibError[] {
  const harmful: CibError[] = [];
  const mistakes: CibError[] = [];
  for (const source of sources.filter(({ xml }) => !xml)) {
    for (const { located } of lostBackslashesOf(source, 'warning')) session.say('warning', located);
    const forgotten = forgottenValuesOf(source);
    if (forgotten.length === 0 && source.file !== undefined)
      for (const { line, column, message } of unreplacedVariables({ ...source, file: source.file }))
        session.say('warning', `${source.file}:${line}:${column}: ${message}`);
    for (const error of [...lostBackslashesOf(source, 'error'), ...typographicQuotesOf(source), ...forgotten])
      mistakes.push(error);
    for (const { code, error } of misjoinsOf(source)) {
      if (code === 'words-merged') mistakes.push(error);
      else if (source.replaces) harmful.push(error);
      else session.say('warning', error.located);
    }
  }
  unlessForced(session)(harmful);
  return mistakes;
}

/** Whether the statement at an error's place leaves its object's values as they are. */
function isInOldStatement({ place }: CibError, drafts: readonly PlacedDraft[], workspace: Workspace): boolean {
  const draft = drafts.findLast(({ file, line = 0 }) => file === place.file && line <= (place.line ?? 0));
  const existing = draft && existingOf(workspace, draft);
  if (!draft || !existing) return false;
  const valuesIn = (element: Element): string[] =>
    [...element.walk()].flatMap((part) => ['name', 'value', 'description'].flatMap((key) => part.get(key) ?? []));
  const known = new Set(valuesIn(existing.element));
  return valuesIn(draft.element).every((value) => known.has(value));
}

/**
 * Parse crm syntax or XML. A value that the schema requires is completed as at the prompt; optional defaults are not.
 * @throws CibError with the position in the text
 */
export const readStatements = (
  session: Session,
  workspace: Workspace,
  text: string,
  source: Source = {},
): Promise<PlacedDraft[]> => readSources(session, workspace, [{ text, ...source }]);

/** As `readStatements`, for several texts that make one configuration. */
export async function readSources(
  session: Session,
  workspace: Workspace,
  given: readonly (Source & SourceText)[],
): Promise<PlacedDraft[]> {
  const sources = given.map((source) => ({ ...source, text: withoutMark(source.text) }));
  for (const { text, variables } of sources) session.mask.add(text, variables);
  const mistakes = checkPunctuation(session, sources);
  const stated = await draftsOf(session, workspace, sources).catch((error: unknown) => {
    // A mistake may explain the error.
    for (const { located } of mistakes) session.say('warning', located);
    throw error;
  });
  const isRemoved = removedIn(workspace.cib);
  const stale = new Set(stated.filter(({ element }) => isRemoved(element)));
  const drafts = stated.filter((draft) => !stale.has(draft));
  for (const { element } of stale)
    session.say('warning', `${element.id} is ignored: its score marks the temporary constraint of a move or restart`);
  // XML can bring back the hold of a restart. The DC would end it, and so start what the plan shows as stopped.
  if (sources.some(({ xml }) => xml))
    releaseHolds(drafts.flatMap(({ element }) => holdsIn(element).filter(isOfRestart)).filter(endedIn(workspace.cib)));
  const old = mistakes.filter((error) => isInOldStatement(error, drafts, workspace));
  unlessForced(session)(
    mistakes.filter((error) => !old.includes(error)),
    old,
  );
  const { adviseIntervals, findMetadata } = await import('../../agents/complete.js');
  for (const { element, isUnchanged } of drafts)
    if (!isUnchanged) await adviseIntervals(element, (resource) => findMetadata(resource, session), workspace);
  return drafts;
}

const draftsOf = async (
  session: Session,
  workspace: Workspace,
  sources: readonly (Source & SourceText)[],
): Promise<PlacedDraft[]> => [
  ...sources.flatMap(({ xml, text, file, variables }) => (xml ? draftsOfXml(text, file, variables) : [])),
  ...readTexts(
    sources.filter(({ xml }) => !xml),
    await session.parseContextOf(workspace),
  ),
];

/**
 * The top-level objects in a CIB's XML, with their members nested.
 * @throws CibError if the root is not `cib`
 */
export function draftsOfXml(text: string, file?: string, variables?: Variables): PlacedDraft[] {
  if (file !== undefined)
    return inFile(file, () => draftsOfXml(text, undefined, variables)).map((draft) => ({ ...draft, file }));
  checkXmlLimits(text);
  checkExpansion(text, variables);
  const root = parseXml(text);
  if (root.name !== 'cib') throw new CibError('EINVAL', 'not a CIB');
  if (variables) substituteAttributes(root.child('configuration') ?? root, variables, (_, { line }) => ({ line }));
  const objects = objectsOf(normalized(root)).filter(({ element }) => !resourceView(element).parent);
  return objects.map(({ kind, element }) => ({ kind, element: element.clone(), line: element.line }));
}

/** A failed export or filter leaves empty input, which must not delete the configuration. */
export function refuseEmpty({ options }: Session, drafts: readonly PlacedDraft[], source: string): void {
  if (drafts.length > 0 || options.force) return;
  const name = source === '-' ? 'standard input' : source;
  throw new CibError('ECANCELED', `${name} has no statements; to delete the configuration, run crm with --force`);
}

/** With sorting off, the text shows the order of the resources, so the user may expect a new order to be stored. */
export async function warnOfOrder(
  session: Session,
  workspace: Workspace,
  drafts: readonly PlacedDraft[],
): Promise<void> {
  if ((await session.preferences()).isOn('core.sort_elements')) return;
  const stated = drafts
    .flatMap((draft) => existingOf(workspace, draft) ?? [])
    .filter(({ element }) => element.parent?.name === 'resources');
  const shown = inDisplayOrder(stated, workspace.bySequence);
  if (inDisplayOrder(stated, () => 0).every((object, at) => object === shown[at])) return;
  session.say('warning', 'the resources keep their order; to reorder them, use `cibadmin --replace --scope resources`');
}
