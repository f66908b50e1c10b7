import { isAddedLeftover, TARGET_ROLE } from '../merge/holds.js';
import { parseScore } from '../number/score.js';
import { earliest } from '../time/arithmetic.js';
import type { DateTime } from '../time/date.js';
import type { Element, Node } from '../xml/element.js';
import type { RuleContext } from './context.js';
import { type Resolver, resolveReference } from './reference.js';
import { evaluateRule } from './rule.js';
import { passes } from './status.js';

export interface UnpackOptions {
  /** The block of this id comes before all others, whatever its score. */
  readonly firstId?: string;
}

export interface Unpacked {
  readonly values: Map<string, string>;
  /** The earliest time at which the values may change, if known. */
  readonly nextChange?: DateTime | undefined;
}

/**
 * The name-value pairs of an element's sets (`instance_attributes`, `meta_attributes`, …) whose rules pass, with
 * references resolved. For each name the set with the highest score wins, and on a tie the last one.
 */
export function unpackNvpairs(
  parent: Element,
  elementName: string,
  context: RuleContext,
  options: UnpackOptions = {},
): Unpacked {
  const values = new Map<string, string>();
  return { values, nextChange: addNvpairs(values, parent, elementName, context, options) };
}

/**
 * Like `unpackNvpairs`, but adds to a map without overwriting.
 * @returns the time of the next change
 */
export function addNvpairs(
  values: Map<string, string>,
  parent: Pick<Element, 'children'>,
  elementName: string,
  context: RuleContext,
  options: UnpackOptions = {},
): DateTime | undefined {
  let nextChange: DateTime | undefined;
  for (const block of sortedBlocks(parent.children, elementName, context, options)) {
    context.enter?.(block);
    const rule = block.child('rule');
    if (rule) {
      const result = evaluateRule(rule, context);
      nextChange = earliest(nextChange, result.nextChange);
      if (!passes(result.status)) continue;
    }
    unpackBlock(block, values, context);
  }
  return nextChange;
}

/** The sets of one name among `children`, with references resolved, in descending order of precedence. */
export function sortedBlocks(
  children: readonly Node[],
  name: string,
  context: Resolver,
  options: UnpackOptions,
): Element[] {
  const blocks: Element[] = [];
  for (let i = 0; i < children.length; i++) {
    const child = children[i] as Node;
    const block = child.kind === 'element' && child.name === name ? resolveReference(child, context) : undefined;
    if (block) blocks.push(block);
  }
  if (blocks.length < 2) return blocks;
  const ranks = new Map(
    blocks.map((block) => [block, block.id === options.firstId ? Infinity : scoreOf(block, context)]),
  );
  // The sort is stable, so the later set wins a tie.
  return blocks.reverse().sort((a, b) => {
    const left = ranks.get(a) as number;
    const right = ranks.get(b) as number;
    return left === right ? 0 : left < right ? 1 : -1;
  });
}

export function scoreOf(block: Element, { report }: Resolver = {}): number {
  const text = block.get('score');
  if (text === undefined) return 0;
  const score = parseScore(text);
  if (score !== undefined) return score;
  report?.({
    level: 'warning',
    source: 'pcmk__cmp_nvpair_blocks',
    message: `Using 0 as ${block.id} score because '${text}' is not a valid score: Bad input value provided`,
    code: 'setting-ignored',
    word: text,
  });
  return 0;
}

const DEFAULT = '#default';

/** This deprecated value cancels the name's definitions of higher precedence. */
export const isExplicitDefault = (value: string): boolean =>
  value.length === DEFAULT.length && value.toLowerCase() === DEFAULT;

/** Visits the pairs of a set. `entry` is the child of the set, which may be a reference to `pair`. */
export function forEachPair(
  block: Element,
  context: Resolver,
  visit: (name: string, value: string, pair: Element, entry: Element) => void,
): void {
  // Old configurations wrap the pairs in an `attributes` element.
  const [first] = block.children;
  const { children } = first?.kind === 'element' && first.name === 'attributes' ? first : block;
  for (let i = 0; i < children.length; i++) {
    const entry = children[i] as Node;
    if (entry.kind !== 'element' || entry.name !== 'nvpair') continue;
    const pair = resolveReference(entry, context);
    // Before schema 4.0, a reference may have its own name.
    const name = entry.get('name') ?? pair?.get('name');
    const value = pair?.get('value');
    if (name === TARGET_ROLE && isAddedLeftover(entry)) continue;
    if (pair && name !== undefined && value !== undefined) visit(name, value, pair, entry);
  }
}

function unpackBlock(block: Element, values: Map<string, string>, context: RuleContext): void {
  forEachPair(block, context, (name, value) => {
    if (isExplicitDefault(value)) {
      context.report?.({
        level: 'warning',
        source: 'unpack_nvpair',
        message: defaultIsDeprecated(name),
        code: 'deprecated',
        word: value,
      });
      values.delete(name);
    } else if (!values.has(name)) {
      values.set(name, value);
    }
  });
}

function defaultIsDeprecated(name: string): string {
  return (
    `Support for setting meta-attributes (such as ${name}) to the explicit value '#default' is ` +
    'deprecated and will be removed in a future release'
  );
}
