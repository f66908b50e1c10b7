import { memoized } from '../../cib/order/memo.js';
import { type Expectation, free, literal } from './expectation.js';
import { SyntaxFault } from './fault.js';
import type { GivenValues } from './options.js';
import type { Word } from './words.js';

export const KEYWORD_FROM_VARIABLE = 'A variable cannot stand for a keyword';

/** Anchor a pattern so that it matches a whole word. */
const anchor = memoized((pattern: RegExp) => new RegExp(`^(?:${pattern.source})$`, pattern.flags));

/**
 * Reads the words of one command. It records what a grammar tries to match at the end of the line, so the same code
 * both parses and completes.
 */
export class Reader {
  private position = 0;
  private end: number;
  /** The arguments that the grammar expected after the last word. */
  readonly expected: Expectation[] = [];
  /** An optional argument was omitted, so later arguments are not offered as completions. */
  hasGap = false;
  /** The indexes of the words that `configure show` would put first in a line. */
  readonly clauses: number[] = [];

  /** @param options of the command, which are not among the words */
  constructor(
    readonly words: readonly Word[],
    readonly options: GivenValues = new Map(),
  ) {
    this.end = words.length;
  }

  get at(): number {
    return this.position;
  }

  get done(): boolean {
    return this.position >= this.end;
  }

  /** How many words are left. */
  get left(): number {
    return Math.max(0, this.end - this.position);
  }

  /** The word to be read next. */
  get next(): string | undefined {
    if (this.position >= this.end) return undefined;
    return this.words[this.position]?.text;
  }

  /** Record an expected argument without consuming a word. */
  expect(expectation: Expectation): void {
    if (this.position >= this.end) this.expected.push(expectation);
  }

  /** Read the next word if it matches as a whole. An empty word matches nothing. */
  take(pattern: RegExp, expectation: Expectation): RegExpExecArray | undefined {
    const { next } = this;
    if (!next) {
      this.expect(expectation);
      return undefined;
    }
    const match = anchor(pattern).exec(next) ?? undefined;
    if (match) this.position++;
    return match;
  }

  /** Read one of these words (given in lower case), whatever its case. */
  keyword(...names: readonly string[]): string | undefined {
    const { next } = this;
    if (next === undefined) {
      for (const name of names) this.expect(literal(name));
      return undefined;
    }
    const lower = next.toLowerCase();
    if (!names.includes(lower)) return undefined;
    if (this.words[this.position]?.isSubstituted) this.fail(KEYWORD_FROM_VARIABLE);
    this.position++;
    return lower;
  }

  /** As `take`, but fails if the word does not match. */
  need(pattern: RegExp, problem: string, expectation: Expectation = free(problem)): RegExpExecArray {
    return this.take(pattern, expectation) ?? this.fail(problem);
  }

  /** Read the next word, whatever it is. */
  any(expectation: Expectation): string {
    this.expect(expectation);
    const { next } = this;
    if (next === undefined) return this.fail('Unexpected end of line');
    this.position++;
    return next;
  }

  /** Consume all remaining words. */
  rest(): Word[] {
    const rest = this.words.slice(this.position, this.end);
    this.position = this.end;
    return rest;
  }

  /** Read a word from the end of the line, where some commands take an option. */
  takeLast(pattern: RegExp): RegExpExecArray | undefined {
    const last = this.end > this.position ? this.words[this.end - 1]?.text : undefined;
    const match = last ? anchor(pattern).exec(last) : null;
    if (match) this.end--;
    return match ?? undefined;
  }

  /** Record that a clause begins at a word; by default, the one just read. */
  beginClause(at = this.position - 1): void {
    this.clauses.push(at);
  }

  /** Read a part that stays in one line, whatever clauses it has. */
  inOneLine<T>(read: () => T): T {
    const count = this.clauses.length;
    const result = read();
    this.clauses.length = count;
    return result;
  }

  back(): void {
    this.position--;
  }

  fail(problem: string, at = this.position, context?: string): never {
    throw new SyntaxFault(problem, this.words.slice(0, this.end), at, context ?? this.words[0]?.text);
  }

  /** Fail if any word remains. */
  finish(): void {
    if (this.done) return;
    const rest = this.words.slice(this.position, this.end).map(({ text }) => text);
    this.fail(`Unknown arguments: ${rest.join(' ')}`);
  }
}
