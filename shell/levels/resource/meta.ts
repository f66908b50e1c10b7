import { parseRole, Role } from '../../../cib/cluster/model/role.js';
import { releaseHolds } from '../../../cib/merge/holds.js';
import {
  hasSameValue,
  holderOf,
  holdsEndedBy,
  overridesOf,
  plainPairs,
  resourceView,
  settingsOf,
} from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import {
  clonedIn,
  dropEmptySets,
  isImplied,
  membersWith,
  oppositeOf,
  removePairs,
  setAttribute,
  unshareMeta,
} from '../../../lib/editing/edits.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import type { Intent } from '../../change/consent.js';
import { editNow } from '../../change/immediate.js';
import type { Session } from '../../session.js';
import { coveredIn, metaTargets, resourceNotFound, resourcesOf, selectResources } from '../selector.js';

interface Assignment {
  readonly name: string;
  readonly value: string;
  /** The selected members and templates, which lose their own value without a question. */
  readonly covered: ReadonlySet<string>;
}

/** Setting `target-role` by hand requests the same as the verb for that role. */
export function intentsOf(ids: readonly string[], name: string, value: string | undefined): Intent[] {
  const role = name === 'target-role' ? parseRole(value) : undefined;
  const kind = role === Role.stopped ? 'stop' : role === Role.unpromoted ? 'demote' : undefined;
  return kind ? ids.map((id) => ({ kind, id })) : [];
}

const elementOf = (workspace: Workspace, id: string): Element => workspace.findResource(id)?.element as Element;

/**
 * Set a meta-attribute on the selected resources. Conflicting settings of their other members are removed if the user agrees.
 * @returns false on failure, which has been reported
 */
export const setMeta = (session: Session, words: readonly string[], name: string, value: string): Promise<boolean> =>
  editNow(session, async (workspace) => {
    const ids = selectResources(workspace, words, 'templates');
    const unknown = ids.find((id) => resourcesOf(workspace, id).length === 0);
    if (unknown !== undefined) throw resourceNotFound(unknown);
    const covered = coveredIn(workspace, ids);
    const assignment = { name, value, covered };
    for (const id of ids) if (!covered.has(id)) await setOne(session, workspace, id, assignment);
    // A member may still have a value, as from a template that other resources use too.
    for (const id of metaTargets(workspace, ids, name))
      if (covered.has(id)) await setOne(session, workspace, id, assignment);
    const owners = ids.map((id) => holderOf(elementOf(workspace, id)));
    await warnOfOverrides(session, owners, assignment);
    return intentsOf(ids, name, value);
  });

async function warnOfOverrides(
  session: Session,
  owners: readonly Element[],
  { name, value }: Assignment,
): Promise<void> {
  const changeOf = (owner: Element) => ({ owner, kind: 'meta_attributes', name, value });
  for (const text of new Set(owners.map(changeOf).flatMap(overridesOf))) session.say('warning', text);
  const hasOtherValue = (member: Element): boolean =>
    settingsOf(member, 'meta_attributes')
      .definitions(name)
      .some((each) => each.isOwn && !each.rule && !hasSameValue(changeOf(member), each));
  const kept = owners.flatMap((owner) => membersWith(owner, name)).filter(hasOtherValue);
  if (kept.length === 0 || (await session.preferences()).get('core.manage_children') !== 'ask') return;
  const members = [...new Set(kept)].map(({ id }) => id).join(', ');
  session.say('warning', `to remove ${name} from ${members}, repeat the command with --yes`);
}

async function setOne(session: Session, workspace: Workspace, given: string, assignment: Assignment): Promise<void> {
  const { name, value, covered } = assignment;
  const id = holderOf(elementOf(workspace, given)).id ?? '';
  const wasHeld = endHolds(workspace, id, name);
  const holder = elementOf(workspace, id);
  const opposite = oppositeOf(name);
  const policy = (await session.preferences()).get('core.manage_children');
  const confirmRemoval = async (question: string) =>
    policy === 'always' || (policy === 'ask' && (await session.ask(question)));
  const cleared: [id: string, name: string][] = clonedIn(holder).map((child) => [child.id ?? '', name]);
  const clear = async (element: Element, attribute: string, ok: Promise<boolean>) => {
    if (await ok) cleared.push([element.id ?? '', attribute]);
  };
  if (policy !== 'never') {
    const parts = resourceView(holder)
      .within()
      .flatMap((part) => [part.id, part.template?.id ?? '']);
    // The same value stays: a member was stopped by itself, and a template's is meant for its later primitives too.
    const isKept = (part: string): boolean =>
      settingsOf(elementOf(workspace, part), 'meta_attributes').usual(name)?.toLowerCase() === value.toLowerCase();
    for (const part of new Set(parts))
      if (part !== id && covered.has(part) && !isKept(part)) cleared.push([part, name]);
    for (const member of opposite === undefined ? [] : membersWith(holder, opposite)) {
      const question = `'${name}' conflicts with '${opposite}' attribute. Remove '${opposite}' for child resource ${member.id}?`;
      await clear(member, opposite as string, confirmRemoval(question));
    }
    for (const member of membersWith(holder, name).filter((each) => !covered.has(each.id ?? ''))) {
      await clear(member, name, confirmRemoval(`Do you want to override '${name}' for child resource ${member.id}?`));
    }
  }
  if (opposite !== undefined && plainPairs(holder, 'meta_attributes', opposite).length > 0) {
    const question = `'${name}' conflicts with '${opposite}' attribute. Remove '${opposite}' for resource ${holder.id}?`;
    await clear(holder, opposite, session.ask(question));
  }
  workspace.editInPlace((editor) => {
    const target = editor.findResource(id)?.element as Element;
    // pcs leaves an empty set behind, and an ACL may forbid replacing it.
    const reused = target.elements('meta_attributes').find(({ children }) => children.length === 0);
    for (const [owner, attribute] of cleared) {
      const element = editor.findResource(owner)?.element;
      if (!element) continue;
      for (const remark of unshareMeta(editor, element, attribute)) session.say('info', remark);
      removePairs(editor, element, attribute);
      if (element.name === 'template') dropEmptySets(editor, element);
    }
    if (!wasHeld) dropEmptySets(editor, target, reused);
    const stored = isImplied(editor, target, name, value) ? undefined : value;
    setAttribute(target, 'meta_attributes', [name, stored], editor.ids, undefined, editor);
    return [id, ...cleared.map(([owner]) => owner).filter((owner) => covered.has(owner))];
  });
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
