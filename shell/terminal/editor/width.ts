/** The display width of text on a terminal. */

import { eastAsianWidth } from 'get-east-asian-width';
import { wrap } from '../../../lib/command/wrap.js';

const ASCII = /^[\x20-\x7e]*$/;
const INVISIBLE = /^[\p{Mark}\p{Format}]$/u;

let segmenter: Intl.Segmenter | undefined;

/** Split a text into grapheme clusters. */
export function characters(text: string): string[] {
  if (ASCII.test(text)) return text.split('');
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** Columns that a character takes. */
function widthOf(character: string): number {
  if (character.length === 1 && character >= ' ' && character <= '~') return 1;
  if (INVISIBLE.test(character)) return 0;
  return eastAsianWidth(character.codePointAt(0) ?? 0);
}

/** The width of a text in columns, without wrapping. */
export const width = (text: string): number =>
  ASCII.test(text) ? text.length : characters(text).reduce((sum, character) => sum + widthOf(character), 0);

/** Control characters would move the cursor: they are drawn as `^X`. */
const CONTROLS = /[\x00-\x1f\x7f]/g;
export const drawable = (text: string): string =>
  text.replace(CONTROLS, (control) => `^${String.fromCharCode(control.charCodeAt(0) ^ 64)}`);

const COLOR = /\u001b\[[\d;]*m/g;

/** Where the cursor is after a text has been written from the first column. It may have colours and line breaks. */
export function placeAfter(text: string, columns: number): { row: number; column: number } {
  const places = text.split('\n').map((line) => placeAfterLine(line.replace(COLOR, ''), columns));
  const { row, column } = places.pop() ?? { row: 0, column: 0 };
  // After a line that ends at the margin, the break adds no row.
  const above = places.reduce((sum, end) => sum + end.row + (end.column === 0 && end.row > 0 ? 0 : 1), 0);
  return { row: above + row, column };
}

function placeAfterLine(text: string, columns: number): { row: number; column: number } {
  let row = 0;
  let column = 0;
  if (ASCII.test(text)) return { row: Math.floor(text.length / columns), column: text.length % columns };
  for (const character of characters(text)) {
    const wide = widthOf(character);
    // A wide character that does not fit wraps as a whole.
    if (column + wide > columns) {
      row = row + 1;
      column = 0;
    }
    column += wide;
  }
  return column === columns ? { row: row + 1, column: 0 } : { row, column };
}

/** Truncate a text to a width, with an ellipsis. */
export function clipped(text: string, columns: number): string {
  if (width(text) <= columns) return text;
  let clip = '';
  let left = columns - 1;
  for (const character of characters(text)) {
    left -= widthOf(character);
    if (left < 0) break;
    clip += character;
  }
  return `${clip}…`;
}

export const padded = (text: string, columns: number): string => text + ' '.repeat(Math.max(0, columns - width(text)));

/** Wrap a line at spaces, keeping its indentation. */
export function wrapped(line: string, columns: number): string[] {
  const indent = line.slice(0, line.length - line.trimStart().length);
  return wrap(line, columns - indent.length).map((each) => clipped(indent + each, columns));
}

const TAB_COLUMNS = 8;

/** Expands tabs and hard-wraps a line to this width. A line that needs wrapping loses its colours. */
export function folded(line: string, columns: number): string[] {
  const spaced = line
    .split('\t')
    .reduce((text, part) => text + ' '.repeat(TAB_COLUMNS - (width(text.replace(COLOR, '')) % TAB_COLUMNS)) + part);
  const plain = spaced.replace(COLOR, '');
  if (width(plain) <= columns) return [spaced];
  const rows = [''];
  for (const character of characters(plain)) {
    if (width(rows.at(-1) + character) > columns) rows.push(character);
    else rows[rows.length - 1] += character;
  }
  return rows;
}
