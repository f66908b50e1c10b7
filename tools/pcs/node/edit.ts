import type { SetKind } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { nodeNamed } from '../../../lib/editing/edits.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { Refused } from '../cli/errors.js';
import { setValues } from '../editing/nvset.js';
import type { Options } from '../validation/checks.js';

export const missingNode = (name: string): string => `Node '${name}' does not appear to exist in configuration`;

/**
 * The element of a node, created if a remote node has none yet.
 * @throws Refused
 */
export function nodeIn(editor: ConfigurationEditor, name: string, problem = missingNode(name)): Element {
  const node = nodeNamed(editor.cib, name);
  if (!node) throw new Refused(problem);
  return node;
}

/** Set values of a node, in the order of their names; an empty value removes one. */
export function setNodeValues(editor: ConfigurationEditor, node: Element, kind: SetKind, values: Options): void {
  setValues(editor, node, kind, values, 'last', `nodes-${node.id}${kind === 'utilization' ? '-utilization' : ''}`);
}
