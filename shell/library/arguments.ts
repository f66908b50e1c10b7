/** Checks what JavaScript lets a caller pass: a mistyped option must not drop a safeguard, or select the live cluster. */
import { isFullRevision, parseRevision } from '../../cib/operations/revision.js';
import { toXmlText } from '../../cib/xml/characters.js';
import { nearest } from '../../lib/command/suggest.js';
import type { Preconditions } from '../../lib/editing/transaction.js';
import type { CallOptions, CommitOptions, VariableOptions, Variables } from './api.js';
import { MetronomeError } from './error.js';

export const invalid = (message: string): MetronomeError => new MetronomeError('invalid', message);

const isName = (value: unknown): boolean => typeof value === 'string' && value !== '';

/** Unlike an array, a Map or a promise, it has its contents as properties. */
export const isRecord = (value: unknown): boolean =>
  value === process.env || Object.prototype.toString.call(value) === '[object Object]';

/** A name or a safeguard may not be undefined, since that is what a missing argument or environment variable gives. */
const KINDS = {
  name: ['a string that is not empty', isName],
  names: ['an array of strings', (value) => Array.isArray(value) && value.every(isName)],
  text: ['a string', (value) => value === undefined || typeof value === 'string'],
  flag: ['true or false', (value) => value === undefined || typeof value === 'boolean'],
  safeguard: ['true or false', (value) => typeof value === 'boolean'],
  record: ['a plain object', (value) => value === undefined || isRecord(value)],
  signal: ['an AbortSignal', (value) => value === undefined || value instanceof AbortSignal],
} satisfies Record<string, [expected: string, accepts: (value: unknown) => boolean]>;

type Kinds<Options> = Readonly<Record<keyof Options, keyof typeof KINDS>>;

export const CALL_OPTIONS: Kinds<CallOptions> = { signal: 'signal' };

export const VARIABLE_OPTIONS: Kinds<VariableOptions> = { ...CALL_OPTIONS, vars: 'record' };

export const COMMIT_OPTIONS: Kinds<CommitOptions> = {
  ifPlan: 'name',
  noInterrupt: 'flag',
  follow: 'flag',
  rollbackOnFailure: 'flag',
  force: 'flag',
  override: 'names',
  comment: 'text',
  signal: 'signal',
};

export function checkOptions<Options extends object>(options: Options, kinds: Kinds<Options>): void {
  const names = Object.keys(kinds);
  if (!isRecord(options)) throw invalid(`expected an object of options: ${names.join(', ')}`);
  for (const [name, value] of Object.entries(options)) {
    if (!names.includes(name)) {
      const near = nearest(name, names);
      throw invalid(`unknown option ${name} (${near ? `did you mean ${near}?` : `expected ${names.join(', ')}`})`);
    }
    const [expected, accepts] = KINDS[kinds[name as keyof Options]];
    if (!accepts(value)) throw invalid(`option ${name}: expected ${expected}`);
  }
}

/** @param what names the value in an error, which must not quote a password */
export function textOf(value: unknown, what: string): string {
  if (typeof value !== 'string' && typeof value !== 'boolean' && !Number.isFinite(value))
    throw invalid(`${what}: expected a string, a finite number or a boolean`);
  const text = String(value);
  if (toXmlText(text) !== text) throw invalid(`${what} has a character that XML does not allow`);
  return text;
}

/** The contents of a file, as `readFile` returns them. */
export function documentOf(text: unknown): string {
  if (typeof text !== 'string') throw invalid("expected a string; read a file with the encoding 'utf8'");
  return text.replace(/^\uFEFF/, '');
}

export const variablesOf = (vars: Variables | undefined): ReadonlyMap<string, string> | undefined =>
  vars && new Map(Object.entries(vars).map(([name, value]) => [name, textOf(value, `variable ${name}`)]));

/** The third number of a revision counts changes of the status. */
export function versionOf(revision: string): Preconditions['ifRevision'] {
  if (!isFullRevision(revision))
    throw invalid(`option ifRevision: expected a revision such as 0.12.0, not ${revision}`);
  const { adminEpoch, epoch } = parseRevision(revision);
  return { adminEpoch, epoch };
}
