/** libxml2, which evaluates XPath in Pacemaker, as the oracle for ours. */
import type { XmlNode } from 'libxml2-wasm';
import type { Element, Node } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { faultOf, scalarOf } from '../../../cib/xpath/engine.js';
import { select } from '../../../cib/xpath/select.js';
import { ID_OWNERS } from './grammar.js';

// libxml2 reports each invalid expression through the function that it finds when it is loaded.
const { error } = console;
console.error = () => {};
const { XmlDocument, XmlXPathError } = await import('libxml2-wasm');
console.error = error;

/** The positions of the selected nodes in the document, or a scalar as a string. */
export type Result = readonly number[] | string | 'invalid';

const addressOf = (node: XmlNode): number => (node as unknown as { _nodePtr: number })._nodePtr;

/** Validation tells Pacemaker's libxml2 which attributes are IDs. Here a DTD does. */
const DTD = `<!DOCTYPE cib [${ID_OWNERS.map((name) => `<!ATTLIST ${name} id ID #IMPLIED>`).join('')}]>`;

export function libxmlResults(xml: string, expressions: readonly string[]): Result[] {
  const document = XmlDocument.fromString(DTD + xml);
  const top = document.get('/') as XmlNode;
  const positions = new Map(top.find('/ | /* | /*//node() | //@*').map((node, i) => [addressOf(node), i]));
  const resultOf = (expression: string): Result => {
    try {
      const value = top.eval(expression);
      // Namespace nodes have no position.
      if (Array.isArray(value)) return value.flatMap((node) => positions.get(addressOf(node)) ?? []);
      return `=${top.eval(`string(${expression})`)}`;
    } catch (problem) {
      if (problem instanceof XmlXPathError) return 'invalid';
      throw problem;
    }
  };
  const results = expressions.map(resultOf);
  document.dispose();
  return results;
}

export function ourResults(xml: string, expressions: readonly string[]): Result[] {
  const root = parseXml(xml);
  const positions = new Map<Node, number>();
  let count = 1;
  const number = (node: Node): void => {
    positions.set(node, count++);
    if (node.kind !== 'element') return;
    count += node.attributes().length;
    node.children.forEach(number);
  };
  number(root);
  const positionOf = (node: Node): number => positions.get(node) as number;
  const attributeAt = (element: Element, name: string): number =>
    positionOf(element) + 1 + element.attributeNames().indexOf(name);
  return expressions.map((expression) => {
    const scalar = scalarOf(root, expression);
    if (scalar !== undefined) return `=${scalar}`;
    const matches = select(root, expression);
    if (matches.length === 0 && faultOf(expression)) return 'invalid';
    return matches.map((match) => {
      if (match.kind === 'document') return 0;
      return match.kind === 'attribute' ? attributeAt(match.element, match.name) : positionOf(match);
    });
  });
}
