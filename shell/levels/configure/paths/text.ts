/** Paths and values as `show flat` prints them and `set` reads them. */
import { maskedValue } from '../../../../cib/options/secrets.js';
import {
  type ConfiguredObject,
  isOptions,
  nameToMask,
  objectKey,
  type ValuePlace,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { Word } from '../../../grammar/words.js';

/** An object's id or a node's name. If another object takes precedence under that name, its kind comes first. */
export function nameInPaths(workspace: Workspace, object: ConfiguredObject): string {
  const name = object.element.get('uname') ?? object.id;
  const first = workspace.find(name);
  return first && objectKey(first) !== objectKey(object) ? `${object.kind.name}:${name}` : name;
}

/** The part of a path after the object's name. */
export const relativePath = ({ scope, name }: ValuePlace): string =>
  name === '' ? scope.prefix.slice(0, -1) : scope.prefix + name;

export function pathOf(workspace: Workspace, place: ValuePlace): string {
  const { object, scope } = place;
  const isShared = isOptions(object.kind) && scope.type === 'settings' && !workspace.find(object.kind.name);
  return `${isShared ? object.kind.name : nameInPaths(workspace, object)}.${relativePath(place)}`;
}

const BARE = /^[\p{L}\p{N}_.,:@%+/-]+$/u;

/** The escapes inside `$'...'`, which mean the same to bash. */
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\\', '\\\\'],
  ["'", '\\x27'],
]);
const UNESCAPES: ReadonlyMap<string, string> = new Map([...ESCAPES].map(([char, sequence]) => [sequence, char]));

/** A word that `set` reads back as this text. */
export function asWord(text: string): string {
  if (BARE.test(text)) return text;
  // Other quotes leave `\n` as it is, as in a Windows path or a format string.
  if (/[\n\r]/.test(text)) return `$'${text.replace(/[\n\r\\']/g, (char) => ESCAPES.get(char) ?? char)}'`;
  return `"${text.replace(/["\\]/g, '\\$&')}"`;
}

/** Decodes a value in `$'...'`, which is a word of its own or follows `PATH=`. */
export function decodeEscapes(word: Word, line: string): Word {
  const [, path, quoted] = /^(.*?=)??\$'([^']*)'$/s.exec(line.slice(word.start, word.end)) ?? [];
  if (quoted === undefined || !word.text.endsWith(`$${quoted}`) || path?.includes("'")) return word;
  const value = quoted.replace(/\\(?:x27|.)/g, (sequence) => UNESCAPES.get(sequence) ?? sequence);
  return { ...word, text: word.text.slice(0, -quoted.length - 1) + value };
}

/** A value with its secrets masked. The name of an XML attribute does not make its value a secret. */
export const masked = (place: ValuePlace, value: string, secret: RegExp | undefined): string =>
  maskedValue(nameToMask(place), value, secret);

export const onOneLine = (value: string): string => value.replaceAll('\n', '\\n').replaceAll('\r', '\\r');
