/** The visible part of a changing text, which keys scroll and search as in less. */
import { stripVTControlCharacters } from 'node:util';
import { replaceControlCharacters } from '../../lib/os/logging/printable.js';
import type { Key } from './editor/keys.js';
import type { Size } from './editor/menu.js';
import { characters, clipped, drawable, folded } from './editor/width.js';

/** The heading, the status line, and a row for the next prompt. */
const RESERVED_ROWS = 3;

const SCROLLS: readonly (readonly [keys: readonly string[], rows: (page: number) => number])[] = [
  [['down', 'j', 'enter', 'ctrl-n'], () => 1],
  [['up', 'k', 'ctrl-p'], () => -1],
  [['page-down', ' ', 'f', 'ctrl-f'], (page) => page],
  [['page-up', 'b', 'ctrl-b'], (page) => -page],
  [['end', 'G'], () => Infinity],
  [['home', 'g'], () => -Infinity],
];

interface Row {
  readonly text: string;
  /** The index of the line that it is a part of. */
  readonly line: number;
}

export class Viewport {
  private lines: readonly string[] = [];
  private wrapped: { readonly columns: number; readonly rows: readonly Row[] } | undefined;
  /** Kept while the text is shorter, so that a passing error does not lose the position. */
  private wantedTop = 0;
  /** The search text, while it is being typed. */
  private typed: string | undefined;
  private search = '';
  private matchedLine: number | undefined;

  constructor(
    private readonly size: () => Size,
    private readonly highlight: (text: string) => string,
  ) {}

  update(text: string): void {
    this.lines = replaceControlCharacters(text).trimEnd().split('\n');
    this.wrapped = undefined;
  }

  /** @returns whether the key had a meaning */
  press(key: Key): boolean {
    const name = key.name === 'text' ? key.text : key.name;
    const scroll = SCROLLS.find(([keys]) => keys.includes(name));
    if (this.typed !== undefined) this.type(this.typed, key);
    else if (name === '/') this.typed = '';
    else if (name === 'escape') this.search = '';
    else if (name === 'n' || name === 'N') this.find(name === 'n');
    else if (scroll) {
      this.wantedTop = this.clamped(this.top + scroll[1](this.height));
      this.matchedLine = undefined;
    } else return false;
    return true;
  }

  /** The rows below the heading. */
  frame(): string[] {
    const { rows, top, height } = this;
    const matches = this.matches();
    const visible = rows.slice(top, top + height);
    const body = visible.map(({ text, line }) =>
      matches.includes(line) ? this.highlight(stripVTControlCharacters(text)) : text,
    );
    if (rows.length <= height && this.typed === undefined && this.search === '') return body;
    return [...body, clipped(drawable(this.statusLine(visible, matches)), this.size().columns - 1)];
  }

  private statusLine(visible: readonly Row[], matches: readonly number[]): string {
    if (this.typed !== undefined) return `/${this.typed}`;
    const range = [visible[0], visible.at(-1)].map((row) => (row?.line ?? 0) + 1).join('-');
    const position = `lines ${range} of ${this.lines.length}`;
    if (this.search === '') return `${position}  arrows, PgUp and PgDn scroll  / searches`;
    if (matches.length === 0) return `${position}  /${this.search}: not found`;
    const at = matches.indexOf(this.matchedLine ?? -1);
    const count = at < 0 ? `${matches.length} found` : `${at + 1} of ${matches.length}`;
    return `${position}  /${this.search}: ${count}  n next  N previous`;
  }

  private type(typed: string, { name, text }: Key): void {
    if (name === 'escape' || (name === 'backspace' && typed === '')) this.typed = undefined;
    else if (name === 'backspace') this.typed = characters(typed).slice(0, -1).join('');
    else if (name === 'ctrl-u') this.typed = '';
    else if (name !== 'enter') this.typed = typed + text;
    else {
      if (typed !== '') {
        this.search = typed;
        this.matchedLine = undefined;
      }
      this.typed = undefined;
      this.find(true);
    }
  }

  /** Case is ignored unless the search text has a capital. */
  private matches(): number[] {
    const { search } = this;
    if (search === '') return [];
    return this.lines.flatMap((line, at) => {
      const plain = stripVTControlCharacters(line);
      return plain.includes(search) || plain.toLowerCase().includes(search) ? at : [];
    });
  }

  /** Wraps around at either end. */
  private find(isForward: boolean): void {
    const { rows, matchedLine } = this;
    const matches = this.matches();
    const first = rows[this.top]?.line ?? 0;
    const found = isForward
      ? (matches.find((line) => line > (matchedLine ?? first - 1)) ?? matches[0])
      : (matches.findLast((line) => line < (matchedLine ?? first)) ?? matches.at(-1));
    this.matchedLine = found;
    if (found !== undefined) this.wantedTop = this.clamped(rows.findIndex(({ line }) => line === found));
  }

  private get rows(): readonly Row[] {
    const { columns } = this.size();
    if (this.wrapped?.columns !== columns) {
      const rows = this.lines.flatMap((each, line) => folded(each, columns - 1).map((text) => ({ text, line })));
      this.wrapped = { columns, rows };
    }
    return this.wrapped.rows;
  }

  private get height(): number {
    return Math.max(1, this.size().rows - RESERVED_ROWS);
  }

  private get top(): number {
    return this.clamped(this.wantedTop);
  }

  private clamped(top: number): number {
    return Math.max(0, Math.min(top, this.rows.length - this.height));
  }
}
