/** Location paths. Unless a predicate counts positions, a step visits each node once, whatever its contexts. */
import { AXES, type Axis, nodeTest } from './axes.js';
import { type Expression, isPositional, type Path, type Step } from './expression.js';
import { DOCUMENT, type Tree } from './tree.js';
import { booleanOf, type Evaluator, inDocumentOrder, NodeSet } from './values.js';

type Nodes = readonly number[];
type Compile = (expression: Expression) => Evaluator;

interface CompiledStep {
  readonly select: (contexts: Nodes) => Nodes;
  /** The previous step leads up the tree, so it often gives the same node for many contexts. */
  readonly followsAscent: boolean;
  /** The last single node that this step started from, and the result of the whole path. */
  last?: { readonly node: number; readonly result: NodeSet };
}

/** The axes on which different nodes never reach the same node. */
const DISJOINT: readonly Axis[] = ['self', 'child', 'attribute', 'namespace'];
const ASCENDING: readonly (Axis | undefined)[] = ['parent', 'ancestor', 'ancestor-or-self'];

export function compilePath({ start, predicates, steps }: Path, tree: Tree, compile: Compile): Evaluator<NodeSet> {
  const [only] = steps;
  if (start === 'context' && steps.length === 1 && only?.axis === 'attribute' && isOneName(only))
    return ({ node }) => new NodeSet(tree.attributeOf(node, only.test));
  const compiled = joinDescents(steps).map(
    (step, i, all): CompiledStep => ({
      select: compileStep(step, tree, compile),
      followsAscent: ASCENDING.includes(all[i - 1]?.axis),
    }),
  );
  if (typeof start === 'string')
    return ({ node }) => applySteps(tree, compiled, [start === 'document' ? DOCUMENT : node]);
  const first = compile(start);
  const filters = predicates.map(compile);
  return (context) => applySteps(tree, compiled, filter(tree, filters, (first(context) as NodeSet).nodes));
}

const isOneName = ({ test, predicates }: Step): boolean => predicates.length === 0 && !/[*)]$/.test(test);

/** `//name` is short for `/descendant-or-self::node()/child::name`, which one step can do. */
function joinDescents(steps: readonly Step[]): Step[] {
  const joined: Step[] = [];
  for (const step of steps) {
    const last = joined.at(-1);
    const isDescent = last?.axis === 'descendant-or-self' && last.test === 'node()' && last.predicates.length === 0;
    if (isDescent && step.axis === 'child' && !step.predicates.some(isPositional))
      joined[joined.length - 1] = { ...step, axis: 'descendant' };
    else joined.push(step);
  }
  return joined;
}

/** Reusing the result after an ascent makes `[@id=../../constraints/rsc_location/@rsc]` as cheap as an absolute path. */
function applySteps(tree: Tree, steps: readonly CompiledStep[], start: Nodes): NodeSet {
  let nodes = start;
  let pending: { readonly step: CompiledStep; readonly node: number } | undefined;
  let result: NodeSet | undefined;
  tree.spend(1);
  for (const step of steps) {
    if (nodes.length === 0) break;
    if (step.followsAscent && nodes.length === 1) {
      const node = nodes[0] as number;
      if (step.last?.node === node) result = step.last.result;
      if (result) break;
      pending = { step, node };
    }
    nodes = step.select(nodes);
  }
  result ??= new NodeSet(nodes);
  if (pending) pending.step.last = { node: pending.node, result };
  return result;
}

function compileStep({ axis, test, predicates }: Step, tree: Tree, compile: Compile): CompiledStep['select'] {
  const walk = AXES[axis];
  const matches = nodeTest(tree, axis, test);
  const filters = predicates.map(compile);
  /** A walk ends at a node that was `seen`, because an earlier walk has covered the rest of it. */
  const collect = (context: number, found: number[], limit: number, seen?: Set<number>): number[] => {
    tree.spend(1);
    walk(tree, context, (node) => {
      tree.spend(1);
      if (seen?.has(node)) return false;
      seen?.add(node);
      if (matches(node)) found.push(node);
      return found.length < limit;
    });
    return found;
  };
  if (predicates.some(isPositional)) {
    const [first] = predicates;
    const limit = first?.kind === 'constant' && typeof first.value === 'number' ? first.value : Infinity;
    return (contexts) => {
      const found = contexts.flatMap((context) => filter(tree, filters, collect(context, [], limit)));
      return inDocumentOrder(tree, found);
    };
  }
  return (contexts) => {
    const found: number[] = [];
    const seen = contexts.length > 1 && !DISJOINT.includes(axis) ? new Set<number>() : undefined;
    // Whatever precedes any of the contexts also precedes the last one.
    for (const context of axis === 'preceding' ? contexts.slice(-1) : contexts) collect(context, found, Infinity, seen);
    return filter(tree, filters, inDocumentOrder(tree, found));
  };
}

/** @param nodes in the order that gives their positions */
function filter(tree: Tree, predicates: readonly Evaluator[], nodes: Nodes): Nodes {
  let kept = nodes;
  for (const predicate of predicates) {
    const size = kept.length;
    if (size === 0) break;
    tree.spend(size);
    kept = kept.filter((node, i) => {
      const value = predicate({ node, position: i + 1, size });
      return typeof value === 'number' ? value === i + 1 : booleanOf(value);
    });
  }
  return kept;
}
