import type { Reports } from '../output/reports.js';

/** The syntax tree of a rule: `#uname eq node1 and (date gt 2030-01-01 or defined rack)`. */
export type Condition =
  | { readonly kind: 'all' | 'any'; readonly conditions: readonly Condition[] }
  | {
      readonly kind: 'attribute';
      readonly name: string;
      readonly operation: string;
      readonly value?: string;
      readonly type?: string;
    }
  | { readonly kind: 'date'; readonly operation: 'gt' | 'lt'; readonly date: string }
  | {
      readonly kind: 'range';
      readonly start?: string;
      readonly end?: string;
      readonly duration?: readonly Assignment[];
    }
  | { readonly kind: 'date-spec'; readonly parts: readonly Assignment[] }
  | { readonly kind: 'operation'; readonly name: string; readonly interval?: string }
  | { readonly kind: 'resource'; readonly standard?: string; readonly provider?: string; readonly type?: string };

export type Assignment = readonly [name: string, value: string];
export type CompoundCondition = Extract<Condition, { readonly conditions: readonly Condition[] }>;

/**
 * `and` and `or` have equal precedence and associate to the left. A syntax error is reported with its position.
 * @param values attribute values with spaces or brackets, which are read whole if the text is invalid otherwise
 */
export function parseRule(
  text: string,
  reports: Reports,
  values: readonly string[] = [],
): CompoundCondition | undefined {
  return (values.length > 0 && read(new Reader(text, []))) || read(new Reader(text, values), reports);
}

function read(reader: Reader, reports?: Reports): CompoundCondition | undefined {
  const { text } = reader;
  try {
    const found = expression(reader);
    reader.skipWhitespace();
    if (reader.at < text.length) throw new Mismatch(reader.at);
    return found.kind === 'all' || found.kind === 'any' ? found : { kind: 'all', conditions: [found] };
  } catch (error) {
    if (!(error instanceof Mismatch)) throw error;
    reports?.error(syntaxErrorText(text, error.at));
    return undefined;
  }
}

/** The input does not match at this offset. */
class Mismatch extends Error {
  constructor(readonly at: number) {
    super();
  }
}

function syntaxErrorText(text: string, at: number): string {
  const before = text.slice(0, at).split('\n');
  const column = (before.at(-1)?.length ?? 0) + 1;
  const line = text.split('\n')[before.length - 1];
  const where = `parse error near or after line ${before.length} column ${column}`;
  return `'${text}' is not a valid rule expression, ${where}\n  ${line}\n  ${'-'.repeat(column - 1)}^`;
}

type Parser<T> = (reader: Reader) => T;

/** A backtracking scanner. Its methods advance `at`, or throw Mismatch. */
class Reader {
  at = 0;

  constructor(
    readonly text: string,
    private readonly values: readonly string[],
  ) {}

  skipWhitespace(): void {
    while (this.at < this.text.length && ' \t\r\n'.includes(this.text.charAt(this.at))) this.at++;
  }

  match(pattern: RegExp): string {
    this.skipWhitespace();
    pattern.lastIndex = this.at;
    const [found] = pattern.exec(this.text) ?? [];
    if (found === undefined) throw new Mismatch(this.at);
    this.at += found.length;
    return found;
  }

  word(): string {
    return this.match(/[^\s()]+/y);
  }

  value(): string {
    this.skipWhitespace();
    const [whole] = this.values
      .filter((each) => this.text.startsWith(each, this.at))
      .sort((a, b) => b.length - a.length);
    if (whole === undefined) return this.word();
    this.at += whole.length;
    return whole;
  }

  /** Match one of the keywords, ignoring case. */
  keyword(...words: readonly string[]): string {
    const name = this.match(/[\w$-]*/y).toLowerCase();
    const begin = this.at - name.length;
    const matches = words.filter((word) => name.startsWith(word)).sort((a, b) => b.length - a.length);
    const [longest = ''] = matches;
    this.at = begin + longest.length;
    // A keyword must end at a word boundary, which includes a dash.
    if (longest === '' || /[\w$]/.test(name.charAt(longest.length))) throw new Mismatch(this.at);
    return longest;
  }

  /** Match a character without skipping whitespace. */
  next(character: string): void {
    if (this.text.charAt(this.at) !== character) throw new Mismatch(this.at);
    this.at++;
  }

  optional<T>(parser: Parser<T>): T | undefined {
    const begin = this.at;
    try {
      return parser(this);
    } catch (error) {
      if (!(error instanceof Mismatch)) throw error;
      this.at = begin;
      return undefined;
    }
  }

  /** The longest match, or the first of equal ones. Without a match, fails at the furthest offset reached. */
  longest<T>(parsers: readonly Parser<T>[]): T {
    const begin = this.at;
    let best: { readonly found: T; readonly end: number } | undefined;
    let furthest = begin;
    for (const parser of parsers) {
      this.at = begin;
      try {
        const found = parser(this);
        if (!best || this.at > best.end) best = { found, end: this.at };
      } catch (error) {
        if (!(error instanceof Mismatch)) throw error;
        furthest = Math.max(furthest, error.at);
      }
    }
    if (!best) throw new Mismatch(furthest);
    this.at = best.end;
    return best.found;
  }
}

function assignment(reader: Reader): Assignment {
  const name = reader.match(/[^=\s()]+/y);
  reader.next('=');
  return [name, reader.word()];
}

function assignments(reader: Reader): Assignment[] {
  const found = [assignment(reader)];
  for (let more = reader.optional(assignment); more; more = reader.optional(assignment)) found.push(more);
  return found;
}

const CONDITION_PARSERS: readonly Parser<Condition>[] = [
  function date(reader) {
    reader.keyword('date');
    const operation = reader.keyword('gt', 'lt') as 'gt' | 'lt';
    return { kind: 'date', operation, date: reader.word() };
  },
  function range(reader) {
    reader.keyword('date');
    reader.keyword('in_range');
    const start = reader.optional(() => {
      const word = reader.word();
      reader.keyword('to');
      return word;
    });
    if (start === undefined) reader.keyword('to');
    const begin = start === undefined ? {} : { start };
    return reader.longest<Condition>([
      () => ({ kind: 'range', ...begin, end: reader.word() }),
      () => {
        reader.keyword('duration');
        return { kind: 'range', ...begin, duration: assignments(reader) };
      },
    ]);
  },
  function dateSpec(reader) {
    reader.keyword('date-spec');
    return { kind: 'date-spec', parts: assignments(reader) };
  },
  function defined(reader) {
    const operation = reader.keyword('defined', 'not_defined');
    return { kind: 'attribute', operation, name: reader.word() };
  },
  function comparison(reader) {
    const name = reader.word();
    const operation = reader.keyword('eq', 'ne', 'gte', 'gt', 'lte', 'lt');
    const type = reader.optional(() => reader.match(/(?:integer|number|string|version)(?![^\s()])/iy).toLowerCase());
    return { kind: 'attribute', name, operation, value: reader.value(), ...(type === undefined ? {} : { type }) };
  },
  function resource(reader) {
    reader.keyword('resource');
    const [standard, provider, type] = reader.match(/[^\s:()]*:[^\s:()]*:[^\s:()]*/y).split(':');
    const named = Object.entries({ standard, provider, type }).filter(([, part]) => part !== '');
    return { kind: 'resource', ...Object.fromEntries(named) };
  },
  function operation(reader) {
    reader.keyword('op');
    const name = reader.word();
    const interval = reader.optional(() => {
      reader.keyword('interval');
      reader.next('=');
      return reader.match(/\d+[a-z]*/iy);
    });
    return { kind: 'operation', name, ...(interval === undefined ? {} : { interval }) };
  },
];

/** A condition, or an expression in brackets. */
const operand = (reader: Reader): Condition =>
  reader.longest([
    ...CONDITION_PARSERS,
    () => {
      reader.match(/\(/y);
      const inner = expression(reader);
      reader.match(/\)/y);
      return inner;
    },
  ]);

const KINDS = { and: 'all', or: 'any' } as const;

function expression(reader: Reader): Condition {
  let found = operand(reader);
  let last: string | undefined;
  for (;;) {
    const more = reader.optional(() => ({ operator: reader.keyword('and', 'or'), right: operand(reader) }));
    if (!more) return found;
    const before = last === more.operator ? (found as CompoundCondition).conditions : [found];
    found = { kind: KINDS[more.operator as 'and' | 'or'], conditions: [...before, more.right] };
    last = more.operator;
  }
}
