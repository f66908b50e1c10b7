import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { SECRET, SECRETS_FAILURE } from '../../cib/options/secrets.js';
import { CibError, fromSystemError, tryOrUndefined } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { MAX_INPUT_BYTES, readIfReadable } from '../os/fs/read.js';
import type { Execution } from './execute.js';
import { checksumOf, packCommand, removeCommand, type SecretCommand, setCommand } from './secret-changes.js';
import { SECRETS_DIRECTORY, secretsDirectory } from './secret-values.js';

export { SECRET, SECRETS_DIRECTORY };

/** How to store a secret before its resource is in the CIB. */
export const storeAdvice = (resource: string, parameter: string): string =>
  `first run \`cibsecret --no-cib set ${resource} ${parameter}\` and \`cibsecret sync\``;

/** A change can fall between the reads of the two files, or remove a link that a read is following. */
export const READ_ATTEMPTS = 4;

export interface SecretReading {
  /** Set if it matches the checksum. */
  readonly value?: string;
  readonly checksum: string | undefined;
}

/** This node's secrets: a directory per resource, with a file and an MD5 checksum file per parameter. */
export class SecretStore {
  constructor(readonly directory: string) {}

  static of(env: Environment): SecretStore {
    return new SecretStore(secretsDirectory(env));
  }

  fileOf(resource: string, parameter: string): string {
    return join(this.directory, resource, parameter);
  }

  /** @returns undefined if the caller cannot look */
  has(resource: string, parameter: string): boolean | undefined {
    try {
      accessSync(this.fileOf(resource, parameter));
      return true;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ENOENT' ? false : undefined;
    }
  }

  /** The stored value, even if it fails the checksum. */
  get(resource: string, parameter: string): string | undefined {
    return read(this.fileOf(resource, parameter));
  }

  /** Reads a secret and verifies it against its checksum. */
  verify(resource: string, parameter: string): SecretReading {
    const file = this.fileOf(resource, parameter);
    for (let attempt = 1; ; attempt++) {
      const reading = readPair(file);
      if (reading.value !== undefined || attempt === READ_ATTEMPTS) return reading;
    }
  }

  /** @throws CibError `EINVAL`, or a file system error */
  set(resource: string, parameter: string, value: string): void {
    // A secret is trimmed when it is read, and would fail the checksum.
    if (value !== value.trimEnd())
      throw new CibError(
        'EINVAL',
        `Invalid secret for ${resource} parameter ${parameter}: it must not end in white space`,
      );
    const file = this.fileOf(resource, parameter);
    const failure = `Could not create file ${file}`;
    try {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      accessSync(dirname(file), constants.W_OK);
    } catch (error) {
      throw fromSystemError(error, failure);
    }
    runLocally(setCommand(resolve(this.directory), resource, parameter, value), failure);
  }

  /** @throws CibError for a file system error */
  remove(resource: string, parameter: string): void {
    const file = this.fileOf(resource, parameter);
    const failure = `Could not remove file ${file}`;
    try {
      if (statSync(file, { throwIfNoEntry: false })) accessSync(dirname(file), constants.W_OK);
    } catch (error) {
      throw fromSystemError(error, failure);
    }
    runLocally(removeCommand(resolve(this.directory), resource, parameter), failure);
  }

  /**
   * An archive for `unpackCommand`.
   * @throws CibError for a file system error
   */
  pack(): string {
    return runLocally(packCommand(resolve(this.directory)), `Could not read ${this.directory}`);
  }
}

/** The value that this process last verified, by file. */
const lastVerified = new Map<string, string>();

/** The value that an agent last got from this process, or else the stored one. */
export function lastRevealed(resource: string, parameter: string, env: Environment): string | undefined {
  const store = SecretStore.of(env);
  return tryOrUndefined(
    () => lastVerified.get(store.fileOf(resource, parameter)) ?? store.verify(resource, parameter).value,
  );
}

export interface RevealOptions {
  /**
   * The action may have been scheduled before `unstash` or `delete` changed the CIB, so it still gets a secret that
   * has been removed since this process read it.
   */
  readonly keepsRemoved?: boolean;
}

/**
 * Replaces the placeholders in `values` with their secrets.
 * @returns the result to report instead of running the agent, if a secret cannot be read
 */
export function revealSecrets(
  values: Map<string, string>,
  resource: string,
  action: string,
  env: Environment,
  { keepsRemoved = false }: RevealOptions = {},
): Execution | undefined {
  const names = [...values].filter(([, value]) => value === SECRET).map(([name]) => name);
  if (names.length === 0) return undefined;
  const store = SecretStore.of(env);
  for (const name of names) {
    const file = store.fileOf(resource, name);
    const reading = store.verify(resource, name);
    const value = reading.value ?? (keepsRemoved ? removedValue(file, reading) : undefined);
    if (value !== undefined) {
      lastVerified.set(file, value);
      values.set(name, value);
    } else if (action !== 'stop') return SECRETS_FAILURE;
    // A stop is attempted even without its secrets.
    else values.set(name, lastVerified.get(file) ?? SECRET);
  }
  return undefined;
}

const removedValue = (file: string, { checksum }: SecretReading): string | undefined =>
  checksum === undefined || !existsSync(file) ? lastVerified.get(file) : undefined;

const checksumFileOf = (file: string): string => `${file}.sign`;

/** The content without trailing ASCII white space, as Pacemaker reads it; undefined if it cannot be read. */
const read = (file: string): string | undefined => readIfReadable(file)?.replace(/(?<![ \t-\r])[ \t-\r]+$/, '');

function readPair(file: string): SecretReading {
  const checksum = read(checksumFileOf(file));
  const value = read(file);
  return value !== undefined && checksumOf(value) === checksum ? { value, checksum } : { checksum };
}

function runLocally({ args, input }: SecretCommand, failure: string): string {
  const env = { PATH: `/usr/bin:/bin:${process.env['PATH'] || '/sbin'}` };
  const { status, stdout, stderr, error } = spawnSync('/bin/sh', args, {
    input,
    env,
    encoding: 'utf8',
    maxBuffer: MAX_INPUT_BYTES,
  });
  if (status === 0) return stdout;
  const code = /No space left/.test(stderr) ? 'ENOSPC' : 'EIO';
  throw new CibError(code, `${failure}: ${stderr?.trim() || error?.message || 'interrupted'}`);
}
