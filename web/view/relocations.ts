import type { ClusterView } from './view.js';

/** Those among a resource and its members that a pin or a ban names. */
export function relocatedParts(
  { resources, constraints }: Pick<ClusterView, 'resources' | 'constraints'>,
  id: string,
): string[] {
  const parts = new Set([id]);
  for (const row of resources) {
    if (row.id !== id && !parts.has(row.parent ?? '')) continue;
    parts.add(row.id).add(row.child ?? row.id);
  }
  const relocated = new Set(constraints.flatMap((each) => (each.temporary ? each.resources : [])));
  return [...parts].filter((part) => relocated.has(part));
}
