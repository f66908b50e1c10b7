/** Operations that a primitive takes from a template or shares by `id-ref`, for commands that change one of them. */

import { inheritedOperations, overrideKey, resourceView } from '../../../cib/view/view.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { assignIds, withoutIds } from '../objects/identity.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';
import type { Remark } from './remove.js';
import type { Workspace } from './workspace.js';

const templateListOf = (configuration: Configuration, primitive: Element): Element | undefined =>
  configuration.findResource(primitive.get('template') ?? '')?.element.child('operations');

export const templateOperations = (configuration: Configuration, primitive: Element): Element[] =>
  templateListOf(configuration, primitive)?.elements('op') ?? [];

/**
 * Give a primitive its own copies of the operations that it inherits or shares, without changing their effect.
 * Changes the elements directly, and leaves the primitive's copies without ids.
 * @param name only the inherited operations of this name
 * @returns its `operations` element
 */
export function ownOperations(
  editor: ConfigurationEditor,
  primitive: Element,
  name: string | undefined,
  remark: Remark,
): Element {
  unshareOperations(editor, primitive, remark);
  const list = primitive.child('operations') ?? primitive.append(new Element('operations'));
  unshareReferrers(editor, list, remark);
  for (const op of inheritedOperations(templateOperations(editor, primitive), list.elements('op'))) {
    if (name === undefined || op.get('name') === name) list.append(withoutIds(op));
  }
  return list;
}

/** Whether a resource needs its own copies of inherited or shared operations before one of this name can change. */
export function needsOwnOperations(resource: Element, name: string): boolean {
  const { operations, template } = resourceView(resource);
  // A new list would replace a referenced one, but only the template's operations of the same name.
  return operations.some((op) => !op.isOwn && (op.name === name || op.element.parent?.parent !== template));
}

/** Changes a resource's operations of one name. It first gets its own copies of those that it inherits or shares. */
export function editOperations(
  workspace: Workspace,
  id: string,
  name: string,
  remark: Remark,
  change: (editor: ConfigurationEditor, resource: Element) => void,
): void {
  const find = (configuration: Configuration): Element =>
    (configuration.findResource(id) ?? configuration.find(id))?.element as Element;
  const copies = needsOwnOperations(find(workspace), name);
  workspace[copies ? 'edit' : 'editInPlace']((editor) => {
    if (copies) {
      ownOperations(editor, find(editor), name, remark);
      assignIds(find(editor), undefined, editor.ids);
    }
    change(editor, find(editor));
    return [id];
  });
}

/** Replace a reference to shared operations with copies of them. Every resource keeps the operations that it has. */
export function unshareOperations(editor: ConfigurationEditor, resource: Element, remark: Remark): void {
  const own = resource.child('operations');
  const reference = (own ?? templateListOf(editor, resource))?.get('id-ref');
  if (reference === undefined) return;
  const shared = [...editor.cib.walk()].find(({ name, id }) => name === 'operations' && id === reference);
  const list = own ?? resource.append(new Element('operations'));
  const copies = shared?.elements('op').map(withoutIds) ?? [];
  const unused = list.elements('op');
  list.unset('id-ref');
  unshareReferrers(editor, list, remark);
  for (const heir of usersOf(editor, resource).filter(extendsTemplate)) {
    const kept = inheritedOperations(unused, heir.child('operations')?.elements('op') ?? []).map(withoutIds);
    if (addInstead(editor, heir, kept, copies))
      remark(`${heir.id} keeps its operations, and inherits none from ${resource.id}`);
  }
  for (const op of unused) op.remove();
  addInstead(editor, resource, copies, templateOperations(editor, resource));
  remark(`${resource.id} now has its own copy of the shared operations ${reference}`);
}

/** The primitives of a template. */
const usersOf = (configuration: Configuration, { name, id = '' }: Element): Element[] =>
  name === 'template' ? configuration.referrersOf(id).filter((each) => each.get('template') === id) : [];

/** Such a primitive inherits the operations that are stored in its template, but not those that the template refers to. */
const extendsTemplate = (primitive: Element): boolean => primitive.child('operations')?.has('id-ref') === false;

/** Give their own copies to the resources that get their operations through a reference to this list. */
function unshareReferrers(editor: ConfigurationEditor, list: Element, remark: Remark): void {
  for (const referrer of editor.referrersOf(list.id ?? '').filter(({ name }) => name === 'operations')) {
    const resource = referrer.parent as Element;
    const users = usersOf(editor, resource);
    // Copies in the template would also reach the primitives that extend it.
    const affected = users.some(extendsTemplate) ? users.filter((each) => !each.child('operations')) : [resource];
    for (const each of affected) unshareOperations(editor, each, remark);
  }
}

/**
 * Add operations to a resource, and override those that it must not inherit by operations without an effect.
 * @returns whether the resource has changed
 */
function addInstead(
  editor: ConfigurationEditor,
  resource: Element,
  added: readonly Element[],
  unwanted: readonly Element[],
): boolean {
  const list = resource.child('operations') as Element;
  const count = list.children.length;
  for (const op of added) list.append(op);
  for (const op of unwanted) {
    if (list.elements('op').some((each) => overrideKey(each) === overrideKey(op))) continue;
    const override = list.append(new Element('op', { name: op.get('name') ?? '', interval: '0' }));
    const role = op.get('role');
    if (role !== undefined) override.set('role', role);
  }
  assignIds(resource, undefined, editor.ids);
  return list.children.length > count;
}

/** Remove the operations in `among` that duplicate the template's, so that the primitive inherits them again. */
export function dropTemplateCopies(configuration: Configuration, primitive: Element, among: readonly Element[]): void {
  const own = primitive.child('operations')?.elements('op') ?? [];
  const inherited = templateOperations(configuration, primitive);
  for (const key of new Set(among.map(overrideKey))) {
    const [copies = [], originals = []] = [own, inherited].map((ops) => ops.filter((op) => overrideKey(op) === key));
    const isCopied = (op: Element): boolean => copies.some((copy) => equal(withoutIds(copy), withoutIds(op)));
    if (copies.length === originals.length && originals.every(isCopied)) for (const copy of copies) copy.remove();
  }
}
