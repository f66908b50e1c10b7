import { ownId } from '../references/targets.js';
import type { Element, Node } from '../xml/element.js';

/** A node of one version of a tree. Parent and children are given by key. */
export interface Entry {
  readonly node: Node;
  readonly parent: string | undefined;
  readonly children: readonly string[];
}

/** The nodes of a tree in document order, by a key that is the same in every version of the tree. */
export type Version = ReadonlyMap<string, Entry>;

export const ROOT = '';

/** An element with an id of its own keeps its key when it moves. Other nodes are identified within their parent. */
export function indexVersion(root: Element): Version {
  const entries = new Map<string, Entry>();
  const visit = (node: Node, key: string, parent: string | undefined): void => {
    const children: string[] = [];
    entries.set(key, { node, parent, children });
    if (node.kind !== 'element') return;
    for (const child of node.children) {
      const name = keyOf(child, key);
      let unique = name;
      for (let count = 1; entries.has(unique); count++) unique = `${key}/${name}[${count}]`;
      children.push(unique);
      visit(child, unique, key);
    }
  };
  visit(root, ROOT, undefined);
  return entries;
}

function keyOf(node: Node, parent: string): string {
  if (node.kind !== 'element') return `${parent}/#${node.kind} ${node.text}`;
  const id = ownId(node);
  return id === undefined ? `${parent}/${node.name} ${node.id ?? node.get('id-ref') ?? ''}` : `${node.name} ${id}`;
}

export function elementAt(version: Version, key: string): Element | undefined {
  const node = version.get(key)?.node;
  return node?.kind === 'element' ? node : undefined;
}

export const childKeys = (version: Version, key: string): readonly string[] => version.get(key)?.children ?? [];
