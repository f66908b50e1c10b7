import { chmodSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { md5 } from '../../cib/digest/md5.js';
import { fromSystemError } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { nodeFile } from '../os/lab.js';
import type { Execution } from './execute.js';

const DIRECTORY = '/var/lib/pacemaker/lrm/secrets';

/** What the CIB holds in place of a secret. */
export const SECRET = 'lrm://';

/** Secrets kept in files of this node: a directory a resource, a file a parameter, beside it its MD5 sum. */
export class SecretStore {
  constructor(readonly directory: string) {}

  /** Where Pacemaker keeps them, unless `PCMK_secrets_dir` says otherwise. */
  static of(env: Environment): SecretStore {
    return new SecretStore(env['PCMK_secrets_dir'] || nodeFile(env, DIRECTORY));
  }

  fileOf(resource: string, parameter: string): string {
    return join(this.directory, resource, parameter);
  }

  get(resource: string, parameter: string): string | undefined {
    return read(this.fileOf(resource, parameter));
  }

  /** Is there a sum, and is it that of the value? */
  check(resource: string, parameter: string): 'good' | 'bad' | 'missing' {
    const file = this.fileOf(resource, parameter);
    const sum = read(signOf(file));
    if (sum === undefined) return 'missing';
    const value = read(file);
    return value !== undefined && sumOf(value) === sum ? 'good' : 'bad';
  }

  /** @throws CibError of the file system */
  set(resource: string, parameter: string, value: string): void {
    const file = this.fileOf(resource, parameter);
    try {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      write(file, `${value}\n`);
      write(signOf(file), `${sumOf(value)}\n`);
    } catch (error) {
      throw fromSystemError(error, `Could not create file ${file}`);
    }
  }

  /** @throws CibError of the file system */
  remove(resource: string, parameter: string): void {
    const file = this.fileOf(resource, parameter);
    try {
      rmSync(file, { force: true });
      rmSync(signOf(file), { force: true });
    } catch (error) {
      throw fromSystemError(error, `Could not remove file ${file}`);
    }
  }
}

/** Unlike "not configured", it bans the resource from this node only: others may have the secret. */
const INVALID_PARAMETER = 2;

/**
 * Put the values of secrets in the place of the hints that the configuration has for them.
 * @returns what to report in place of running anything, if one cannot be read
 */
export function revealSecrets(
  values: Map<string, string>,
  resource: string,
  action: string,
  env: Environment,
): Execution | undefined {
  const names = [...values].filter(([, value]) => value === SECRET).map(([name]) => name);
  if (names.length === 0) return undefined;
  const store = SecretStore.of(env);
  for (const name of names) {
    const value = store.check(resource, name) === 'good' ? store.get(resource, name) : undefined;
    if (value !== undefined) values.set(name, value);
    // What cannot be configured can be stopped all the same.
    else if (action !== 'stop')
      return { status: 'done', exit: INVALID_PARAMETER, reason: 'Unable to load CIB secrets' };
  }
  return undefined;
}

export const signOf = (file: string): string => `${file}.sign`;

const sumOf = (value: string): string => md5().update(value).digest('hex');

/** Content without white space at its end; undefined if it cannot be read. */
function read(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8').trimEnd();
  } catch {
    return undefined;
  }
}

/** At no moment is there a partial file, or one that others can read. */
function write(file: string, text: string): void {
  const temporary = `${file}.${process.pid}.new`;
  writeFileSync(temporary, text, { mode: 0o600 });
  chmodSync(temporary, 0o600);
  renameSync(temporary, file);
}
