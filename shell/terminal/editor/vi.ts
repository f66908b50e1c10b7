/** The keys of vi's command mode. In insert mode, the usual keys work. */

import type { Key } from './keys.js';
import { changed, deleteTo, type Editing, insert, type Line, left, right } from './line.js';

/** @returns undefined if there is no such place */
type Motion = (line: Line, character: string) => number | undefined;

const WORDS = /[\p{L}\p{N}_]+|[^\s\p{L}\p{N}_]+/gu;
const BIG_WORDS = /\S+/g;

const startsOf = (words: RegExp, text: string): number[] => [...text.matchAll(words)].map(({ index }) => index);
const endsOf = (words: RegExp, text: string): number[] =>
  [...text.matchAll(words)].map(({ 0: word, index }) => left({ text, cursor: index + word.length }));
const found = (at: number): number | undefined => (at < 0 ? undefined : at);

const nextWord =
  (words: RegExp): Motion =>
  ({ text, cursor }) =>
    startsOf(words, text).find((at) => at > cursor) ?? text.length;
const previousWord =
  (words: RegExp): Motion =>
  ({ text, cursor }) =>
    startsOf(words, text).findLast((at) => at < cursor) ?? 0;
const wordEnd =
  (words: RegExp): Motion =>
  ({ text, cursor }) =>
    endsOf(words, text).find((at) => at > cursor) ?? cursor;
const forward: Motion = (line, character) => found(line.text.indexOf(character, right(line)));
const backward: Motion = ({ text, cursor }, character) => found(text.slice(0, cursor).lastIndexOf(character));

const MOTIONS: Readonly<Record<string, Motion>> = {
  h: left,
  l: right,
  ' ': right,
  0: () => 0,
  '^': ({ text }) => text.length - text.trimStart().length,
  $: ({ text }) => text.length,
  w: nextWord(WORDS),
  W: nextWord(BIG_WORDS),
  b: previousWord(WORDS),
  B: previousWord(BIG_WORDS),
  e: wordEnd(WORDS),
  E: wordEnd(BIG_WORDS),
  f: forward,
  t: forward,
  F: backward,
  T: backward,
};

/** An operator also takes the character at which these end. */
const INCLUSIVE = 'eEft';
const REVERSED: Readonly<Record<string, string>> = { f: 'F', F: 'f', t: 'T', T: 't' };
const SHORTHANDS: Readonly<Record<string, string>> = { x: 'dl', X: 'dh', D: 'd$', C: 'c$', s: 'cl', S: 'cc', Y: 'y$' };
const INSERTIONS: Readonly<Record<string, string>> = { i: '', a: 'l', I: '^', A: '$' };

/** The commands that the editor carries out, by their keys there. */
const PASSED_ON: Readonly<Record<string, readonly string[]>> = {
  k: ['ctrl-p', 'home'],
  '-': ['ctrl-p', 'home'],
  j: ['ctrl-n', 'home'],
  '+': ['ctrl-n', 'home'],
  '/': ['find'],
  '?': ['find'],
  n: ['find-older'],
  N: ['find-newer'],
  u: ['ctrl-_'],
};

const UNFINISHED = /^(?:[1-9]\d*)?(?:[dcy](?:[1-9]\d*)?)?[fFtTr]?$/;
const COMMAND = /^([1-9]\d*)?([dcy]?)([1-9]\d*)?(.)(.?)$/u;
const MAX_COUNT = 1000;

export interface ViStep {
  readonly editing: Editing;
  /** To be handled next. */
  readonly keys?: readonly Key[];
}

const named = (name: string): Key => ({ name, text: '' });
const at = (editing: Editing, cursor: number): Editing => ({
  ...editing,
  line: { ...editing.line, cursor },
  last: undefined,
});

/** In command mode, the cursor is on a character. */
const onCharacter = (editing: Editing): Editing =>
  editing.line.cursor < editing.line.text.length ? editing : at(editing, left(editing.line));

export class Vi {
  private isInserting = true;
  private pending = '';
  private lastSearch: readonly [key: string, character: string] | undefined;
  /** For `.`: a command, and the text that was typed after it. */
  private lastChange = { command: '', text: '' };

  /** Each line begins in insert mode. */
  beginLine(): void {
    this.isInserting = true;
    this.pending = '';
    this.lastChange = { command: 'i', text: '' };
  }

  /** @returns undefined if the key has its usual meaning */
  press(editing: Editing, key: Key): ViStep | undefined {
    // An Escape that arrives together with the next key reads as Alt.
    const [, after] = /^alt-(.+)/su.exec(key.name) ?? [];
    if (after !== undefined)
      return { editing, keys: [named('escape'), [...after].length > 1 ? named(after) : { name: 'text', text: after }] };
    if (key.name === 'escape') return { editing: this.escape(editing) };
    if (this.isInserting) {
      if (key.name === 'text') this.lastChange.text += key.text;
      if (key.name === 'backspace') this.lastChange.text = this.lastChange.text.slice(0, -1);
      return undefined;
    }
    if (key.name !== 'text' && key.name !== 'backspace') return undefined;
    this.pending += key.text || 'h';
    if (UNFINISHED.test(this.pending)) return { editing };
    const command = this.pending;
    this.pending = '';
    const step = this.run(onCharacter(editing), command);
    return this.isInserting ? step : { ...step, editing: onCharacter(step.editing) };
  }

  private escape(editing: Editing): Editing {
    const { isInserting } = this;
    this.isInserting = false;
    this.pending = '';
    return isInserting ? at(editing, left(editing.line)) : editing;
  }

  private run(editing: Editing, command: string): ViStep {
    const [, first = '1', operator = '', second = '1', key = '', character = ''] = COMMAND.exec(command) ?? [];
    const count = Math.min(MAX_COUNT, Number(first) * Number(second));
    const names = operator === '' ? PASSED_ON[key] : undefined;
    if (names) return { editing, keys: Array.from({ length: count }, () => names.map(named)).flat() };
    if (operator === '' && key === '.') return { editing: this.repeat(editing) };
    const [implied = operator, motion = key] = (operator === '' && SHORTHANDS[key]) || [];
    const result = implied
      ? this.operate(editing, implied, motion, character, count)
      : this.single(editing, key, character, count);
    if (this.isInserting || result.line.text !== editing.line.text) this.lastChange = { command, text: '' };
    return { editing: result };
  }

  private repeat(editing: Editing): Editing {
    const { command, text } = this.lastChange;
    const begun = this.run(editing, command).editing;
    this.lastChange = { command, text };
    return this.isInserting ? this.escape(changed(begun, insert(begun.line, text))) : begun;
  }

  /** A command without an operator. */
  private single(editing: Editing, key: string, character: string, count: number): Editing {
    const { line, killed } = editing;
    const replacing = (replace: (text: string) => string): Line => {
      const end = this.target(line, 'l', '', count) as number;
      return insert(deleteTo(line, end), replace(line.text.slice(line.cursor, end)));
    };
    const endingOnLast = (result: Line): Editing => changed(editing, { ...result, cursor: left(result) });
    if (key === 'r') return endingOnLast(replacing((text) => character.repeat([...text].length)));
    if (key === '~') return changed(editing, replacing(withOtherCase));
    if (key === 'p' || key === 'P')
      return killed[0]
        ? endingOnLast(insert({ ...line, cursor: key === 'p' ? right(line) : line.cursor }, killed[0].repeat(count)))
        : editing;
    const insertion = INSERTIONS[key];
    this.isInserting = insertion !== undefined;
    return at(editing, this.target(line, insertion ?? key, character, this.isInserting ? 1 : count) ?? line.cursor);
  }

  private operate(editing: Editing, operator: string, key: string, character: string, count: number): Editing {
    const { text, cursor } = editing.line;
    // `cw` leaves the space after the word.
    const changesWord = operator === 'c' && /^[wW]$/.test(key) && /\S/.test(text.charAt(cursor));
    const motion = changesWord ? (key === 'w' ? 'e' : 'E') : key;
    const end =
      key === operator
        ? text.length
        : this.target({ text, cursor: cursor - Number(changesWord) }, motion, character, count);
    if (end === undefined) return editing;
    const isInclusive = INCLUSIVE.includes(/[;,]/.test(motion) && end > cursor ? 'f' : motion);
    const from = key === operator ? 0 : Math.min(cursor, end);
    const to = isInclusive ? right({ text, cursor: end }) : Math.max(cursor, end);
    const killed = to > from ? [text.slice(from, to), ...editing.killed] : editing.killed;
    if (operator === 'y') return { ...at(editing, key === operator ? cursor : from), killed };
    this.isInserting = operator === 'c';
    // What is typed next belongs to the same step of the undo.
    return { ...changed(editing, deleteTo({ text, cursor: from }, to), this.isInserting ? 'text' : undefined), killed };
  }

  private target(line: Line, given: string, typed: string, count: number): number | undefined {
    if (Object.hasOwn(REVERSED, given)) this.lastSearch = [given, typed];
    const [last = '', sought = ''] = this.lastSearch ?? [];
    const key = given === ';' ? last : given === ',' ? (REVERSED[last] ?? '') : given;
    let cursor: number | undefined = line.cursor;
    for (let step = 0; step < count && cursor !== undefined; step++)
      cursor = MOTIONS[key]?.({ ...line, cursor }, sought);
    if (cursor === undefined || !/^[tT]$/.test(key)) return cursor;
    return (key === 't' ? left : right)({ ...line, cursor });
  }
}

const withOtherCase = (text: string): string =>
  [...text].map((each) => (each === each.toUpperCase() ? each.toLowerCase() : each.toUpperCase())).join('');
