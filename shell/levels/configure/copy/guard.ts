/** The constraint that keeps a copy from being probed or started. */
import { UNFINISHED_SUFFIX } from '../../../../cib/references/relocation.js';
import { CibError } from '../../../../cib/result/error.js';
import { resourceView } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { constraintsOn } from '../../../../lib/editing/edits.js';
import type { ConfigurationEditor } from '../../../../lib/editing/workspace.js';

export const guardId = (resource: string): string => resource + UNFINISHED_SUFFIX;

/** A member that left such a copy would start, and a group that it joined would stop. @throws CibError for such a copy */
export function requireFinished(editor: ConfigurationEditor, resource: Element): void {
  const { id } = resourceView(resource).top;
  const guard = constraintsOn(editor, id).find(
    (each) => each.id.endsWith(UNFINISHED_SUFFIX) && each.element.get('resource-discovery') === 'never',
  );
  if (!guard) return;
  const advice = `give it its own values and delete ${guard.id} first, or discard it with \`delete --recursive ${id}\``;
  throw new CibError('EINVAL', `${id} is an unfinished copy: ${advice}`);
}
