import { ATTRIBUTE_SETS } from '../../cib/document/elements.js';
import { isSameConfiguration } from '../../cib/merge/configuration.js';
import { holdsIn, isRemovalHold, withoutHolds } from '../../cib/merge/holds.js';
import { mergeOrder } from '../../cib/merge/order.js';
import { ownId } from '../../cib/references/names.js';
import { CibError, throwAll } from '../../cib/result/error.js';
import { otherCloneId } from '../../cib/view/view.js';
import type { Element, Node } from '../../cib/xml/element.js';
import { type OnForceable, type Remark, updateThrough } from '../../lib/editing/edits.js';
import {
  areCompeting,
  type ConfiguredObject,
  defaultAttributesOf,
  idOf,
  NODE,
  type PlacedDraft,
  PRIMITIVE,
  PROPERTY,
} from '../../lib/editing/objects.js';
import { Configuration, existingOf, type Workspace } from '../../lib/editing/workspace.js';
import { childrenOf, sameOrder } from './children.js';
import { hasMaintained, isAgentConstraint, keepMaintained, type Ownership, possibleState } from './maintained.js';
import { type Ending, keepLeftovers, type Operations, reconcileOperations } from './operations.js';

export interface Declaration extends Ending {
  /** Whether the files of the last `apply` did not state this value. */
  isNew(pair: Element): boolean;
}

/**
 * Make the configuration match the drafts. Nodes are never deleted, because the cluster manages them.
 * @param part the objects that the drafts replace
 */
export function declare(
  workspace: Workspace,
  drafts: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  declaration: Declaration,
  onDangling?: OnForceable,
): Operations {
  // A transaction of the library may have staged edits already.
  const before = workspace.cib;
  const omitted = omitMissingMembers(workspace, drafts);
  onDangling?.([], omitted);
  updateKeepingState(workspace, drafts, part, possibleState(workspace), { onDangling });
  return keepOperations(workspace, before, declaration, (current, desired) => {
    const finish = (cib: Element, storesStated: Declaration['isNew']): Element => {
      keepLeftovers(current, cib, storesStated);
      revertCosmeticChanges(workspace.base, cib);
      return cib;
    };
    // The next `apply` reads from the history what this one has stated. See docs/design/merge.md.
    const writes = !isSameConfiguration(workspace.base, finish(desired.clone(), declaration.isNew));
    finish(desired, () => writes);
  });
}

/**
 * Puts the states of operators back into the staged edits.
 * @param before the configuration that has them
 */
export function keepOperations(
  workspace: Workspace,
  before: Element,
  ending: Ending,
  finish?: (current: Element, desired: Element) => void,
): Operations {
  let operations: Operations = { kept: [], ended: [] };
  const current = withoutHolds(before, isRemovalHold);
  workspace.edit((editor) => {
    operations = reconcileOperations(current, editor.cib, ending);
    finish?.(current, editor.cib);
    editor.reindex();
    return [];
  });
  return operations;
}

/**
 * The resources that another command has stopped in order to delete or rename them, and that the edits keep without
 * that stop. It is not an operator's stop: ending it makes the other command fail, so the later command wins.
 */
export function cancelledRemovals(workspace: Workspace): string[] {
  const ids = holdsIn(workspace.base).flatMap((pair) => (isRemovalHold(pair) && pair.parent?.parent?.id) || []);
  return ids.filter((id) => workspace.findResource(id)?.element.some(isRemovalHold) === false);
}

interface UpdateOptions {
  readonly adding?: boolean;
  readonly remark?: Remark;
  readonly onDangling: OnForceable | undefined;
}

/**
 * As `update`, but never deletes nodes, and never deletes, changes or recreates agent-maintained state.
 * @returns names of the constraints and attributes whose current values override the drafts
 */
export function updateKeepingState(
  workspace: Workspace,
  drafts: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  ownerOf: Ownership,
  { adding = false, remark = () => {}, onDangling = throwAll }: UpdateOptions,
): string[] {
  const before = new Configuration(workspace.cib);
  const declared = new Set(drafts.map(({ kind, element }) => idOf(kind, element)));
  const omitted = part.filter(({ id }) => !declared.has(id));
  const emptied = omitted
    .filter(({ kind, element }) => kind === PROPERTY && hasMaintained(element, ownerOf))
    .map(({ kind, element }) => ({ kind, element: element.cloneShallow(), line: 0 }));
  // Ignore the file's agent constraints on existing resources. Keep them for a resource being restored, which has no
  // newer state.
  const outdated = drafts.filter(({ element }) => isAgentConstraint(element) && before.find(element.get('rsc') ?? ''));
  const stated = [...drafts.filter((draft) => !outdated.includes(draft)), ...emptied];
  const replaced = part.filter(({ kind, element }) => kind !== NODE && !isAgentConstraint(element));
  let remarks: readonly string[] = [];
  workspace.edit((editor) => {
    const outcome = updateThrough(editor, stated, replaced, { method: adding ? 'add' : 'replace', onDangling });
    remarks = outcome.remarks;
    return outcome.changed;
  });
  for (const text of remarks) remark(text);
  const kept = [
    ...omitted.filter(({ id, element }) => isAgentConstraint(element) && workspace.find(id)).map(({ id }) => id),
    ...outdated.map(({ kind, element }) => idOf(kind, element)).filter((id) => !workspace.find(id)),
  ];
  const hadResources = before.ofKind(PRIMITIVE.name).length > 0;
  workspace.edit((editor) => {
    for (const { kind, id, element } of [NODE, PROPERTY, PRIMITIVE].flatMap(({ name }) => editor.ofKind(name))) {
      const current = kind === NODE ? before.findNode(id) : before.findResource(id);
      if (current?.kind === kind) kept.push(...keepMaintained(current.element, element, ownerOf));
      else if (kind === PROPERTY && hadResources && hasMaintained(element, ownerOf)) {
        kept.push(...keepMaintained(element.cloneShallow(), element, ownerOf));
        if (!element.child('nvpair')) element.remove();
      }
    }
    return [];
  });
  return [...new Set(kept)];
}

/**
 * Removes from the drafts of existing tags each new member that nothing defines.
 * A deletion takes its resource out of the tags. Applying the same files again must not put it back.
 * @returns a warning for each
 */
function omitMissingMembers(configuration: Configuration, drafts: readonly PlacedDraft[]): CibError[] {
  const elements = drafts.map(({ element }) => element);
  let stated: ReadonlySet<string | undefined> | undefined;
  const isStated = (id: string): boolean => {
    stated ??= new Set(elements.flatMap((element) => [...element.walk()].map(ownId)));
    return stated.has(id);
  };
  const exists = (id: string): boolean =>
    configuration.ids.has(configuration.actualId(id)) || isStated(id) || otherCloneId(elements, id) !== undefined;
  return drafts.flatMap((draft) => {
    const { element, file, line } = draft;
    const current = element.name === 'tag' ? existingOf(configuration, draft)?.element : undefined;
    if (!current) return [];
    const members = element.elements('obj_ref');
    const missing = members.filter(({ id = '' }) => !current.child('obj_ref', id) && !exists(id));
    // A tag cannot be empty.
    if (missing.length === members.length) return [];
    for (const member of missing) member.remove();
    const place = { line, ...(file !== undefined && { file }) };
    return missing.map(
      ({ id }) => new CibError('ENXIO', `tag ${element.id} refers to '${id}', which does not exist`, place),
    );
  });
}

/** Elements in which the order of the members has a meaning. */
const ORDERED: ReadonlySet<string> = new Set([
  'group',
  'resource_set',
  'rsc_order',
  'rsc_colocation',
  'fencing-topology',
  'recipient',
]);

/**
 * Revert cosmetic changes in a new version of a tree: insignificant reordering of attributes, children and comments,
 * and the omission of explicit defaults.
 */
function revertCosmeticChanges(before: Element, after: Element): void {
  const defaults = defaultAttributesOf(after) ?? [];
  for (const [name, value] of defaults) if (before.get(name) === value && !after.has(name)) after.set(name, value);
  const names = inFormerOrder(before.attributeNames(), after.attributeNames());
  const values = names.flatMap((name) => [name, after.get(name) as string]);
  after.flat.splice(0, after.flat.length, ...values);
  const old = childrenOf(before);
  const current = childrenOf(after);
  for (const [key, node] of current) {
    const was = old.get(key);
    if (node.kind === 'element' && was?.kind === 'element') revertCosmeticChanges(was, node);
  }
  const order = inFormerOrder([...old.keys()], [...current.keys()]).map((key) => current.get(key) as Node);
  if (order.every((node, at) => node === after.children[at]) || changesPrecedence(after, order)) return;
  if (ORDERED.has(after.name) && !sameOrder(membersAmong(order), membersAmong(after.children))) return;
  after.children.splice(0, after.children.length, ...order);
}

const inFormerOrder = (former: readonly string[], keys: readonly string[]): string[] =>
  mergeOrder({ base: former, mine: former, theirs: keys }, new Set(keys), 'mine');

function changesPrecedence(parent: Element, order: readonly Node[]): boolean {
  return [...ATTRIBUTE_SETS, 'cluster_property_set'].some((name) => {
    const sets = parent.elements(name);
    const reordered = order.filter((node) => node.kind === 'element' && node.name === name);
    return reordered.some((set, at) => set !== sets[at]) && areCompeting(sets);
  });
}

const membersAmong = (nodes: readonly Node[]): Node[] =>
  nodes.filter((node) => node.kind === 'element' && !ATTRIBUTE_SETS.has(node.name));
