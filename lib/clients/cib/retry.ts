/** Retries conditional writes, for every CIB backend. */
import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';

/**
 * Each failed attempt means that another writer succeeded, so the limit is high enough for a slow commit to outlast a
 * script's burst of writes.
 */
const MAX_ATTEMPTS = 1000;

/** A slow command would take many minutes for those. It may go on for this long after its first few attempts. */
const QUIET_ATTEMPTS = 10;
const MAX_SECONDS = 120;

export interface Onlooker {
  now(): Date;
  /** Writes a line to standard error. */
  readonly warn?: ((text: string) => void) | undefined;
}

/** Never retried, because nested retry loops would multiply the attempts. */
class AttemptsExhausted extends CibError {
  constructor(attempts: number) {
    super('old_data', `the CIB changed during each of ${attempts} attempts; nothing was changed`);
  }
}

/** Whether a write may have been refused because it was made for another version of the CIB. */
export const mayBeOutdated = (error: unknown): error is CibError =>
  error instanceof CibError &&
  !(error instanceof AttemptsExhausted) &&
  (error.code === 'old_data' || error.code === 'diff_failed');

/** Whether a concurrent change explains the error. A newer status alone causes `old_data`, but never `diff_failed`. */
function explainsRefusal(read: Version, now: Version, { code }: CibError): boolean {
  if (now.adminEpoch !== read.adminEpoch || now.epoch !== read.epoch) return true;
  return code === 'old_data' ? now.numUpdates !== read.numUpdates : now.numUpdates < read.numUpdates;
}

/**
 * Read the CIB, prepare a write and perform it. All three are repeated only if the write is refused and the CIB has
 * changed since it was read. Any other refusal would recur, and is thrown as it is.
 * @param prepare returns the write. Its own errors are never retried.
 * @param onlooker is told of a long series of attempts, which then ends in time
 */
export async function retrying<Read extends { readonly version: Version }, Result>(
  read: () => Promise<Read>,
  prepare: (current: Read) => Promise<() => Promise<Result>>,
  onlooker?: Onlooker,
): Promise<Result> {
  let deadline = Infinity;
  let current = await read();
  for (let attempts = 1; ; attempts++) {
    const write = await prepare(current);
    try {
      return await write();
    } catch (error) {
      if (!mayBeOutdated(error)) throw error;
      const { version } = current;
      current = await read();
      if (!explainsRefusal(version, current.version, error)) throw error;
    }
    const now = onlooker?.now().getTime() ?? 0;
    if (attempts === MAX_ATTEMPTS || now > deadline) throw new AttemptsExhausted(attempts);
    if (attempts !== QUIET_ATTEMPTS || !onlooker) continue;
    deadline = now + 1000 * MAX_SECONDS;
    onlooker.warn?.(`Others keep changing the CIB; trying again for up to ${MAX_SECONDS} s.\n`);
  }
}

/** The error handler of a write whose XPath matches only the state that was read. */
export function rejectAsOutdated(error: unknown): never {
  throw error instanceof CibError && error.code === 'ENXIO' ? new CibError('old_data') : error;
}
