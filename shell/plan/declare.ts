import { NODE, PROPERTY } from '../../tools/configuration/kinds.js';
import { type ConfiguredObject, idOf, type PlacedDraft } from '../../tools/configuration/objects.js';
import { update } from '../../tools/configuration/workspace/update.js';
import type { Workspace } from '../../tools/configuration/workspace/workspace.js';
import { hasMaintained, keepMaintained } from './maintained.js';
import { settle } from './settle.js';

/**
 * Make the configuration what drafts say it is to be. Nodes come and go with the cluster, so that
 * those no draft names stay.
 * @param part the objects that the drafts stand for
 */
export function declare(workspace: Workspace, drafts: readonly PlacedDraft[], part: readonly ConfiguredObject[]): void {
  const owners = [...workspace.ofKind(NODE.name), ...workspace.ofKind(PROPERTY.name)];
  const declared = new Set(drafts.map(({ kind, element }) => idOf(kind, element)));
  const emptied = part
    .filter(({ kind, id, element }) => kind === PROPERTY && !declared.has(id) && hasMaintained(element))
    .map(({ kind, element }) => ({ kind, element: element.cloneShallow(), line: 0 }));
  update(
    workspace,
    [...drafts, ...emptied],
    part.filter(({ kind }) => kind !== NODE),
    () => {},
  );
  workspace.edit((editor) => {
    for (const { kind, id, element } of owners) {
      const wanted = kind === NODE ? editor.findNode(id) : editor.findResource(id);
      if (wanted?.kind === kind) keepMaintained(element, wanted.element);
    }
    settle(workspace.base, editor.cib);
    return [];
  });
}
