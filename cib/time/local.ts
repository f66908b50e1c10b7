import { fromEpoch } from './arithmetic.js';
import type { DateTime } from './date.js';
import type { Zone } from './zone.js';

/** The runtime's local zone. The runtime supports only named zones. */
const runtimeZone: Zone = (time) => 0 - new Date(time * 1000).getTimezoneOffset() * 60;

let findZone: () => Zone | undefined = () => undefined;
let cachedZone: Zone | undefined;

/** Sets the function that finds this process's time zone, as tzset(3) does. It is called lazily. */
export function setLocalZone(finder: () => Zone | undefined): void {
  findZone = finder;
  cachedZone = undefined;
}

/** A point in time in the local time zone. */
export function localTime(date: Date): DateTime {
  return localFromEpoch(Math.floor(date.getTime() / 1000));
}

/** Converts seconds since 1970 to local time. */
export function localFromEpoch(seconds: number): DateTime {
  return fromEpoch(seconds, localOffset(seconds));
}

/** Seconds east of UTC at a time. */
export function localOffset(seconds: number): number {
  cachedZone ??= findZone() ?? runtimeZone;
  return cachedZone(seconds);
}

/** The local zone's abbreviation for an offset; undefined if it has none. */
export function localAbbreviation(offset: number): string | undefined {
  cachedZone ??= findZone() ?? runtimeZone;
  return cachedZone.abbreviations?.get(offset);
}
