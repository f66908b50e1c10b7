import { CibError, throwAll } from '../../../cib/result/error.js';
import { versionOf } from '../../../cib/schema/versions.js';
import { completeIntervals } from '../../../daemon/agents/advise.js';
import { CONTAINERS } from '../elements.js';
import { NODE } from '../kinds.js';
import { type ConfiguredObject, type DraftObject, idOf, objectsOf, type PlacedDraft } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { isConstraint } from './constraints.js';
import { keepHidden } from './hidden.js';
import { modernized } from './modern.js';
import { create, isOptions, releaseMembers, replace } from './put.js';
import { describe, hanging, type Remark, remove } from './remove.js';
import type { Workspace } from './workspace.js';

/**
 * Make the configuration, or a part of it, say what the drafts say: new objects are created, known
 * ones replaced.
 * @param part objects that the drafts stand for: those of them that no draft names are removed
 * @param remark takes what else changed, once the update has succeeded
 * @param adding sets of options keep what the drafts do not name
 * @returns the objects that were deleted with others, although the drafts name them or do not stand for them
 */
export function update(
  workspace: Workspace,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  remark: Remark,
  adding = false,
): readonly ConfiguredObject[] {
  let outcome: Outcome = { changed: [], remarks: [], lost: [] };
  workspace.edit((editor) => {
    outcome = updateThrough(editor, written, part, adding);
    return outcome.changed;
  });
  for (const text of outcome.remarks) remark(text);
  return outcome.lost;
}

interface Outcome {
  readonly changed: readonly string[];
  readonly remarks: readonly string[];
  readonly lost: readonly ConfiguredObject[];
}

/** As `update`, inside an edit. */
export function updateThrough(
  editor: ConfigurationEditor,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  adding: boolean,
): Outcome {
  const drafts = written.flatMap((draft) => modernized(draft, editor.cib.get('validate-with')));
  const needsValues = Number(versionOf(editor.cib.get('validate-with'))) >= 4;
  const named = new Set<string>();
  for (const draft of drafts) {
    const key = keyOf({ kind: draft.kind, id: idOf(draft.kind, draft.element) });
    if (named.has(key)) throw new CibError('EEXIST', `Duplicate ${key}`, { line: draft.line });
    named.add(key);
    located(draft.line, () => keepHidden(editor, draft.element));
    if (needsValues) located(draft.line, () => checkValues(draft));
    completeIntervals(draft.element);
  }
  const wanted = objectsByKey(drafts);
  const gone = part.filter((object) => !wanted.has(keyOf(object)));
  const expected = new Map([...editor.objects.map((object) => [keyOf(object), object] as const), ...wanted]);
  for (const object of gone) expected.delete(keyOf(object));
  const remarks = new Set<string>();
  const changed = putAll(editor, drafts, gone, (text) => remarks.add(text), adding);
  const lost: ConfiguredObject[] = [];
  for (const object of expected.values()) {
    // An object may go with another and then be made anew.
    if (existingOf(editor, object)) remarks.delete(hanging(object));
    else lost.push(object);
  }
  const shrunk = [...editor.changed].flatMap((id) => editor.findResource(id) ?? []);
  for (const object of shrunk.filter(({ element }) => !isConstraint(element))) {
    remarks.add(`${describe(object)} updated: its references to deleted objects were removed`);
  }
  return { changed, remarks: [...new Set([...remarks, ...lost.map(hanging)])], lost };
}

/** From schema 4.0, every attribute has a value. The schema's own error names neither the word nor the line. */
function checkValues({ kind, element }: DraftObject): void {
  for (const pair of element.walk()) {
    const name = pair.name === 'nvpair' && !pair.has('value') && !pair.has('id-ref') && pair.get('name');
    if (!name) continue;
    const asId = isOptions(kind) ? `, or '${name}:' as the id of the set` : '';
    throw new CibError('EINVAL', `${kind.name}: '${name}' has no value: expected ${name}=<value>${asId}`);
  }
}

/** The objects of drafts. Read from XML, an object may bring resources with it. */
export function objectsByKey(drafts: readonly DraftObject[]): Map<string, ConfiguredObject> {
  const objects = drafts.flatMap(({ kind, element }) => [
    { kind, id: idOf(kind, element), element },
    ...objectsOf(element),
  ]);
  return new Map(objects.map((object) => [keyOf(object), object]));
}

/** @returns the ids of the drafts; `editor.changed` gets those of the objects that changed as a consequence */
function putAll(
  editor: ConfigurationEditor,
  drafts: readonly PlacedDraft[],
  gone: readonly ConfiguredObject[],
  remark: Remark,
  adding: boolean,
): string[] {
  // What holds resources goes before they are put elsewhere, and what is only held goes last.
  const goesFirst = ({ element }: ConfiguredObject) => isConstraint(element) || CONTAINERS.has(element.name);
  remove(editor, idsOf(gone.filter(goesFirst)), remark);
  for (const draft of drafts) release(editor, draft);
  const changed: string[] = [];
  const errors: CibError[] = [];
  for (const draft of [...drafts].sort((a, b) => a.kind.rank - b.kind.rank)) {
    try {
      changed.push(located(draft.line, () => putOne(editor, draft, remark, adding)));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.push(error);
    }
  }
  throwAll(errors);
  for (const id of changed) editor.changed.delete(id);
  remove(editor, idsOf(gone.filter((object) => !goesFirst(object) && editor.find(object.id))), remark);
  return changed;
}

/** What a container gives up, another may take, whichever of them comes first. */
function release(editor: ConfigurationEditor, { kind, element }: DraftObject): void {
  const existing = CONTAINERS.has(element.name) ? editor.findResource(idOf(kind, element)) : undefined;
  if (existing?.kind !== kind) return;
  releaseMembers(editor, existing.element, new Set(element.elements().map(({ id }) => id)));
}

const idsOf = (objects: readonly ConfiguredObject[]): string[] => objects.map(({ id }) => id);

/** A failure names the line it comes from. */
function located<T>(line: number, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof CibError) || error.place.line !== undefined) throw error;
    throw new CibError(error.code, error.message, { ...error.place, line }, error.details);
  }
}

/** Nodes may have the id of a resource. */
const keyOf = ({ kind, id }: Pick<ConfiguredObject, 'kind' | 'id'>): string =>
  `${kind === NODE ? 'node' : 'resource'}: ${id}`;

const existingOf = (editor: ConfigurationEditor, { kind, id }: Pick<ConfiguredObject, 'kind' | 'id'>) =>
  kind === NODE ? editor.findNode(id) : editor.findResource(id);

function putOne(editor: ConfigurationEditor, draft: DraftObject, remark: Remark, adding: boolean): string {
  const existing = existingOf(editor, { kind: draft.kind, id: idOf(draft.kind, draft.element) });
  if (existing?.kind !== draft.kind || (adding && isOptions(draft.kind))) return create(editor, draft, remark);
  return replace(editor, draft, existing, remark);
}
