import { chmodSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { md5 } from '../../cib/digest/md5.js';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { readIfReadable } from '../os/fs/read.js';
import { nodeFile } from '../os/lab.js';
import type { Execution } from './execute.js';

export const SECRETS_DIRECTORY = '/var/lib/pacemaker/lrm/secrets';

/** The placeholder for a secret in the CIB. */
export const SECRET = 'lrm://';

/** This node's secrets: a directory per resource, with a file and an MD5 checksum file per parameter. */
export class SecretStore {
  constructor(readonly directory: string) {}

  /** Uses Pacemaker's directory, unless `PCMK_secrets_dir` is set. */
  static of(env: Environment): SecretStore {
    return new SecretStore(env['PCMK_secrets_dir'] || nodeFile(env, SECRETS_DIRECTORY));
  }

  fileOf(resource: string, parameter: string): string {
    return join(this.directory, resource, parameter);
  }

  get(resource: string, parameter: string): string | undefined {
    return read(this.fileOf(resource, parameter));
  }

  /** Verifies a secret against its checksum. */
  check(resource: string, parameter: string): 'good' | 'bad' | 'missing' {
    const file = this.fileOf(resource, parameter);
    const sum = read(checksumFileOf(file));
    if (sum === undefined) return 'missing';
    const value = read(file);
    return value !== undefined && checksumOf(value) === sum ? 'good' : 'bad';
  }

  /** @throws CibError `EINVAL`, or a file system error */
  set(resource: string, parameter: string, value: string): void {
    // As in Pacemaker, a secret is trimmed when it is read, so trailing white space would fail the checksum.
    if (value !== value.trimEnd())
      throw new CibError(
        'EINVAL',
        `Invalid secret for ${resource} parameter ${parameter}: it must not end in white space`,
      );
    const file = this.fileOf(resource, parameter);
    try {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      write(file, `${value}\n`);
      write(checksumFileOf(file), `${checksumOf(value)}\n`);
    } catch (error) {
      throw fromSystemError(error, `Could not create file ${file}`);
    }
  }

  /** @throws CibError for a file system error */
  remove(resource: string, parameter: string): void {
    const file = this.fileOf(resource, parameter);
    try {
      rmSync(file, { force: true });
      rmSync(checksumFileOf(file), { force: true });
    } catch (error) {
      throw fromSystemError(error, `Could not remove file ${file}`);
    }
  }
}

/** Unlike "not configured", "invalid parameter" bans the resource only from this node. Others may have the secret. */
export const SECRETS_FAILURE: Execution = { status: 'done', exit: 2, reason: 'Unable to load CIB secrets' };

/**
 * Replaces the placeholders in `values` with their secrets.
 * @returns the result to report instead of running the agent, if a secret cannot be read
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
    // A stop is attempted even without its secrets.
    else if (action !== 'stop') return SECRETS_FAILURE;
  }
  return undefined;
}

export const checksumFileOf = (file: string): string => `${file}.sign`;

const checksumOf = (value: string): string => md5().update(value).digest('hex');

/** The content without trailing white space; undefined if it cannot be read. */
const read = (file: string): string | undefined => readIfReadable(file)?.trimEnd();

/** Writes atomically, and readable only by the owner. */
function write(file: string, text: string): void {
  const temporary = `${file}.${process.pid}.new`;
  writeFileSync(temporary, text, { mode: 0o600 });
  chmodSync(temporary, 0o600);
  renameSync(temporary, file);
}
