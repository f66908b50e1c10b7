import { characters } from './width.js';

/** A line being edited. */
export interface Line {
  readonly text: string;
  /** The insertion offset in the text. */
  readonly cursor: number;
}

export const EMPTY: Line = { text: '', cursor: 0 };
export const lineOf = (text: string): Line => ({ text, cursor: text.length });

export const insert = ({ text, cursor }: Line, more: string): Line => ({
  text: text.slice(0, cursor) + more + text.slice(cursor),
  cursor: cursor + more.length,
});

export const left = ({ text, cursor }: Line): number =>
  cursor - (characters(text.slice(0, cursor)).at(-1)?.length ?? 0);
export const right = ({ text, cursor }: Line): number => cursor + (characters(text.slice(cursor))[0]?.length ?? 0);

const WORD_BEFORE = /[\p{L}\p{N}]*[^\p{L}\p{N}]*$/u;
const WORD_AFTER = /^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u;
const BLANKS_BEFORE = /\S*\s*$/;

/** The offset at which the pattern matches in the text before the cursor. */
const matchBeforeCursor = (pattern: RegExp, { text, cursor }: Line): number => text.slice(0, cursor).search(pattern);
const wordLeft = (line: Line): number => matchBeforeCursor(WORD_BEFORE, line);
const wordRight = ({ text, cursor }: Line): number => cursor + (WORD_AFTER.exec(text.slice(cursor))?.[0].length ?? 0);

type Move = (line: Line) => number;

const START: Move = () => 0;
const END: Move = ({ text }) => text.length;

/** Keys that move the cursor. */
const MOVES: Record<string, Move> = {
  left,
  'ctrl-b': left,
  right,
  'ctrl-f': right,
  home: START,
  'ctrl-a': START,
  end: END,
  'ctrl-e': END,
  'alt-b': wordLeft,
  'ctrl-left': wordLeft,
  'alt-left': wordLeft,
  'alt-f': wordRight,
  'ctrl-right': wordRight,
  'alt-right': wordRight,
};

/** Keys that delete from the cursor to the target of a movement. */
const DELETIONS: Record<string, Move> = {
  backspace: left,
  'ctrl-h': left,
  delete: right,
  'ctrl-d': right,
};

/** Deletions that go to the kill ring, for Ctrl-Y. */
const KILLS: Record<string, Move> = {
  'ctrl-k': END,
  'ctrl-u': START,
  'ctrl-w': (line) => matchBeforeCursor(BLANKS_BEFORE, line),
  'alt-backspace': wordLeft,
  'ctrl-delete': wordRight,
  'alt-d': wordRight,
};

export const deleteTo = ({ text, cursor }: Line, to: number): Line => {
  const from = Math.min(cursor, to);
  const until = Math.max(cursor, to);
  return { text: text.slice(0, from) + text.slice(until), cursor: from };
};

/** Swap the characters before and at the cursor. */
function transposed(line: Line): Line {
  const at = line.cursor === line.text.length ? { ...line, cursor: left(line) } : line;
  const from = left(at);
  const to = right(at);
  if (from === at.cursor) return line;
  const swapped = line.text.slice(at.cursor, to) + line.text.slice(from, at.cursor);
  return { text: line.text.slice(0, from) + swapped + line.text.slice(to), cursor: to };
}

/** A line with its undo stack and kill ring. */
export interface Editing {
  readonly line: Line;
  readonly undo: readonly Line[];
  /** Latest first. */
  readonly killed: readonly string[];
  /** The previous action, if the next key can continue it. */
  readonly last?: 'kill' | 'yank' | 'text' | 'completion' | 'argument' | undefined;
}

export const BLANK: Editing = { line: EMPTY, undo: [], killed: [] };

/** Replace the line, recording an undo step. */
export const changed = (editing: Editing, line: Line, last?: Editing['last']): Editing => ({
  ...editing,
  line,
  // Characters typed one after the other are undone together.
  undo: last === 'text' && editing.last === 'text' ? editing.undo : [editing.line, ...editing.undo],
  last,
});

/** Apply a key; undefined if it is not an editing key. */
export function edited(editing: Editing, { name, text }: { name: string; text: string }): Editing | undefined {
  const { line, undo, killed } = editing;
  if (name === 'text') return changed(editing, insert(line, text), 'text');
  const move = MOVES[name];
  if (move) return { ...editing, line: { ...line, cursor: move(line) }, last: undefined };
  const deletion = DELETIONS[name];
  if (deletion) return changed(editing, deleteTo(line, deletion(line)));
  const kill = KILLS[name];
  if (kill) return killTo(editing, kill(line));
  switch (name) {
    case 'ctrl-y':
      return changed(editing, insert(line, killed[0] ?? ''), 'yank');
    case 'alt-y':
      return editing.last === 'yank' ? yankPop(editing) : editing;
    case 'ctrl-t':
      return changed(editing, transposed(line));
    case 'ctrl-_':
      return undo[0] ? { ...editing, line: undo[0], undo: undo.slice(1), last: undefined } : editing;
    default:
      return undefined;
  }
}

/** Consecutive kills form one entry of the kill ring. */
function killTo(editing: Editing, to: number): Editing {
  const { line, killed, last } = editing;
  const text = line.text.slice(Math.min(line.cursor, to), Math.max(line.cursor, to));
  if (text === '') return editing;
  const [latest = '', ...older] = last === 'kill' ? killed : ['', ...killed];
  const whole = to < line.cursor ? text + latest : latest + text;
  return { ...changed(editing, deleteTo(line, to), 'kill'), killed: [whole, ...older] };
}

function yankPop(editing: Editing): Editing {
  const [latest = '', ...older] = editing.killed;
  const { text, cursor } = editing.line;
  const bare = { text: text.slice(0, cursor - latest.length) + text.slice(cursor), cursor: cursor - latest.length };
  return { ...editing, line: insert(bare, older[0] ?? latest), killed: [...older, latest] };
}
