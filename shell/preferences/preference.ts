import { statSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import type { Environment } from '../../lib/os/environment.js';
import { type NodeDirectories, nodeDirectories } from '../../lib/os/fs/directories.js';
import { findProgram } from '../find-program.js';
import { scanWords } from '../grammar/words.js';

/** The name, type and default of a user option. */
export interface Preference {
  /** `section.name`. */
  readonly name: string;
  readonly kind: 'string' | 'boolean' | 'choice' | 'choices' | 'program' | 'directory' | 'color' | 'seconds';
  /** The default. */
  readonly value: string;
  /** The allowed choices or colours, or the candidate programs. */
  readonly values?: readonly string[];
  /** Environment variables. The first that is set gives the default. */
  readonly variables?: readonly string[];
  /** The default is this daemon directory, which the environment can relocate. */
  readonly part?: keyof NodeDirectories;
  /** A few words. */
  readonly summary: string;
}

const SYSTEM_DIRECTORIES = ['/usr/bin', '/usr/sbin', '/bin', '/sbin'];
const BOOLEANS = ['yes', 'true', 'on', '1', 'no', 'false', 'off', '0'];

export const isBoolean = (value: string): boolean => BOOLEANS.includes(value.toLowerCase());

/** Values that completion offers. */
export const valuesOf = ({ kind, values = [] }: Preference): readonly string[] =>
  kind === 'boolean' ? BOOLEANS : values;

export function defaultOf({ kind, value, values = [], variables = [], part }: Preference, env: Environment): string {
  const given = variables.map((name) => env[name]).find(Boolean);
  if (given) return given;
  if (part !== undefined) return nodeDirectories(env)[part];
  if (kind !== 'program') return value;
  for (const name of values) {
    const path = findProgram(name, env, SYSTEM_DIRECTORIES);
    if (path !== undefined) return path;
  }
  return '';
}

/** Whether a shell command can run, as far as its first word shows without an expansion or assignment. */
function isCommand(command: string, env: Environment): boolean {
  const program = scanWords(command)[0]?.text ?? '';
  return /[$~=`]/.test(program) || findProgram(program, env, SYSTEM_DIRECTORIES) !== undefined;
}

/** @throws CibError `EINVAL` if the option cannot have this value */
export function checkValue({ kind, values = [] }: Preference, value: string, env: Environment): void {
  const reject = (text: string) => {
    throw new CibError('EINVAL', text);
  };
  switch (kind) {
    case 'boolean':
      if (!isBoolean(value)) reject(`Not a boolean: ${value} (try one of: ${BOOLEANS.join(', ')})`);
      break;
    case 'choice':
      if (!values.includes(value)) reject(`${value} not in ${values.join(', ')}`);
      break;
    case 'choices':
      if (value.split(',').some((part) => !values.includes(part.trim())))
        reject(`${value} not in ${values.join(', ')}`);
      break;
    case 'program':
      if (!isCommand(value, env)) reject(`${value} does not exist or is not a program`);
      break;
    case 'directory':
      if (!statSync(value, { throwIfNoEntry: false })?.isDirectory()) reject(`Directory not found: ${value}`);
      break;
    case 'color':
      if (value.split(' ').some((part) => !values.includes(part))) reject(`Invalid color ${value}`);
      break;
    case 'seconds':
      if (!/^[1-9]\d*$/.test(value)) reject(`Invalid timeout '${value}': expected a positive number of seconds`);
      break;
    case 'string':
  }
}
