import type { SetKind } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { nodeNamed } from '../../../lib/editing/edits.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { Refused } from '../cli/errors.js';
import { setValues } from '../editing/nvset.js';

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

type Values = ReadonlyMap<string, string>;

/** Set attributes of a node, in the order of their names; an empty value removes one. */
export const setAttributes = (editor: ConfigurationEditor, name: string, values: Values): void =>
  setNodeValues(editor, nodeIn(editor, name), 'instance_attributes', '', values);

export const setUtilization = (editor: ConfigurationEditor, node: Element, values: Values): void =>
  setNodeValues(editor, node, 'utilization', '-utilization', values);

function setNodeValues(editor: ConfigurationEditor, node: Element, kind: SetKind, label: string, values: Values): void {
  setValues(editor, node, kind, values, 'last', `nodes-${node.id}${label}`);
}
