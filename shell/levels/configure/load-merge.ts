/** Stages a file's statements without reverting the changes that others made after it was saved. */

import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Side } from '../../../cib/merge/conflict.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView, sectionIn } from '../../../cib/view/view.js';
import { type Element, equal, positionOf } from '../../../cib/xml/element.js';
import { revisionIn } from '../../../lib/editing/journal.js';
import {
  type ConfiguredObject,
  changedObjects,
  objectKey,
  objectName,
  objectsOf,
} from '../../../lib/editing/objects.js';
import { overwrittenBy } from '../../../lib/editing/shadow.js';
import {
  ConfigurationEditor,
  discardWarnings,
  type Edits,
  editable,
  Reconciler,
  Workspace,
} from '../../../lib/editing/workspace.js';
import { conflictPolicy } from '../../change/settings.js';
import { rememberSaved, type SavedFile } from '../../drafts/saved.js';
import type { Session } from '../../session.js';

interface SavedLoad {
  readonly file: string;
  readonly saved: SavedFile;
  /** The command line, quoted in hints. */
  readonly line: string;
  /** The file may refer to objects that it does not define. */
  readonly isPartial: boolean;
  readonly prefer: Side | undefined;
  /** Put the file's statements into a configuration. */
  loadInto(workspace: Workspace): Promise<void>;
}

/** @throws Conflicting, with nothing staged */
export async function mergeSaved(session: Session, load: SavedLoad): Promise<void> {
  const { file, line, prefer } = load;
  const saved = { ...load.saved, applied: undefined };
  const workspace = await session.workspace();
  const base = await baseOf(session, saved, workspace.base);
  if (isSameConfiguration(base, workspace.base)) {
    await load.loadInto(workspace);
    return rememberSaved(session, file, { ...saved, base, staged: workspace.cib.clone() });
  }
  const edits = await editsOf(load, base, workspace);
  const { cib } = edits;
  const since = `since it was saved at revision ${revisionIn(base)}`;
  const merged = await new Reconciler(await session.cib(), edits, {
    ...(await conflictPolicy(session, line, prefer)),
    problem: `${file} conflicts with changes made ${since}; nothing was loaded`,
  }).merge(workspace.base);
  const result = editable(workspace.base, merged.cib);
  const changed = changedObjects(workspace.cib, result).filter(({ change }) => change !== 'delete');
  workspace.edit((editor) => {
    editor.cib.child('configuration')?.remove();
    editor.cib.insert((result.child('configuration') as Element).clone(), 0);
    return changed.map(({ id }) => id);
  });
  for (const text of discardWarnings(merged)) session.say('warning', text);
  const kept = changedObjects(cib, result).map(objectName);
  if (kept.length > 0) {
    session.say('warning', `${file} was merged with changes made ${since}: ${kept.join(', ')}`);
    session.say('warning', `to load the file as it is: ${line} overwrite`);
  }
  // Edits on an extended base include objects that are not in the file.
  return rememberSaved(session, file, { ...saved, base, staged: edits.base === base ? cib : undefined });
}

/** Edits that were committed are part of the base, so that the file can be edited and loaded again. */
async function baseOf(session: Session, { base, staged, hasCommitted }: SavedFile, current: Element): Promise<Element> {
  if (!staged) return base;
  const client = await session.cib();
  const wouldChange = async (edits: Edits, prefer: Side): Promise<boolean> =>
    changedObjects(current, (await new Reconciler(client, edits, { prefer }).merge(current)).cib).length > 0;
  // A commit is atomic: if any of the edits is in effect, the missing ones were reverted afterwards.
  // If no commit was recorded, an edit that is in effect was made independently of this file.
  const isCommitted =
    !(await wouldChange({ base, cib: staged }, 'mine')) ||
    (hasCommitted && (await wouldChange({ base: staged, cib: base }, 'theirs')));
  return isCommitted ? editable(base, staged) : base;
}

/**
 * Apply the file to its saved base. Use the current configuration instead if edits are staged, or if the file refers
 * to objects created after the save.
 */
async function editsOf({ loadInto, isPartial }: SavedLoad, base: Element, present: Workspace): Promise<Edits> {
  const onBase = new Workspace(base);
  if (!present.isChanged) {
    try {
      await loadInto(onBase);
      return onBase;
    } catch (error) {
      if (!isPartial || !(error instanceof CibError)) throw error;
    }
  }
  const mine = new Workspace(present.cib);
  await loadInto(mine);
  // Add resources created after the save to the base, so that the merge does not see both sides creating them.
  const extended = base.clone();

  for (const resource of sectionIn(present.base, 'resources')?.elements() ?? []) {
    const isAddedSinceSave = [...resource.walk()].every(({ id }) => id === undefined || !onBase.ids.has(id));
    if (isAddedSinceSave && mine.find(resource.id ?? '')) sectionIn(extended, 'resources')?.append(resource.clone());
  }
  rebaseStagedObjects(extended, present, mine.cib);
  return { base: extended, cib: mine.cib };
}

/**
 * Staged edits that the file leaves unchanged were made on the current configuration, so put that version of their
 * objects into `base`. Otherwise an edit that restores the saved state would count as no change, and be lost.
 */
function rebaseStagedObjects(base: Element, present: Workspace, loaded: Element): void {
  const topLevel = (cib: Element): Map<string, ConfiguredObject> =>
    new Map(
      objectsOf(cib)
        .filter(({ element }) => !resourceView(element).parent)
        .map((each) => [objectKey(each), each]),
    );
  const isSame = (a?: ConfiguredObject, b?: ConfiguredObject): boolean =>
    a && b ? equal(a.element, b.element) : a === b;
  const saved = topLevel(base);
  const staged = topLevel(present.cib);
  const mine = topLevel(loaded);
  const topLevelAncestors = new Map(
    objectsOf(base).map(({ element }) => [`${element.name} ${element.id}`, resourceView(element).top.element]),
  );
  const editor = new ConfigurationEditor(base);
  for (const [key, current] of topLevel(present.base)) {
    if (isSame(current, staged.get(key)) || !isSame(staged.get(key), mine.get(key))) continue;
    const { element, kind } = current;
    const old = saved.get(key)?.element;
    // Skip a resource that moved to another container after the save: the base would contain it twice.
    if (element.some(({ name, id }) => (topLevelAncestors.get(`${name} ${id}`) ?? old) !== old)) continue;
    const parent = editor.section(kind.section);
    parent.insert(element.clone(), old ? positionOf(old) : parent.children.length);
    old?.remove();
  }
}

/**
 * Warn if the staged edits overwrite changes made after the file was saved or last applied. Restoring a deleted object
 * does not count.
 */
export function warnOfOverwritten(session: Session, file: string, saved: SavedFile, staged: Workspace): void {
  const base = saved.applied ?? ((saved.hasCommitted && saved.staged) || saved.base);
  const event = saved.applied ? 'applied' : 'saved';
  const existing = new Set(objectsOf(staged.base).map(objectName));
  const names = overwrittenBy(staged.cib, base, staged.base).filter((name) => existing.has(name));
  if (names.length > 0)
    session.say('warning', `${file} overwrites changes made since it was ${event}: ${names.join(', ')}`);
}
