/** Tracks, from CIB patchsets, the objects that other clients have changed since the staged edits began. */

import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { firstOf } from '../../cib/order/lists.js';
import type { Patchset, VersionTriple } from '../../cib/patch/patchset.js';
import { parsePath } from '../../cib/patch/path.js';
import type { Element } from '../../cib/xml/element.js';
import { Configuration, type Workspace } from '../../lib/editing/workspace.js';

interface Change {
  readonly author: string;
  readonly kind: 'created' | 'changed' | 'deleted';
  /** True for a deletion if the patchset also creates an element of the same type. */
  readonly mayBeRename: boolean;
  readonly version: VersionTriple;
}

const MAX_NAMED = 5;

export class ForeignChanges {
  /** The last change of each id. */
  private readonly changes = new Map<string, Change>();
  private readonly announced = new Map<string, Change>();
  /** The configuration that the edits began with, indexed once. */
  private baseConfiguration: Configuration | undefined;

  note({ changes, target: version }: Patchset, author: string): void {
    if (!version) return;
    const set = (id: string | undefined, kind: Change['kind'], mayBeRename = false) =>
      id && this.changes.set(id, { author, kind, mayBeRename, version });
    // A patchset has a rename as a deletion and a creation.
    const createdTags = new Set(
      changes.flatMap((change) =>
        change.operation === 'create' && change.node.kind === 'element' ? change.node.name : [],
      ),
    );
    for (const change of changes) {
      if (change.operation === 'move' || !change.path.startsWith('/cib/configuration')) continue;
      const steps = parsePath(change.path);
      // A change inside a member does not count as a change to its group.
      const innermost = steps.findLastIndex(({ name }) => RESOURCES_AND_TEMPLATES.has(name));
      for (const { id } of steps.slice(Math.max(0, innermost))) set(id, 'changed');
      const { id, name = '' } = steps.at(-1) ?? {};
      if (change.operation === 'delete') set(id, 'deleted', createdTags.has(name));
      if (change.operation !== 'create' || change.node.kind !== 'element') continue;
      for (const { id } of change.node.walk()) set(id, 'created');
    }
  }

  /** A line for each author who has changed staged objects. Each change is returned once. */
  take(workspace: Workspace | undefined): string[] {
    const base = workspace?.base;
    for (const [id, { version }] of this.changes) if (!base || !isLater(version, base)) this.changes.delete(id);
    if (!workspace || this.changes.size === 0) return [];
    if (this.baseConfiguration?.cib !== workspace.base) this.baseConfiguration = new Configuration(workspace.base);
    const groups = new Map<string, string[]>();
    for (const id of [...workspace.changed, ...workspace.removed]) {
      const before = this.baseConfiguration.find(id);
      const change = this.changes.get(id) ?? this.ancestorDeletion(before?.element);
      if (!change || this.announced.get(id) === change) continue;
      this.announced.set(id, change);
      const summary = `${change.author} ${verbOf(change, before !== undefined)}`;
      groups.set(summary, [...(groups.get(summary) ?? []), before?.element.get('uname') ?? id]);
    }
    return [...groups].map(([summary, ids]) => `${summary} ${firstOf(ids, MAX_NAMED)}, which you have staged`);
  }

  private ancestorDeletion(element: Element | undefined): Change | undefined {
    for (let ancestor = element?.parent; ancestor; ancestor = ancestor.parent) {
      const change = this.changes.get(ancestor.id ?? '');
      if (change?.kind === 'deleted') return change;
    }
    return undefined;
  }
}

function verbOf({ kind, mayBeRename }: Change, existedBefore: boolean): string {
  if (mayBeRename) return 'renamed or deleted';
  return existedBefore && kind === 'created' ? 'changed' : kind;
}

function isLater([adminEpoch, epoch]: VersionTriple, cib: Element): boolean {
  return (adminEpoch - Number(cib.get('admin_epoch')) || epoch - Number(cib.get('epoch'))) > 0;
}
