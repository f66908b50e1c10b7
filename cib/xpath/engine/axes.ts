/** The axes and node tests. */
import { ATTRIBUTE_SLOT, NAMESPACE_SLOT, NONE, type Tree } from './tree.js';

/** @returns false to end the walk */
type Visit = (node: number) => boolean;

/** Visits the nodes of an axis, the nearest first. */
type Walk = (tree: Tree, node: number, visit: Visit) => void;

/** Visits the nodes from an index on, until `next` gives `NONE` or reaches `end`. */
function follow(tree: Tree, from: number, next: readonly number[], end: number, visit: Visit): void {
  for (let at = from; at !== NONE && at < end && visit(at * tree.stride); ) at = next[at] as number;
}

function range(tree: Tree, from: number, end: number, visit: Visit): void {
  for (let at = from; at < end && visit(at * tree.stride); ) at++;
}

const endOf = (tree: Tree, index: number): number => tree.ends[index] ?? 0;

function parentOf(tree: Tree, node: number): number {
  const index = tree.indexOf(node);
  return tree.isAttached(node) ? index : (tree.parents[index] as number);
}

const ancestor: Walk = (tree, node, visit) => follow(tree, parentOf(tree, node), tree.parents, endOf(tree, 0), visit);

/** An axis that is empty for attributes and namespace nodes. */
const structural =
  (walk: (tree: Tree, index: number, visit: Visit) => void): Walk =>
  (tree, node, visit) => {
    if (!tree.isAttached(node)) walk(tree, tree.indexOf(node), visit);
  };

const descendant = structural((tree, index, visit) => range(tree, index + 1, endOf(tree, index), visit));

const orSelf =
  (walk: Walk): Walk =>
  (tree, node, visit) => {
    if (visit(node)) walk(tree, node, visit);
  };

export const AXES = {
  self: (_tree, node, visit) => void visit(node),
  child: structural((tree, index, visit) => follow(tree, index + 1, tree.ends, endOf(tree, index), visit)),
  descendant,
  'descendant-or-self': orSelf(descendant),
  parent(tree, node, visit) {
    const parent = parentOf(tree, node);
    if (parent !== NONE) visit(parent * tree.stride);
  },
  ancestor,
  'ancestor-or-self': orSelf(ancestor),
  'following-sibling': structural((tree, index, visit) =>
    follow(tree, endOf(tree, index), tree.ends, endOf(tree, tree.parents[index] as number), visit),
  ),
  'preceding-sibling': structural((tree, index, visit) =>
    follow(tree, tree.previousSiblings[index] as number, tree.previousSiblings, index, visit),
  ),
  // Unlike the standard, libxml2 does not count an element's descendants as following its attributes.
  following: (tree, node, visit) => range(tree, endOf(tree, tree.indexOf(node)), endOf(tree, 0), visit),
  preceding(tree, node, visit) {
    const index = tree.indexOf(node);
    for (let at = index - 1; at > 0; at--) {
      if (endOf(tree, at) > index) tree.spend(1);
      else if (!visit(at * tree.stride)) return;
    }
  },
  attribute(tree, node, visit) {
    const count = (tree.elementOf(node)?.flat.length ?? 0) / 2;
    for (let i = 0; i < count && visit(node + ATTRIBUTE_SLOT + i); ) i++;
  },
  // A CIB declares no namespaces, so an element has only the built-in one.
  namespace(tree, node, visit) {
    if (tree.elementOf(node)) visit(node + NAMESPACE_SLOT);
  },
} satisfies Record<string, Walk>;

export type Axis = keyof typeof AXES;

export const isAxis = (name: string): name is Axis => Object.hasOwn(AXES, name);

/** @param test as it is written: a name, `*`, `node()` and so on */
export function nodeTest(tree: Tree, axis: Axis, test: string): (node: number) => boolean {
  if (test === 'node()') return () => true;
  if (test.endsWith(')')) {
    const kind = test.slice(0, test.indexOf('('));
    return (node) => tree.kindOf(node) === kind;
  }
  const principal = axis === 'attribute' || axis === 'namespace' ? axis : 'element';
  if (test === '*') return (node) => tree.kindOf(node) === principal;
  if (test === 'xml:*') return (node) => tree.nameOf(node).startsWith('xml:') && tree.kindOf(node) === principal;
  if (principal === 'element') return (node) => tree.elementOf(node)?.name === test;
  return (node) => tree.nameOf(node) === test && tree.kindOf(node) === principal;
}
