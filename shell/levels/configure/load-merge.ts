/** Stages a file's statements without reverting the changes that others made after it was saved. */

import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Side } from '../../../cib/merge/conflict.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView, sectionIn } from '../../../cib/view/view.js';
import { type Element, equal, positionOf } from '../../../cib/xml/element.js';
import type { FileBase } from '../../../lib/editing/journal.js';
import { outdatedFile, revertsOfCopies, revisionIn } from '../../../lib/editing/journal.js';
import {
  type ConfiguredObject,
  changedObjects,
  differingObjects,
  normalized,
  objectKey,
  objectName,
  objectsOf,
} from '../../../lib/editing/objects.js';
import {
  ConfigurationEditor,
  discardWarnings,
  type Edits,
  editable,
  Reconciler,
  Workspace,
} from '../../../lib/editing/workspace.js';
import { conflictPolicy } from '../../change/settings.js';
import type { Session } from '../../session.js';

interface SavedLoad {
  readonly file: string;
  readonly base: FileBase;
  /** The journal's note for the earlier loads, which are part of that base. */
  readonly note: string;
  /** The command line, quoted in hints. */
  readonly line: string;
  /** The file may refer to objects that it does not define. */
  readonly isPartial: boolean;
  readonly prefer: Side | undefined;
  /** Put the file's statements into a configuration. */
  loadInto(workspace: Workspace): Promise<void>;
}

/**
 * @returns false, with nothing staged, if the file is an unedited backup
 * @throws Conflicting, with nothing staged
 */
export async function mergeSaved(session: Session, load: SavedLoad): Promise<boolean> {
  const { file, line, prefer, note } = load;
  const { cib: base, wasWritten } = load.base;
  const workspace = await session.workspace();
  if (!session.options.force) await refuseOtherCopy(load, workspace);
  if (isSameConfiguration(base, workspace.base)) return load.loadInto(workspace).then(() => true);
  const onBase = await loadOnBase(load);
  if (onBase && !wasWritten && differingObjects(normalized(base), normalized(onBase.cib)).length === 0) return false;
  const edits = onBase && !workspace.isChanged ? onBase : await editsOfPresent(load, base, workspace);
  const { cib } = edits;
  const since = `since it was saved at revision ${revisionIn(base)}`;
  const merged = await new Reconciler(
    await session.cib(),
    { base: edits.base, cib, renames: edits.renames, shadow: note },
    {
      ...(await conflictPolicy(session, line, prefer)),
      problem: `${file} conflicts with changes made ${since}; nothing was loaded`,
    },
  ).merge(workspace.base);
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
  return true;
}

/** @throws CibError if the file may revert the load of another copy of the same export */
async function refuseOtherCopy(load: SavedLoad, workspace: Workspace): Promise<void> {
  const { file, line, base } = load;
  if (!base.fromElsewhere?.length) return;
  const { cib } = (await loadOnBase(load)) ?? (await editsOfPresent(load, base.cib, workspace));
  const reverts = revertsOfCopies(base, cib);
  if (reverts.isOutdated) throw outdatedFile(file, reverts, `\`${line} overwrite\``);
}

/** The file's edits of its base; undefined if it refers to objects that were created after the save. */
async function loadOnBase({ base, loadInto, isPartial }: SavedLoad): Promise<Workspace | undefined> {
  const workspace = new Workspace(base.cib);
  try {
    await loadInto(workspace);
    return workspace;
  } catch (error) {
    if (!isPartial || !(error instanceof CibError)) throw error;
    return undefined;
  }
}

/** Applies the file to the current configuration, which may have staged edits. */
async function editsOfPresent({ loadInto }: SavedLoad, base: Element, present: Workspace): Promise<Edits> {
  const { ids } = new Workspace(base);
  const mine = new Workspace(present.cib);
  await loadInto(mine);
  // Add resources created after the save to the base, so that the merge does not see both sides creating them.
  const extended = base.clone();

  for (const resource of sectionIn(present.base, 'resources')?.elements() ?? []) {
    const isAddedSinceSave = [...resource.walk()].every(({ id }) => id === undefined || !ids.has(id));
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
