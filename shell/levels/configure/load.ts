import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { ChangeOrigin } from '../../../cib/operations/request.js';
import { CibError, fromFileError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { liveSource } from '../../../lib/clients/cib/client.js';
import { update } from '../../../lib/editing/edits.js';
import {
  authorOfFile,
  authorshipIn,
  baseOfFile,
  claimOf,
  type History,
  isOutdatedMark,
  type Mark,
  markIn,
  onlyRestores,
  placeOfFile,
  reloadOf,
  revertsOf,
} from '../../../lib/editing/journal.js';
import { NODE, type PlacedDraft, PRIMITIVE, PROPERTY } from '../../../lib/editing/objects.js';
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
import { admitReverts, historyOf, journalOf } from './file-history.js';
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
    'resolves all conflicts. Any other file, also an unedited one, is written as it is. A warning names the changes of others that it reverts, and on a terminal it asks before it reverts a command.\n\n' +
    "`update` keeps an operator's stop, move, ban, standby and maintenance, unless the file states another value. It ends those that `apply` or the `update` of an unmarked file has written. State that agents keep in the configuration " +
    'is not reverted. `overwrite` loads the file as it is: without a merge or a question, and with its agent state.',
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
  const line = `load ${xml ? 'xml ' : ''}${method} ${file}`;
  const loadInto = (target: Workspace): Promise<void> => applyText(session, target, load, text, false);
  const mark = markIn(text);
  // A configuration without resources, as after `erase`, has nothing to merge with the file.
  const overwrites = resolution === 'overwrite' || workspace.ofKind(PRIMITIVE.name).length === 0;
  const journal = overwrites && !mark ? undefined : await journalOf(session, mark);
  const history = await historyOf(session, workspace, journal);
  const base = mark && journal && baseOfFile(journal, { mark });
  const place = placeOfFile(session.env, file);
  const origin: ChangeOrigin = { kind: 'load', method, base: base?.id, place };
  const restore: ChangeOrigin = { kind: 'load', method: 'restore', place };
  const reload = base && (await reloadOf(history, base.cib, authorOfFile(origin, true)));
  const before = history.staged.cib;
  const keepStates = (ends: Ending['ends']): void => {
    if (method === 'update') keepOperatorsState(session, workspace, before, ends, `\`${line} overwrite\``);
  };
  if (overwrites) {
    await loadInto(workspace);
    const claim = claimOf(origin, before, workspace.cib);
    const isBackup = reload && !reload.wasLoaded && onlyRestores(claim, reload.base);
    return workspace.claim(isBackup ? { ...claim, origin: restore } : claim);
  }
  if (reload) {
    const { mergeSaved } = await import('./load-merge.js');
    // The merge has kept each state that the user has not edited.
    if (await mergeSaved(session, { file, origin, reload, present: before, line, prefer: resolution, loadInto }))
      return keepStates(() => true);
  } else if (mark && !journal) await refuseUnchecked(session, workspace, mark, file, line);
  await applyText(session, workspace, load, text, method !== 'update' || mark !== undefined);
  // A backup states nothing new.
  keepStates(reload ? () => false : endsByLoad(history));
  const reverts = revertsOf(history, { name: file, place, cib: workspace.cib, base: base?.cib });
  await admitReverts(session, reverts);
  workspace.claim({
    ...claimOf(reload ? restore : origin, before, workspace.cib),
    reverts: reverts.warnings.length > 0,
  });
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

/** A script expects the values that it states, and the end of a state that an earlier run has declared. */
function endsByLoad(history: History): Ending['ends'] {
  const { writerOf } = authorshipIn(history, SWITCH_NAMES);
  const isDeclaration = ({ kind, method, base }: ChangeOrigin): boolean =>
    kind === 'apply' || (method === 'update' && base === undefined);
  return (stored, stated) => stated !== undefined || isOfDefaults(stored) || isDeclaration(writerOf(stored));
}

function keepOperatorsState(
  session: Session,
  workspace: Workspace,
  before: Element,
  ends: Ending['ends'],
  overwrite: string,
): void {
  if (isSameConfiguration(before, workspace.cib)) return;
  const { kept, ended } = keepOperations(workspace, before, { ends, advice: `end it with ${overwrite}` });
  if (ended.length > 0) session.say('warning', `this ends ${ended.join(', ')}`);
  if (kept.length > 0) session.say('warning', `left in place: ${kept.join(', ')}`);
}

/** As `load update`, for statements that a program has generated. */
export async function updateFromText(session: Session, workspace: Workspace, source: SourceText): Promise<void> {
  const { file, text, variables } = source;
  const history = await historyOf(session, workspace, await journalOf(session));
  const before = history.staged.cib;
  await applyText(session, workspace, { method: 'update', xml: false, file, variables }, text, false);
  keepOperatorsState(session, workspace, before, endsByLoad(history), '`unset`');
  workspace.claim(claimOf({ kind: 'load', method: 'update' }, before, workspace.cib));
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
