import { parseScore } from '../number/score.js';
import { earliest } from '../time/arithmetic.js';
import type { DateTime } from '../time/date.js';
import type { Element, Node } from '../xml/element.js';
import type { RuleContext } from './context.js';
import { resolveReference } from './reference.js';
import { evaluateRule } from './rule.js';
import { passes } from './verdict.js';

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
  parent: Element,
  elementName: string,
  context: RuleContext,
  options: UnpackOptions = {},
): DateTime | undefined {
  let nextChange: DateTime | undefined;
  for (const block of sortedBlocks(parent, elementName, context, options)) {
    const rule = block.child('rule');
    if (rule) {
      const result = evaluateRule(rule, context);
      nextChange = earliest(nextChange, result.nextChange);
      if (!passes(result.verdict)) continue;
    }
    unpackBlock(block, values, context);
  }
  return nextChange;
}

/** The sets in descending order of precedence. */
function sortedBlocks(parent: Element, name: string, context: RuleContext, options: UnpackOptions): Element[] {
  const blocks: Element[] = [];
  const { children } = parent;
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
    const [left, right] = [ranks.get(a) as number, ranks.get(b) as number];
    return left === right ? 0 : left < right ? 1 : -1;
  });
}

function scoreOf(block: Element, { report }: RuleContext): number {
  const text = block.get('score');
  if (text === undefined) return 0;
  const score = parseScore(text);
  if (score !== undefined) return score;
  report?.({
    level: 'warning',
    source: 'pcmk__cmp_nvpair_blocks',
    message: `Using 0 as ${block.id} score because '${text}' is not a valid score: Bad input value provided`,
  });
  return 0;
}

const DEFAULT = '#default';

function unpackBlock(block: Element, values: Map<string, string>, context: RuleContext): void {
  // Old configurations wrap the pairs in an `attributes` element.
  const [first] = block.children;
  const pairs = first?.kind === 'element' && first.name === 'attributes' ? first : block;
  const { children } = pairs;
  for (let i = 0; i < children.length; i++) {
    const child = children[i] as Node;
    if (child.kind !== 'element' || child.name !== 'nvpair') continue;
    const pair = resolveReference(child, context);
    // Before schema 4.0, a reference may have its own name.
    const name = child.get('name') ?? pair?.get('name');
    const value = pair?.get('value');
    if (name === undefined || value === undefined) continue;
    if (value.length === DEFAULT.length && value.toLowerCase() === DEFAULT) {
      context.report?.({
        level: 'warning',
        source: 'unpack_nvpair',
        message: defaultIsDeprecated(name),
        isDeprecation: true,
      });
      values.delete(name);
    } else if (!values.has(name)) {
      values.set(name, value);
    }
  }
}

function defaultIsDeprecated(name: string): string {
  return (
    `Support for setting meta-attributes (such as ${name}) to the explicit value '#default' is ` +
    'deprecated and will be removed in a future release'
  );
}
