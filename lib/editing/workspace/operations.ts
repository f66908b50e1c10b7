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
  for (const referrer of editor.referrersOf(list.id ?? '')) {
    if (referrer.name === 'operations') unshareOperations(editor, referrer.parent as Element, remark);
  }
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

/** Replace a reference to shared operations with copies of them. */
export function unshareOperations(editor: ConfigurationEditor, resource: Element, remark: Remark): void {
  const own = resource.child('operations');
  const reference = (own ?? templateListOf(editor, resource))?.get('id-ref');
  if (reference === undefined) return;
  const shared = [...editor.cib.walk()].find(({ name, id }) => name === 'operations' && id === reference);
  const list = own ?? resource.append(new Element('operations'));
  const copies = shared?.elements('op').map(withoutIds) ?? [];
  list.unset('id-ref');
  for (const ignored of list.elements('op')) ignored.remove();
  for (const copy of copies) list.append(copy);
  assignIds(resource, undefined, editor.ids);
  remark(`${resource.id} now has its own copy of the shared operations ${reference}`);
}

/** Remove the operations in `among` that duplicate the template's, so that the primitive inherits them again. */
export function dropTemplateCopies(configuration: Configuration, primitive: Element, among: readonly Element[]): void {
  const [own, inherited] = [
    primitive.child('operations')?.elements('op') ?? [],
    templateOperations(configuration, primitive),
  ];
  for (const key of new Set(among.map(overrideKey))) {
    const [copies = [], originals = []] = [own, inherited].map((ops) => ops.filter((op) => overrideKey(op) === key));
    const isCopied = (op: Element): boolean => copies.some((copy) => equal(withoutIds(copy), withoutIds(op)));
    if (copies.length === originals.length && originals.every(isCopied)) for (const copy of copies) copy.remove();
  }
}
