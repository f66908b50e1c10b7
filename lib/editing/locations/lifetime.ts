import type { Request } from '../../../cib/operations/request.js';
import { namesOf } from '../../../cib/references/names.js';
import { isLifetime, isRelocation } from '../../../cib/references/relocation.js';
import { CibError, tryOrUndefined } from '../../../cib/result/error.js';
import { add, compare } from '../../../cib/time/arithmetic.js';
import { parseDuration } from '../../../cib/time/duration.js';
import { TimeError } from '../../../cib/time/error.js';
import { formatDate } from '../../../cib/time/format.js';
import { localTime } from '../../../cib/time/local.js';
import { parseDate } from '../../../cib/time/parse.js';
import { Element } from '../../../cib/xml/element.js';
import { change, locationsIn } from './constrain.js';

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

interface Filter {
  readonly resource: string | undefined;
  readonly node: string | undefined;
  readonly promoted: boolean;
}

/** Remove the moves and bans that have expired. */
export function expiryRequests(cib: Element, filter: Filter, date: Date): Request[] {
  const now = localTime(date);
  const isPast = (end: string): boolean => tryOrUndefined(() => compare(now, parseDate(end, now)) > 0) ?? false;
  return locationsIn(cib).flatMap((constraint) => {
    const end = matchesFilter(constraint, filter) ? expiryDateOf(constraint) : undefined;
    return end !== undefined && isPast(end)
      ? change('delete', new Element('rsc_location', { id: constraint.id ?? '' }))
      : [];
  });
}

function matchesFilter(constraint: Element, { resource, node, promoted }: Filter): boolean {
  if (resource !== undefined && constraint.get('rsc') !== resource) return false;
  if (promoted && !/^(?:Promoted|Master)$/.test(constraint.get('role') ?? '')) return false;
  return node === undefined || constraint.some((part) => namesOf(part, 'node').includes(node));
}

/** The expiry date of a move or ban. Its id may still contain an earlier name of the resource or node. */
const expiryDateOf = (constraint: Element): string | undefined =>
  isRelocation(constraint) ? [...constraint.walk()].find(isLifetime)?.get('end') : undefined;
