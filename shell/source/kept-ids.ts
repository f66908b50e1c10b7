/** `apply` keeps the ids inside an object that it replaces, so an `id-ref` may name one that only the cluster has. */
import type { Element } from '../../cib/xml/element.js';
import { assignIds, type PlacedDraft } from '../../lib/editing/objects.js';
import { Configuration, existingOf } from '../../lib/editing/workspace.js';

/** Gives the drafts' elements those ids of the deployed CIB that the drafts refer to. */
export function adoptReferencedIds(drafts: readonly PlacedDraft[], deployed: Element): void {
  const elements = drafts.flatMap(({ element }) => [...element.walk()]);
  const wanted = new Set(elements.flatMap((element) => element.get('id-ref') ?? []));
  for (const { id = '' } of elements) wanted.delete(id);
  if (wanted.size === 0) return;
  const configuration = new Configuration(deployed);
  for (const draft of drafts) {
    const old = existingOf(configuration, draft)?.element;
    if (!old?.some(({ id = '' }) => wanted.has(id))) continue;
    const replacement = draft.element.clone();
    assignIds(replacement, old, new Set<string>());
    const ids = [...replacement.walk()].map(({ id = '' }) => id);
    for (const [at, element] of [...draft.element.walk()].entries()) {
      const id = ids[at] ?? '';
      if (wanted.has(id)) element.set('id', id);
    }
  }
}
