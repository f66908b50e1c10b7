import { movedResource } from '../../cib/references/relocation.js';
import { plainPairs } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { dropEmptySets, removePairs } from '../../lib/editing/edits.js';
import type { ConfigurationEditor, Workspace } from '../../lib/editing/workspace.js';
import type { Session } from '../session.js';

const RESOURCES = new Set(['primitive', 'group', 'clone']);

/** An attribute of a resource or node that a wider maintenance setting supersedes. */
export interface RedundantSetting {
  readonly id: string;
  readonly set: 'meta_attributes' | 'instance_attributes';
  readonly name: string;
}

/**
 * The `maintenance` and `is-managed` attributes that the user agrees to remove. Covers all resources except those moved
 * away from `nodes`, and with `includeNodes` the nodes too.
 */
export async function redundantMaintenance(
  session: Session,
  workspace: Workspace,
  nodes: readonly string[],
  includeNodes = false,
): Promise<RedundantSetting[]> {
  const policy = (await session.preferences()).get('core.manage_children');
  const confirmRemoval = async (question: string) =>
    policy === 'always' || (policy === 'ask' && (await session.ask(question)));
  const locations = workspace.objects.filter(({ element }) => element.name === 'rsc_location');
  const elsewhere = new Set(
    locations
      .filter(({ element }) => !nodes.includes(element.get('node') ?? ''))
      .map((location) => movedResource(location) ?? location.id),
  );
  const found: RedundantSetting[] = [];
  for (const { element, id } of workspace.objects) {
    if (!RESOURCES.has(element.name) || elsewhere.has(id)) continue;
    const set = 'meta_attributes';
    const question = `'maintenance' attribute already exists in ${id}. Remove it?`;
    if (has(element, 'maintenance') && (await confirmRemoval(question))) found.push({ id, set, name: 'maintenance' });
    const conflict = `'is-managed' conflicts with 'maintenance' in ${id}. Remove it?`;
    if (has(element, 'is-managed') && (await confirmRemoval(conflict))) found.push({ id, set, name: 'is-managed' });
  }
  for (const { element, id } of includeNodes ? workspace.objects : []) {
    const set = 'instance_attributes';
    if (element.name !== 'node' || !has(element, 'maintenance', set)) continue;
    const question = `'maintenance' attribute already exists in ${element.get('uname') ?? id}. Remove it?`;
    if (await confirmRemoval(question)) found.push({ id, set, name: 'maintenance' });
  }
  return found;
}

const has = (element: Element, name: string, set: RedundantSetting['set'] = 'meta_attributes'): boolean =>
  plainPairs(element, set, name).length > 0;

/** @returns the ids of the changed objects */
export function clearRedundant(editor: ConfigurationEditor, redundant: readonly RedundantSetting[]): string[] {
  for (const { id, set, name } of redundant) {
    const found = set === 'instance_attributes' ? editor.findNode(id) : editor.findResource(id);
    if (!found) continue;
    removePairs(editor, found.element, name, set);
    dropEmptySets(editor, found.element);
  }
  return redundant.map(({ id }) => id);
}
