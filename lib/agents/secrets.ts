import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { SECRET, SECRETS_FAILURE } from '../../cib/options/secrets.js';
import { CibError, fromSystemError, tryOrUndefined } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { MAX_INPUT_BYTES, readIfReadable } from '../os/fs/read.js';
import { type Clock, systemClock } from '../os/time/clock.js';
import type { Execution } from './execute.js';
import {
  checksumOf,
  LEGACY_STAGING_SUFFIX,
  packCommand,
  removeCommand,
  type SecretCommand,
  setCommand,
} from './secret-changes.js';
import { SECRETS_DIRECTORY, secretsDirectory } from './secret-values.js';

export { SECRET, SECRETS_DIRECTORY };

/** How to store a secret before its resource is in the CIB. */
export const storeAdvice = (resource: string, parameter: string): string =>
  `first run \`cibsecret --no-cib set ${resource} ${parameter}\` and \`cibsecret sync\``;

/** A change can fall between the reads of the two files, or remove a link that a read is following. */
export const READ_ATTEMPTS = 4;
/** `cibsecret` of 0.5.0 copies a value and then its checksum, each with an SSH login. This bounds the wait between them. */
export const CHECKSUM_WAIT_MS = 5000;
const POLL_INTERVAL_MS = 50;

export interface SecretReading {
  /** Set if it matches the checksum. */
  readonly value?: string;
  readonly checksum: string | undefined;
  /** When the value's file was replaced, if the checksum has not followed. */
  readonly replacedAt?: number;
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
    const staged = join(this.directory + LEGACY_STAGING_SUFFIX, resource, parameter);
    for (let attempt = 1; ; attempt++) {
      const reading = readPair(file);
      if (reading.value !== undefined) return reading;
      const fallback = reading.checksum === undefined || !existsSync(file) ? readPair(staged) : undefined;
      if (fallback?.value !== undefined) return fallback;
      // One more attempt follows, in case the checksum has arrived since the read.
      const replacedAt = attempt >= READ_ATTEMPTS - 1 ? replacementTimeOf(file) : undefined;
      if (replacedAt !== undefined) return { ...reading, replacedAt };
      if (attempt === READ_ATTEMPTS) return reading;
    }
  }

  /** Like `verify`, but waits for a checksum that is about to arrive. */
  async awaitVerified(resource: string, parameter: string, clock: Clock = systemClock): Promise<SecretReading> {
    for (;;) {
      const reading = this.verify(resource, parameter);
      if (!isChecksumDue(reading, clock)) return reading;
      await pause(clock);
    }
  }

  /** @throws CibError `EINVAL`, or a file system error */
  set(resource: string, parameter: string, value: string): void {
    // A secret is trimmed when it is read, by older releases also of Unicode spaces, and would fail the checksum.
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
  readonly clock?: Clock;
}

/**
 * Replaces the placeholders in `values` with their secrets.
 * @returns the result to report instead of running the agent, if a secret cannot be read; a promise only if it must wait
 */
export function revealSecrets(
  values: Map<string, string>,
  resource: string,
  action: string,
  env: Environment,
  options: RevealOptions = {},
): Execution | undefined | Promise<Execution | undefined> {
  const names = [...values].filter(([, value]) => value === SECRET).map(([name]) => name);
  if (names.length === 0) return undefined;
  const { keepsRemoved = false, clock = systemClock } = options;
  const store = SecretStore.of(env);
  for (const name of names) {
    const file = store.fileOf(resource, name);
    const reading = store.verify(resource, name);
    const value = reading.value ?? previousValue(file, reading, keepsRemoved);
    if (value !== undefined) {
      lastVerified.set(file, value);
      values.set(name, value);
    } else if (isChecksumDue(reading, clock))
      return pause(clock).then(() => revealSecrets(values, resource, action, env, options));
    else if (action !== 'stop') return SECRETS_FAILURE;
    // A stop is attempted even without its secrets.
    else values.set(name, lastVerified.get(file) ?? SECRET);
  }
  return undefined;
}

function previousValue(
  file: string,
  { checksum, replacedAt }: SecretReading,
  keepsRemoved: boolean,
): string | undefined {
  const value = lastVerified.get(file);
  if (value === undefined) return undefined;
  if (replacedAt !== undefined) return checksumOf(value) === checksum ? value : undefined;
  return keepsRemoved && (checksum === undefined || !existsSync(file)) ? value : undefined;
}

const checksumFileOf = (file: string): string => `${file}.sign`;

/** The content without trailing ASCII white space, as Pacemaker reads it; undefined if it cannot be read. */
const read = (file: string): string | undefined => readIfReadable(file)?.replace(/(?<![ \t-\r])[ \t-\r]+$/, '');

function readPair(file: string): SecretReading {
  const checksum = read(checksumFileOf(file));
  const value = read(file);
  return value !== undefined && checksumOf(value) === checksum ? { value, checksum } : { checksum };
}

/** When a value's file was created, if that was after its checksum was written. Damage in place does not count. */
function replacementTimeOf(file: string): number | undefined {
  try {
    const { birthtimeMs, mtimeMs } = statSync(file);
    // A copy of both files can keep their modification times. Some file systems record no creation time.
    const createdAt = Math.min(birthtimeMs || mtimeMs, mtimeMs);
    return createdAt > statSync(checksumFileOf(file)).mtimeMs ? createdAt : undefined;
  } catch {
    return undefined;
  }
}

const isChecksumDue = ({ replacedAt }: SecretReading, clock: Clock): boolean =>
  replacedAt !== undefined && Math.abs(clock.now() - replacedAt) < CHECKSUM_WAIT_MS;

const pause = (clock: Clock): Promise<void> => new Promise((resume) => clock.after(POLL_INTERVAL_MS, resume));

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
