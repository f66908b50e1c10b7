import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../configuration/workspace/configuration.js';
import { Refused } from '../cli/errors.js';
import { freeId, setValue } from '../editing/nvset.js';
import { byCharacters } from '../output/text.js';
import { nodeNames } from './names.js';

export const missingNode = (name: string): string => `Node '${name}' does not appear to exist in configuration`;

/** The element of a node. Remote nodes have none before there is something to say of them. @throws Refused */
export function nodeIn(editor: ConfigurationEditor, name: string, problem = missingNode(name)): Element {
  const section = editor.section('nodes');
  const found = section.elements('node').find((node) => node.get('uname') === name);
  if (found) return found;
  if (!nodeNames(editor.cib).has(name)) throw new Refused(problem);
  return section.append(new Element('node', { id: name, uname: name, type: 'remote' }));
}

type Values = ReadonlyMap<string, string>;

/** Set attributes of a node, in the order of their names; an empty value removes one. */
export const setAttributes = (editor: ConfigurationEditor, name: string, values: Values): void =>
  setIn(editor, nodeIn(editor, name), 'instance_attributes', '', values);

/** The same for what a node has room for. */
export const setUtilization = (editor: ConfigurationEditor, node: Element, values: Values): void =>
  setIn(editor, node, 'utilization', '-utilization', values);

function setIn(editor: ConfigurationEditor, node: Element, kind: string, label: string, values: Values): void {
  const isEmpty = [...values.values()].every((value) => value === '');
  const known = node.child(kind);
  if (!known && isEmpty) return;
  const set = known ?? node.append(new Element(kind, { id: freeId(editor, `nodes-${node.id}${label}`) }));
  for (const [name, value] of [...values].sort(([a], [b]) => byCharacters(a, b))) setValue(editor, set, name, value);
}
