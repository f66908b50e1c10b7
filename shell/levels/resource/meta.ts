import { releaseHolds } from '../../../cib/merge/holds.js';
import { holderOf, holdsEndedBy, overridesOf, plainPairs } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import {
  clonedIn,
  dropEmptySets,
  membersWith,
  oppositeOf,
  removePairs,
  setAttribute,
  unshareMeta,
} from '../../../lib/editing/edits.js';
import type { ConfiguredObject } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import type { Session } from '../../session.js';
import { editNow } from '../edits.js';
import { resourceNotFound, resourcesOf, selectResources } from '../selector.js';

/**
 * Set a meta-attribute on the selected resources. Conflicting settings of their members are removed if the user agrees.
 * @returns false on failure, which has been reported
 */
export const setMeta = (session: Session, words: readonly string[], name: string, value: string): Promise<boolean> =>
  editNow(session, async (workspace) => {
    const holders = new Set<string>();
    const resources = selectResources(workspace, words, 'templates').map((id) => {
      const [resource] = resourcesOf(workspace, id);
      if (!resource) throw resourceNotFound(id);
      return resource;
    });
    for (const resource of resources) holders.add(await setOne(session, workspace, resource, name, value));
    for (const id of holders) {
      const owner = workspace.findResource(id)?.element as Element;
      for (const text of overridesOf({ owner, kind: 'meta_attributes', name, value })) session.say('warning', text);
    }
    return true;
  });

/** @returns the id of the resource that got the attribute */
async function setOne(
  session: Session,
  workspace: Workspace,
  object: ConfiguredObject,
  name: string,
  value: string,
): Promise<string> {
  const id = holderOf(object.element).id ?? '';
  const wasHeld = endHolds(workspace, id, name);
  const holder = workspace.findResource(id)?.element as Element;
  const opposite = oppositeOf(name);
  const policy = (await session.preferences()).get('core.manage_children');
  const confirmRemoval = async (question: string) =>
    policy === 'always' || (policy === 'ask' && (await session.ask(question)));
  const cleared: [id: string, name: string][] = clonedIn(holder).map((child) => [child.id ?? '', name]);
  const clear = async (element: Element, attribute: string, ok: Promise<boolean>) => {
    if (await ok) cleared.push([element.id ?? '', attribute]);
  };
  if (policy !== 'never') {
    for (const member of opposite === undefined ? [] : membersWith(holder, opposite)) {
      const question = `'${name}' conflicts with '${opposite}' attribute. Remove '${opposite}' for child resource ${member.id}?`;
      await clear(member, opposite as string, confirmRemoval(question));
    }
    for (const member of membersWith(holder, name)) {
      await clear(member, name, confirmRemoval(`Do you want to override '${name}' for child resource ${member.id}?`));
    }
  }
  if (opposite !== undefined && plainPairs(holder, 'meta_attributes', opposite).length > 0) {
    const question = `'${name}' conflicts with '${opposite}' attribute. Remove '${opposite}' for resource ${holder.id}?`;
    await clear(holder, opposite, session.ask(question));
  }
  workspace.edit((editor) => {
    // A removed id is not reused in the same edit, as in crmsh.
    const used = editor.ids;
    const target = editor.findResource(id)?.element as Element;
    // pcs leaves an empty set behind, and an ACL may forbid replacing it.
    const reused = target.elements('meta_attributes').find(({ children }) => children.length === 0);
    for (const [owner, attribute] of cleared) {
      const element = editor.findResource(owner)?.element;
      if (!element) continue;
      for (const remark of unshareMeta(editor, element, attribute)) session.say('info', remark);
      removePairs(element, attribute);
    }
    if (!wasHeld) dropEmptySets(editor, target, reused);
    setAttribute(target, 'meta_attributes', [name, value], used);
    return [id];
  });
  return id;
}

/**
 * Release temporary stops first, so that prompts cover only the members' own settings. Emptied attribute sets are
 * kept, because an ACL may forbid deleting them.
 */
function endHolds(workspace: Workspace, id: string, name: string): boolean {
  const holdsIn = (configuration: Pick<Workspace, 'findResource'>): Element[] =>
    holdsEndedBy(configuration.findResource(id)?.element as Element, 'meta_attributes', name);
  if (holdsIn(workspace).length === 0) return false;
  workspace.edit((editor) => {
    releaseHolds(holdsIn(editor), true);
    return [id];
  });
  return true;
}
