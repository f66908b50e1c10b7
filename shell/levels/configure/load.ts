import { CibError, fromFileError } from '../../../cib/result/error.js';
import { update } from '../../../lib/editing/edits.js';
import { NODE, type PlacedDraft, PRIMITIVE, PROPERTY } from '../../../lib/editing/objects.js';
import { existingOf, type Workspace } from '../../../lib/editing/workspace.js';
import { MAX_INPUT_BYTES, tooLarge } from '../../../lib/os/fs/read.js';
import { decodeContent, readText } from '../../../lib/os/fs/text.js';
import { choice, type Grammar, optional, sequence, word } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { updateKeepingState } from '../../plan/declare.js';
import { clusterState, hasMaintained, keepMaintained, knownState } from '../../plan/maintained.js';
import type { Session } from '../../session.js';
import { isXml } from '../../source/entries.js';
import type { SourceText } from '../../syntax/read.js';
import { maskAsInSnapshot } from '../secrets.js';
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
    'resolves all conflicts. Loading the file unedited reverts those changes. State that agents keep in the configuration ' +
    'is not reverted. `overwrite` loads the file as it is, without a merge and with its agent state.',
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
  const loadInto = (target: Workspace): Promise<void> => applyText(session, target, load, text, false);
  // A configuration without resources, as after `erase`, has nothing to merge with the file.
  if (resolution === 'overwrite' || workspace.ofKind(PRIMITIVE.name).length === 0) return loadInto(workspace);
  const { digestOf, findSaved } = await import('../../drafts/saved.js');
  const found = await findSaved(session, file);
  if (!found) return applyText(session, workspace, load, text, method !== 'update');
  const { saved, isRecent } = found;
  const { mergeSaved, warnOfOverwritten } = await import('./load-merge.js');
  const isEdited = saved.digest !== digestOf(text);
  if (isRecent || isEdited) {
    const line = `load ${xml ? 'xml ' : ''}${method} ${file}`;
    return mergeSaved(session, {
      file,
      saved: isEdited ? { ...saved, digest: undefined } : saved,
      line,
      isPartial: method === 'update',
      prefer: resolution,
      loadInto,
    });
  }
  await applyText(session, workspace, load, text, true);
  // A backup restores the saved state, whatever has been applied since.
  warnOfOverwritten(session, file, { ...saved, applied: undefined }, workspace);
}

export async function applyText(
  session: Session,
  workspace: Workspace,
  load: Omit<Load, 'resolution'> & Pick<SourceText, 'variables'>,
  text: string,
  keepsState: boolean,
): Promise<void> {
  const { xml, method, file, variables } = load;
  const stated = await readSources(session, workspace, [{ text, xml, file, variables, replaces: method !== 'update' }]);
  await maskAsInSnapshot(session, workspace.base, stated);
  if (method !== 'update') {
    refuseEmpty(session, stated, file);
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
