import { CibError, fromFileError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { liveSource } from '../../../lib/clients/cib/client.js';
import { update } from '../../../lib/editing/edits.js';
import type { Journal } from '../../../lib/editing/journal.js';
import {
  authorshipIn,
  baseOfFile,
  fileNote,
  isOutdatedMark,
  type Mark,
  markIn,
  NO_AUTHORSHIP,
  outdatedFile,
  placeOfFile,
  revertsOf,
  revertWarnings,
} from '../../../lib/editing/journal.js';
import { NODE, objectName, objectsOf, type PlacedDraft, PRIMITIVE, PROPERTY } from '../../../lib/editing/objects.js';
import { overwrittenBy } from '../../../lib/editing/shadow.js';
import { existingOf, type Workspace } from '../../../lib/editing/workspace.js';
import { MAX_INPUT_BYTES, tooLarge } from '../../../lib/os/fs/read.js';
import { decodeContent, readText } from '../../../lib/os/fs/text.js';
import { choice, type Grammar, optional, sequence, word } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { keepOperations, updateKeepingState } from '../../plan/declare.js';
import { clusterState, hasMaintained, keepMaintained, knownState } from '../../plan/maintained.js';
import { type Ending, isOfDefaults, SWITCH_NAMES } from '../../plan/operations.js';
import type { Session } from '../../session.js';
import { isXml } from '../../source/entries.js';
import type { SourceText } from '../../syntax/read.js';
import { maskAsInSnapshot } from '../secrets.js';
import { historyOf, noteFile } from './file-history.js';
import { readSources, refuseEmpty, unlessForced, warnOfOrder } from './statements.js';

interface Load {
  readonly xml: boolean;
  readonly method: 'replace' | 'update' | 'push';
  readonly file: string;
  readonly resolution: 'mine' | 'theirs' | 'overwrite' | undefined;
}

const METHOD = choice('replace', 'update', 'push');
const RESOLUTION = optional(choice('mine', 'theirs', 'overwrite'));

const GRAMMAR: Grammar<Load> = {
  usage: '[xml] {replace|update|push} <file> [mine|theirs|overwrite]',
  read(reader, session) {
    const xml = reader.keyword('xml') !== undefined;
    return { xml, ...sequence({ method: METHOD, file: word(FILE), resolution: RESOLUTION }).read(reader, session) };
  },
};

export const LOAD = command({
  name: 'load',
  summary: 'Load a configuration from a file',
  help:
    'The file contains crm syntax or XML; - is standard input, and HTTP(S) URLs are accepted. ' +
    '`update` adds and modifies objects. `push` and `replace` also delete the objects and options missing from the file, except nodes ' +
    'and the properties that the cluster writes. Both refuse a file without statements, ' +
    'unless crm runs with --force.\n\n' +
    'A file that you wrote with `save` and then edited is merged with the changes made since. `mine` or `theirs` ' +
    'resolves all conflicts. Loading the file unedited reverts those changes. Any other file is refused if it has edits and would also revert a recent command.\n\n' +
    "`update` keeps an operator's stop, move, ban, standby and maintenance, unless the file states another value. State that agents keep in the configuration " +
    'is not reverted. `overwrite` loads the file as it is: without a merge or a refusal, and with its agent state.',
  examples: ['load update extra.crm', 'load xml replace cib.xml', 'load push -'],
  effect: 'edits',
  grammar: GRAMMAR,
  async run(load, session) {
    const { method, file } = load;
    const workspace = await session.workspace();
    const text = await contentOf(file);
    if (method === 'replace' && workspace.isChanged && session.canAsk) {
      if (!(await session.ask('This operation will erase all changes. Do you want to proceed?')))
        return { failed: true, reason: 'refused' };
    }
    await stage(session, workspace, { ...load, xml: load.xml || isXml({ file, text }) }, text);
    return undefined;
  },
});

async function stage(session: Session, workspace: Workspace, load: Load, text: string): Promise<void> {
  const { xml, method, file, resolution } = load;
  const place = placeOfFile(session.env, file);
  const loadInto = (target: Workspace): Promise<void> => applyText(session, target, load, text, false);
  const isOnly = !workspace.isChanged;
  const mark = markIn(text);
  // A configuration without resources, as after `erase`, has nothing to merge with the file.
  if (resolution === 'overwrite' || workspace.ofKind(PRIMITIVE.name).length === 0) {
    await loadInto(workspace);
    return noteFile(session, workspace, place, place);
  }
  const journal = await historyOf(session, mark !== undefined);
  const line = `load ${xml ? 'xml ' : ''}${method} ${file}`;
  const base = mark && journal && (await baseOfFile(journal, { mark, place }));
  if (base) {
    const { mergeSaved } = await import('./load-merge.js');
    const note = fileNote(place, mark.id);
    const saved = { file, base, line, note, isPartial: method === 'update', prefer: resolution, loadInto };
    if (await mergeSaved(session, saved)) return noteFile(session, workspace, isOnly ? note : place, place);
  } else if (mark && !journal) await refuseUnchecked(session, workspace, mark, file, line);
  // `edit` leaves the tree that it replaces as it is.
  const before = workspace.cib;
  await applyText(session, workspace, load, text, method !== 'update' || mark !== undefined);
  // An unedited file states nothing new.
  if (method === 'update')
    keepOperatorsState(
      session,
      workspace,
      before,
      base ? () => false : endsByLoad(journal, place),
      `\`${line} overwrite\``,
    );
  if (base) warnOfOverwritten(session, file, base.cib, workspace);
  else if (journal) {
    const reverts = revertsOf(journal, { base: before, cib: workspace.cib, now: session.now().getTime(), place });
    if (reverts.isOutdated && !session.options.force) throw outdatedFile(file, reverts, `\`${line} overwrite\``);
    for (const warning of revertWarnings(file, reverts)) session.say('warning', warning);
  }
  noteFile(session, workspace, place, place);
}

/** @throws CibError if the user's ACLs hide the history, and the cluster has changed since the file was saved */
async function refuseUnchecked(
  session: Session,
  workspace: Workspace,
  mark: Mark,
  file: string,
  line: string,
): Promise<void> {
  if (session.options.force || !liveSource(await session.cib()) || !isOutdatedMark(mark, workspace.base)) return;
  throw new CibError('old_data', `the configuration has changed since ${file} was saved; nothing was loaded`, {}, [
    `a merge needs the history, which you cannot read: save the file again, or use \`${line} overwrite\``,
  ]);
}

/** A script expects the values that it states. */
function endsByLoad(journal: Journal | undefined, place: string): Ending['ends'] {
  const { isFromFile } = journal ? authorshipIn(journal, SWITCH_NAMES, place, 'load') : NO_AUTHORSHIP;
  return (stored, stated) => stated !== undefined || isOfDefaults(stored) || isFromFile(stored);
}

function keepOperatorsState(
  session: Session,
  workspace: Workspace,
  before: Element,
  ends: Ending['ends'],
  overwrite: string,
): void {
  if (before === workspace.cib) return;
  const { kept } = keepOperations(workspace, before, { ends, advice: `end it with ${overwrite}` });
  if (kept.length > 0) session.say('warning', `left in place: ${kept.join(', ')}`);
}

/** Restoring a deleted object does not count. */
function warnOfOverwritten(session: Session, file: string, base: Element, staged: Workspace): void {
  const existing = new Set(objectsOf(staged.base).map(objectName));
  const names = overwrittenBy(staged.cib, base, staged.base).filter((name) => existing.has(name));
  if (names.length > 0)
    session.say('warning', `${file} overwrites changes made since it was saved: ${names.join(', ')}`);
}

/** As `load update`, for statements that a program has generated. */
export async function updateFromText(
  session: Session,
  workspace: Workspace,
  source: SourceText & { file: string },
): Promise<void> {
  await previewUpdate(session, workspace, source);
  const place = placeOfFile(session.env, source.file);
  noteFile(session, workspace, place, place);
}

/** Makes the same edits, for a workspace that the session does not commit. */
export async function previewUpdate(session: Session, workspace: Workspace, source: SourceText): Promise<void> {
  const { file, text, variables } = source;
  const place = placeOfFile(session.env, file ?? '');
  const before = workspace.cib;
  await applyText(session, workspace, { method: 'update', xml: false, file, variables }, text, false);
  keepOperatorsState(session, workspace, before, endsByLoad(await historyOf(session), place), '`unset`');
}

async function applyText(
  session: Session,
  workspace: Workspace,
  load: Pick<Load, 'xml' | 'method'> & { readonly [Key in 'file' | 'variables']?: SourceText[Key] | undefined },
  text: string,
  keepsState: boolean,
): Promise<void> {
  const { xml, method, file, variables } = load;
  const stated = await readSources(session, workspace, [{ text, xml, file, variables, replaces: method !== 'update' }]);
  await maskAsInSnapshot(session, workspace.base, stated);
  if (method !== 'update') {
    refuseEmpty(session, stated, file ?? 'the text');
    await warnOfOrder(session, workspace, stated);
  }
  const replacedObjects = method === 'update' ? [] : workspace.objects.filter(({ kind }) => kind !== NODE);
  const drafts = method === 'update' ? stated : withClusterState(workspace, stated);
  const adding = method === 'update' && !xml;
  const remark = (line: string): void => session.say('info', line);
  const onDangling = unlessForced(session);
  if (!keepsState) return update(workspace, drafts, replacedObjects, remark, adding, onDangling);
  const kept = updateKeepingState(workspace, drafts, replacedObjects, knownState(workspace), {
    adding,
    remark,
    onDangling,
  });
  if (kept.length > 0) {
    session.say('warning', `agent state is not changed unless you add \`overwrite\`: ${kept.join(', ')}`);
  }
}

/** @returns the drafts with the properties that the cluster has written, in a further set if the text lacks theirs */
function withClusterState(workspace: Workspace, drafts: readonly PlacedDraft[]): PlacedDraft[] {
  const stated = drafts.filter(({ kind }) => kind === PROPERTY);
  const added: PlacedDraft[] = [];
  for (const { element } of workspace.ofKind(PROPERTY.name)) {
    if (!hasMaintained(element, clusterState)) continue;
    const own = stated.find((draft) => existingOf(workspace, draft)?.element === element);
    const draft = own ?? { kind: PROPERTY, element: element.cloneShallow(), line: 0 };
    keepMaintained(element, draft.element, clusterState);
    if (!own) added.push(draft);
  }
  return [...drafts, ...added];
}

export async function contentOf(file: string): Promise<string> {
  try {
    if (/^https?:\/\//.test(file)) return await download(file);
    return await readText(file);
  } catch (error) {
    throw fromFileError(error, file);
  }
}

async function download(url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new CibError('EIO', `${url}: ${response.status} ${response.statusText}`);
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of response.body ?? []) {
    size += chunk.length;
    if (size > MAX_INPUT_BYTES) throw tooLarge(url);
    chunks.push(chunk);
  }
  return decodeContent(Buffer.concat(chunks), url);
}
