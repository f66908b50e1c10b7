import { CibError } from '../../../cib/result/error.js';
import { add } from '../../../cib/time/arithmetic.js';
import { parseDuration } from '../../../cib/time/duration.js';
import { TimeError } from '../../../cib/time/error.js';
import { formatDate } from '../../../cib/time/format.js';
import { localTime } from '../../../cib/time/local.js';

export class InvalidLifetime extends CibError {
  constructor(readonly lifetime: string) {
    super('EINVAL', `Invalid duration specified: ${lifetime}`, {}, [
      'Please refer to https://en.wikipedia.org/wiki/ISO_8601#Durations for examples of valid durations',
    ]);
  }
}

/**
 * The date at which a duration from now ends.
 * @throws InvalidLifetime
 */
export function endOf(lifetime: string | undefined, now: Date): string | undefined {
  if (lifetime === undefined) return undefined;
  try {
    return formatDate(add(localTime(now), parseDuration(lifetime)), { zone: true });
  } catch (error) {
    throw error instanceof TimeError ? new InvalidLifetime(lifetime) : error;
  }
}
