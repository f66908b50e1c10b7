import { CibError, throwAll } from '../../../cib/result/error.js';
import { completeIntervals } from '../../../daemon/agents/advise.js';
import { CONTAINERS } from '../elements.js';
import { NODE } from '../kinds.js';
import { type ConfiguredObject, type DraftObject, idOf, objectsOf, type PlacedDraft } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { isConstraint } from './constraints.js';
import { keepHidden } from './hidden.js';
import { modernized } from './modern.js';
import { create, isOptions, releaseMembers, replace } from './put.js';
import { type Remark, remove } from './remove.js';
import type { Workspace } from './workspace.js';

/**
 * Make the configuration, or a part of it, say what the drafts say: new objects are created, known
 * ones replaced.
 * @param part objects that the drafts stand for: those of them that no draft names are removed
 * @param adding sets of options keep what the drafts do not name
 */
export function update(
  workspace: Workspace,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  remark: Remark,
  adding = false,
): void {
  const drafts = written.flatMap((draft) => modernized(draft, workspace.cib.get('validate-with')));
  const named = new Set<string>();
  for (const draft of drafts) {
    const key = keyOf({ kind: draft.kind, id: idOf(draft.kind, draft.element) });
    if (named.has(key)) throw new CibError('EEXIST', `Duplicate ${key}`, { line: draft.line });
    named.add(key);
    located(draft.line, () => keepHidden(workspace, draft.element));
    completeIntervals(draft.element);
  }
  // Read from XML, an object may bring resources with it.
  const held = new Set(drafts.flatMap(({ element }) => objectsOf(element).map(keyOf)));
  const gone = part.filter((object) => !named.has(keyOf(object)) && !held.has(keyOf(object)));
  // What holds resources goes before they are put elsewhere, and what is only held goes last.
  const goesFirst = ({ element }: ConfiguredObject) => isConstraint(element) || CONTAINERS.has(element.name);
  const [first, last] = [gone.filter(goesFirst), gone.filter((object) => !goesFirst(object))];
  workspace.edit((editor) => {
    const changed: string[] = [];
    remove(editor, idsOf(first), remark);
    for (const draft of drafts) release(editor, draft);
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
    remove(editor, idsOf(last.filter((object) => editor.find(object.id))), remark);
    return changed;
  });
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
    throw new CibError(error.code, error.message, { line }, error.details);
  }
}

/** Nodes may have the id of a resource. */
const keyOf = ({ kind, id }: Pick<ConfiguredObject, 'kind' | 'id'>): string =>
  `${kind === NODE ? 'node' : 'resource'}: ${id}`;

function putOne(editor: ConfigurationEditor, draft: DraftObject, remark: Remark, adding: boolean): string {
  const id = idOf(draft.kind, draft.element);
  const existing = draft.kind === NODE ? editor.findNode(id) : editor.findResource(id);
  if (existing?.kind !== draft.kind || (adding && isOptions(draft.kind))) return create(editor, draft, remark);
  return replace(editor, draft, existing, remark);
}
