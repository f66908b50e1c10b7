/** Random documents, and random expressions over the whole grammar of XPath 1.0. */
import { fc } from '../../harness/property.js';

const NAMES = ['group', 'primitive', 'op', 'div', 'or', 'text'];
const ATTRIBUTES = ['a', 'b', 'mod', 'xml:lang'];
const VALUES = [
  '',
  '0',
  '1',
  '2',
  '-1.5',
  ' 2 ',
  '1.',
  '.5',
  '1e3',
  '1e',
  '-',
  '+1',
  '0x1',
  'en',
  'EN-us',
  'i1 i3',
  'a  b',
  'ä𝄞',
];
export const ID_OWNERS = ['group', 'primitive', 'op'];

const AXES = `ancestor ancestor-or-self attribute child descendant descendant-or-self following following-sibling
  parent preceding preceding-sibling self`.split(/\s+/);
const OPERATORS = ['or', 'and', '=', '=', '!=', '<', '<=', '>', '>=', '+', '-', '*', 'div', 'mod'];
const NUMBERS = ['0', '1', '1', '2', '2', '3', '1.', '.5', '1.5', '2.5', '0.1', '1e3', '1E-7', '3000000000', '007'];

/** The arguments of each function: `n` for nodes and `v` for any value. */
const SIGNATURES = `last: position: count:n id:v local-name: local-name:n namespace-uri: namespace-uri:n name: name:n
  string: string:v concat:vv concat:vvv starts-with:vv contains:vv substring-before:vv substring-after:vv substring:vv
  substring:vvv string-length: string-length:v normalize-space: normalize-space:v translate:vvv boolean:v not:v true:
  false: lang:v number: number:v sum:n floor:v ceiling:v round:v`.split(/\s+/);

/** Draws an integer below a bound. */
export type Draw = (bound: number) => number;

export function drawFrom(seed: number): Draw {
  let state = seed >>> 0;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

export const seeds = fc.noShrink(fc.noBias(fc.nat()));

export class Grammar {
  private lastId = 0;

  constructor(private readonly draw: Draw) {}

  private pick<T>(choices: readonly T[]): T {
    return choices[this.draw(choices.length)] as T;
  }

  private repeat<T>(min: number, max: number, make: () => T): T[] {
    return Array.from({ length: min + this.draw(max - min + 1) }, make);
  }

  document(): string {
    return `<cib a="1">${this.repeat(2, 4, () => this.element(2)).join('')}</cib>`;
  }

  private element(depth: number): string {
    const name = this.pick(NAMES);
    const attributes = ATTRIBUTES.filter(() => this.draw(3) === 0).map((each) => ` ${each}="${this.pick(VALUES)}"`);
    const child = (): string => (this.draw(4) === 0 ? `<!--${this.pick(['1', 'en'])}-->` : this.element(depth - 1));
    const text = this.pick(['', '', '', '2', 'a b', '<![CDATA[1]]>']);
    const children = depth === 0 ? [] : this.repeat(0, 3, child);
    return `<${name} id="i${++this.lastId}"${attributes.join('')}>${text}${children.join('')}</${name}>`;
  }

  /** Often a filter of many nodes, so that each operator and function meets many values. */
  expression(): string[] {
    const kind = this.draw(5);
    if (kind === 0) return this.nodes(2);
    if (kind === 1) return ['(', '/', '*', ')', '/', ...this.steps(2)];
    const all = this.pick([['*'], ['*'], ['@', '*'], ['node', '(', ')']]);
    return kind === 2 ? this.value(3, false) : ['//', ...all, '[', ...this.value(3), ']'];
  }

  /** A token is dropped, doubled or replaced, which mostly gives an invalid expression. */
  damaged(tokens: readonly string[]): string[] {
    const at = this.draw(tokens.length);
    const stray = this.pick([']', '[', '(', ')', ',', '@', '::', '!', '=', '$v', 'nosuch', "'", '#', '|', '1']);
    return tokens.toSpliced(at, 1, ...this.pick([[], [stray], [stray, tokens[at] as string]]));
  }

  /** White space is optional between most tokens. */
  spell(tokens: readonly string[]): string {
    const isAiry = this.draw(2) === 0;
    const space = (): string => (isAiry ? this.pick(['', '', ' ', '  ', '\t', '\n', '\r\n']) : '');
    const wouldJoin = (i: number): boolean => /[\w./]$/.test(tokens[i - 1] ?? '') && /^[\w./-]/.test(tokens[i] ?? '');
    const needsSpace = (i: number): boolean => wouldJoin(i) && tokens[i]?.[0] !== '/' && !tokens[i - 1]?.endsWith('/');
    return tokens.map((token, i) => (space() || (needsSpace(i) ? ' ' : '')) + token).join('') + space();
  }

  /** @param hasPosition whether this is inside a predicate; libxml2 defines no position elsewhere */
  private value(depth: number, hasPosition = true): string[] {
    const inner = (): string[] => this.value(depth - 1, hasPosition);
    switch (this.draw(depth <= 0 ? 4 : 13)) {
      case 0:
        return [this.pick(NUMBERS)];
      case 1:
        return [this.pick(["'#'", '"#"']).replace('#', this.pick(VALUES))];
      case 2:
        return this.pick([['.'], ['@', this.pick(ATTRIBUTES)], ['@', this.pick(ATTRIBUTES)], ['@', '*']]);
      case 3:
        return this.nodes(depth - 1);
      case 4:
        return this.pick([
          ['-', ...inner()],
          ['(', ...inner(), ')'],
        ]);
      case 5:
      case 6:
      case 7:
        return [...inner(), this.pick(OPERATORS), ...inner()];
      case 8:
        return this.join(depth);
      default: {
        const [name = '', types = ''] = this.pick(SIGNATURES.slice(hasPosition ? 0 : 2)).split(':');
        const operands = [...types].map((type) => (type === 'n' ? this.nodes(depth - 1) : inner()));
        return [name, '(', ...operands.flatMap((operand, i) => (i > 0 ? [',', ...operand] : operand)), ')'];
      }
    }
  }

  /** A comparison with the values along one axis. */
  private join(depth: number): string[] {
    const attribute = (): string[] => ['@', this.pick(['*', 'a', 'b'])];
    const end = this.pick([[], ['/', ...attribute()], ['//', ...attribute()]]);
    const path = [this.pick(AXES), '::', ...this.test(), ...this.predicates(depth - 1), ...end];
    const other = this.pick([attribute(), ['.'], ["'1'"], ['1']]);
    return this.draw(2) === 0 ? [...other, '=', ...path] : [...path, '=', ...other];
  }

  private nodes(depth: number): string[] {
    switch (this.draw(depth <= 0 ? 5 : 9)) {
      case 0:
      case 1:
        return ['//', ...this.steps(depth)];
      case 2:
        return this.draw(3) === 0 ? ['(', '/', ')'] : ['/', ...this.steps(depth)];
      case 5:
        return [...this.nodes(depth - 1), '|', ...this.nodes(depth - 1)];
      case 6:
        return ['(', ...this.nodes(depth - 1), ')', ...this.predicates(depth), ...this.continuation(depth)];
      case 7:
        return ['id', '(', this.pick(["'i2'", "'i4 i1  i4'", "'none'"]), ')', ...this.continuation(depth)];
      default:
        return this.steps(depth);
    }
  }

  private continuation(depth: number): string[] {
    return this.draw(2) === 0 ? [] : [this.pick(['/', '//']), ...this.steps(depth - 1)];
  }

  private steps(depth: number): string[] {
    return this.repeat(1, 3, () => [this.pick(['/', '/', '//']), ...this.step(depth)])
      .flat()
      .slice(1);
  }

  private step(depth: number): string[] {
    const kind = this.draw(10);
    if (kind === 0) return [this.pick(['.', '..', '..'])];
    // libxml2 gives namespace nodes no order among other nodes, so they do not stay in a set.
    if (kind === 2 && this.draw(4) === 0) return ['namespace', '::', ...this.test(), '/', '..'];
    if (kind === 1) return ['@', this.pick(['*', 'xml:*', ...ATTRIBUTES]), ...this.predicates(depth)];
    return [...(kind < 4 ? [] : [this.pick(AXES), '::']), ...this.test(), ...this.predicates(depth)];
  }

  private test(): string[] {
    const kind = this.draw(20);
    if (kind === 0) return ['processing-instruction', '(', ...this.pick([[], ["'p'"]]), ')'];
    if (kind < 3) return [this.pick(['text', 'comment']), '(', ')'];
    if (kind < 9) return ['node', '(', ')'];
    return [kind < 16 ? '*' : this.pick([...NAMES, 'a'])];
  }

  private predicates(depth: number): string[] {
    if (this.draw(2) === 0) return [];
    const position = (): string[] => this.pick([['1'], ['2'], ['last', '(', ')']]);
    const predicate = (): string[] => (depth <= 0 || this.draw(3) === 0 ? position() : this.value(depth - 1));
    return this.repeat(1, 2, () => ['[', ...predicate(), ']']).flat();
  }
}
