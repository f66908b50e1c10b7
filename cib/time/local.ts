import { fromEpoch } from './arithmetic.js';
import type { DateTime } from './date.js';
import type { Zone } from './zone.js';

/** What the runtime takes for the local zone; it knows only zones that have a name. */
const runtimeZone: Zone = (time) => 0 - new Date(time * 1000).getTimezoneOffset() * 60;

let find: () => Zone | undefined = () => undefined;
let found: Zone | undefined;

/** Say how to find the local zone of this process, as tzset(3) does. It is looked for when first asked for. */
export function setLocalZone(finder: () => Zone | undefined): void {
  find = finder;
  found = undefined;
}

/** A point in time in the local time zone. */
export function localTime(date: Date): DateTime {
  return localFromEpoch(Math.floor(date.getTime() / 1000));
}

/** The same, of a number of seconds since 1970. */
export function localFromEpoch(seconds: number): DateTime {
  found ??= find() ?? runtimeZone;
  return fromEpoch(seconds, found(seconds));
}

/** The local zone's abbreviation for an offset; undefined if it has none. */
export function localAbbreviation(offset: number): string | undefined {
  found ??= find() ?? runtimeZone;
  return found.abbreviations?.get(offset);
}
