/** The protocol counts lines and UTF-16 code units from 0. */
import type { Position, Range } from 'vscode-languageserver';
import type { Entries, Entry } from '../source/entries.js';
import { offsetOf, type Place } from '../source/places.js';

export const rangeOf = ({ line, column, endLine, endColumn }: Place): Range => ({
  start: { line: line - 1, character: column - 1 },
  end: { line: endLine - 1, character: endColumn - 1 },
});

export const linesIn = (text: string): string[] => text.split(/\r\n?|\n/);

export interface Cursor {
  readonly entry: Entry;
  /** The statement, with its lines joined. */
  readonly text: string;
  readonly offset: number;
}

/** @returns undefined outside of statements */
export function cursorAt(entries: Entries, file: string, { line, character }: Position): Cursor | undefined {
  const entry = entries.at(file, line + 1);
  const logical = entry?.statement?.line;
  if (!entry || !logical || logical.place(logical.text.length - 1).line < line + 1) return undefined;
  return { entry, text: logical.text, offset: offsetOf(logical, line + 1, character + 1) };
}
