/** Splits ldirectord.cf into global lines and virtual server sections. */
import { GLOBAL, VIRTUAL } from './directives.js';

export interface Line {
  readonly number: number;
  readonly indented: boolean;
  readonly name: string;
  readonly value: string;
}

export interface Section {
  readonly virtual: Line;
  readonly lines: readonly Line[];
}

export interface Sections {
  readonly global: readonly Line[];
  readonly virtual: readonly Section[];
}

const START = /^virtual6?$/;
const ONLY_VIRTUAL = (name: string): boolean => name in VIRTUAL || /^real6?$/.test(name);

/**
 * Indented lines belong to the preceding virtual server. Examples in many guides have lost their indentation, so an
 * unindented section also gets the following directives that are valid in a virtual server.
 */
export function readSections(text: string): Sections {
  const lines = text.split('\n').flatMap(readLine);
  const global: Line[] = [];
  const virtual: { virtual: Line; lines: Line[]; flat: boolean }[] = [];
  for (const [index, line] of lines.entries()) {
    const section = virtual.at(-1);
    if (START.test(line.name)) virtual.push({ virtual: line, lines: [], flat: isFlat(lines, index) });
    else if (section && (line.indented || (section.flat && !(line.name in GLOBAL)))) section.lines.push(line);
    else global.push(line);
  }
  return { global, virtual };
}

function isFlat(lines: readonly Line[], start: number): boolean {
  const rest = lines.slice(start + 1);
  const end = rest.findIndex(({ name }) => START.test(name));
  const own = end < 0 ? rest : rest.slice(0, end);
  return own.every(({ indented }) => !indented) && own.some(({ name }) => ONLY_VIRTUAL(name));
}

function readLine(text: string, index: number): Line[] {
  const content = withoutComment(text).trim();
  if (content === '') return [];
  const [, name = '', , value = ''] = /^([^\s=]+)\s*(=\s*(.*))?$/s.exec(content) ?? [undefined, content];
  // The old syntax has no value
  const isBare = name === 'supervised' && value === '';
  return [{ number: index + 1, indented: /^\s/.test(text), name, value: isBare ? 'yes' : value }];
}

/** A `#` in quotes, as in a password or pattern, does not start a comment. */
const withoutComment = (text: string): string => /^(?:[^"#]|"[^"]*"|"(?=[^"]*$))*/.exec(text)?.[0] ?? '';
