/** Reads the `.env` files of `--vars`, and the values of `--var`. */
import { CibError, fromFileError, throwAll } from '../../cib/result/error.js';
import { readText } from '../../lib/os/fs/text.js';
import { VARIABLE_NAME, type Variables } from '../grammar/variables.js';

const QUOTED = /'[^']*'|"(?:\\"|[^"])*"|`[^`]*`/;
/** A shell would keep a `#` inside a word, but dotenv would cut the value short there. */
const BARE = /[^\s#'"`](?:[^#\n]*[^\s#])?/;
const HEAD = `[ \\t]*(?:export[ \\t]+)?(${VARIABLE_NAME.source})[ \\t]*=`;
const ASSIGNMENT = `${HEAD}(?:[ \\t]*(?:${QUOTED.source}|${BARE.source}))?(?:[ \\t]+#.*|[^\\S\\n]*)`;
/** A valid entry, or else any line. */
const ENTRY = new RegExp(`(?:${ASSIGNMENT}|[^\\S\\n]*(?:#.*)?|(?<invalid>[^\\n]+))(?:\\n|$)`, 'g');

/** It quotes no value, which could be a password. */
function problemOf(line: string): string {
  const [, name, quote] = new RegExp(`^${HEAD}\\s*(['"\`])?`).exec(line) ?? [];
  if (name === undefined) return 'invalid line: expected NAME=value, with only letters, digits and _ in the name';
  const advice = quote ? `expected it to end at the closing ${quote}` : 'quote it, or put a space before a comment';
  return `invalid value of ${name}: ${advice}`;
}

/** @throws CibError for the lines that dotenv would silently skip or misread */
export async function parseVariables(text: string, file: string): Promise<Variables> {
  const { default: dotenv } = await import('dotenv');
  const variables = new Map<string, string>();
  const errors: CibError[] = [];
  const clean = text.replace(/\r\n?/g, '\n');
  let line = 1;
  for (const { 0: entry, 1: name, groups } of clean.matchAll(ENTRY)) {
    if (groups?.['invalid']) errors.push(new CibError('EINVAL', problemOf(entry), { file, line }));
    else if (name) variables.set(name, dotenv.parse(`value${entry.slice(entry.indexOf('='))}`)['value'] ?? '');
    line += entry.split('\n').length - 1;
  }
  throwAll(errors);
  return variables;
}

const GIVEN_VALUE = new RegExp(`^(${VARIABLE_NAME.source})=(.*)$`, 's');

/**
 * A later file takes precedence, and a value of `--var` over all files.
 * @param given the values of `--var`
 * @returns undefined without files or values
 * @throws CibError if a file is unreadable, or a file or value is malformed
 */
export async function readVariables(
  files: readonly string[],
  given: readonly string[] = [],
): Promise<Variables | undefined> {
  const variables = new Map<string, string>();
  for (const file of files) {
    const text = await readText(file).catch((error) => Promise.reject(fromFileError(error, file)));
    for (const [name, value] of await parseVariables(text, file)) variables.set(name, value);
  }
  for (const word of given) {
    const [, name, value = ''] = GIVEN_VALUE.exec(word) ?? [];
    // The word may be a secret, so the error does not quote it.
    if (name === undefined)
      throw new CibError('EINVAL', 'Invalid value of --var: expected NAME=VALUE; for a file, use --vars');
    variables.set(name, value);
  }
  return files.length + given.length > 0 ? variables : undefined;
}
