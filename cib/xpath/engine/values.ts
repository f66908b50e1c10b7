/** The four types of values, and the conversions between them. */
import { formatNumber, parseNumber } from './numbers.js';
import type { Tree } from './tree.js';

export type Value = NodeSet | string | number | boolean;
export type ValueType = 'nodes' | 'string' | 'number' | 'boolean';

export interface Context {
  readonly node: number;
  /** From 1. */
  readonly position: number;
  readonly size: number;
}

export type Evaluator<Result extends Value = Value> = (context: Context) => Result;

/** A set that is compared many times, as in a join, collects its values only once. */
export class NodeSet {
  private collectedTexts: ReadonlySet<string> | undefined;
  private collectedNumbers: Numbers | undefined;

  /** @param nodes distinct, and in document order */
  constructor(readonly nodes: readonly number[]) {}

  texts(tree: Tree): ReadonlySet<string> {
    this.collectedTexts ??= new Set(this.nodes.map((node) => tree.textOf(node)));
    return this.collectedTexts;
  }

  numbers(tree: Tree): Numbers {
    this.collectedNumbers ??= collectNumbers(this.nodes.map((node) => numberOf(tree, tree.textOf(node))));
    return this.collectedNumbers;
  }
}

export interface Numbers {
  readonly all: ReadonlySet<number>;
  /** NaN if no value is a number. */
  readonly min: number;
  readonly max: number;
}

function collectNumbers(values: readonly number[]): Numbers {
  let min = Number.NaN;
  let max = Number.NaN;
  for (const value of values) {
    if (value < min || Number.isNaN(min)) min = value;
    if (value > max || Number.isNaN(max)) max = value;
  }
  return { all: new Set(values), min, max };
}

/** Sorts nodes into document order, and drops duplicates. */
export function inDocumentOrder(tree: Tree, nodes: readonly number[]): readonly number[] {
  tree.spend(nodes.length);
  if (nodes.every((node, i) => i === 0 || node > (nodes[i - 1] as number))) return nodes;
  tree.spend(nodes.length);
  const distinct: number[] = [];
  for (const node of new Float64Array(nodes).sort()) if (node !== distinct.at(-1)) distinct.push(node);
  return distinct;
}

/** The cost of a conversion between a number and a string. */
const CONVERSION_STEPS = 4;

export function stringOf(tree: Tree, value: Value): string {
  if (typeof value === 'string') return tree.read(value);
  if (typeof value === 'boolean') return `${value}`;
  if (typeof value === 'number') {
    tree.spend(CONVERSION_STEPS);
    return formatNumber(value);
  }
  const [first] = value.nodes;
  return first === undefined ? '' : tree.textOf(first);
}

export function numberOf(tree: Tree, value: Value): number {
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value);
  const text = stringOf(tree, value);
  tree.spend(CONVERSION_STEPS + text.length / 4);
  return parseNumber(text);
}

export const booleanOf = (value: Value): boolean =>
  value instanceof NodeSet ? value.nodes.length > 0 : Boolean(value);
