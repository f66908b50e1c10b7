/**
 * Joins along the document order, such as `@value = preceding::nvpair/@value`, which is how XPath 1.0 finds duplicates.
 * Walking the axis from each context would take quadratic time. Instead an index holds, for each value, how far the
 * nodes with that value reach.
 */
import type { Axis } from './axes.js';
import { type Expression, isPositional, type Path, type Step, typeOf } from './expression.js';
import type { Tree } from './tree.js';
import { type Evaluator, NodeSet, stringOf } from './values.js';

type Compile = (expression: Expression) => Evaluator;

const LATERAL: readonly Axis[] = ['following', 'following-sibling', 'preceding', 'preceding-sibling'];
const DOWNWARD: readonly Axis[] = ['self', 'child', 'attribute', 'descendant', 'descendant-or-self'];

function isLateral(expression: Expression): expression is Path {
  if (expression.kind !== 'path' || expression.start !== 'context') return false;
  const [first, ...rest] = expression.steps;
  if (!first || !LATERAL.includes(first.axis) || first.predicates.some(isPositional)) return false;
  return rest.every(({ axis }) => DOWNWARD.includes(axis));
}

const isText = (expression: Expression): boolean => ['nodes', 'string'].includes(typeOf(expression));

/** The evaluator of `left = right`; undefined if that is not such a join. */
export function compileJoin(left: Expression, right: Expression, tree: Tree, compile: Compile): Evaluator | undefined {
  if (isLateral(right) && isText(left)) return join(compile(left), right, tree, compile);
  return isLateral(left) && isText(right) ? join(compile(right), left, tree, compile) : undefined;
}

function join(other: Evaluator, path: Path, tree: Tree, compile: Compile): Evaluator<boolean> {
  const [step, ...rest] = path.steps as [Step, ...Step[]];
  const candidates = compile({ ...path, start: 'document', steps: [{ ...step, axis: 'descendant' }] });
  const valuesOf = compile({ ...path, steps: rest });
  const isAmongSiblings = step.axis.endsWith('sibling');
  const keyOf = (index: number, text: string): string => (isAmongSiblings ? `${tree.parents[index]} ${text}` : text);
  // A node is on the axis if its near edge is at or beyond the context's far edge, in the direction of the axis.
  const endOf = (index: number): number => tree.ends[index] as number;
  const isForward = step.axis.startsWith('following');
  const nearEdge = (index: number): number => (isForward ? index : -endOf(index));
  const farEdge = (index: number): number => (isForward ? endOf(index) : -index);

  let reach: Map<string, number> | undefined;
  const buildIndex = (nodes: readonly number[]): Map<string, number> => {
    const edges = new Map<string, number>();
    for (const node of nodes) {
      const index = tree.indexOf(node);
      for (const text of (valuesOf({ node, position: 1, size: 1 }) as NodeSet).texts(tree)) {
        const key = keyOf(index, text);
        edges.set(key, Math.max(edges.get(key) ?? -Infinity, nearEdge(index)));
      }
    }
    return edges;
  };
  return (context) => {
    if (isAmongSiblings && tree.isAttached(context.node)) return false;
    reach ??= buildIndex((candidates(context) as NodeSet).nodes);
    const index = tree.indexOf(context.node);
    const value = other(context);
    for (const text of value instanceof NodeSet ? value.texts(tree) : [stringOf(tree, value)])
      if ((reach.get(keyOf(index, tree.read(text))) ?? -Infinity) >= farEdge(index)) return true;
    return false;
  };
}
