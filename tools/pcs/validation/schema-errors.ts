import { ownId } from '../../../cib/references/names.js';
import { referableIds, referrersIn } from '../../../cib/references/tree.js';
import type { Element } from '../../../cib/xml/element.js';
import { validate } from '../../../lib/editing/checks.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { typeName } from '../editing/elements.js';

/** Explain why the edits violate the schema. Empty if the cause is not visible, as can happen to an ACL user. */
export async function explainSchemaErrors({ base, cib }: Workspace): Promise<string[]> {
  const before = new Set(referableIds(base));
  const after = new Set(referableIds(cib));
  const dangling = [...referrersIn(cib)].filter(([id]) => before.has(id) && !after.has(id));
  if (dangling.length > 0) {
    return dangling.map(
      ([id, referrers]) => `Cannot remove '${id}' because it is referenced in ${referrers.map(labelOf).join(', ')}`,
    );
  }
  const existing = await validate({ cib: base });
  return (await validate({ cib })).filter((text) => !existing.includes(text));
}

/** Names an element by its own id, or else by that of its nearest ancestor. */
function labelOf(element: Element): string {
  const { name, parent } = element;
  if (ownId(element) !== undefined) return `${typeName(name)} '${element.id}'`;
  return parent && parent.name !== 'configuration' ? labelOf(parent) : name;
}
