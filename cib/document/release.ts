/** Identifies the Pacemaker release that wrote a CIB. */
import { clusterOptions } from '../view/cluster.js';
import type { Element } from '../xml/element.js';

/** The version of the Pacemaker on the DC, such as `2.1.5`. The node with the oldest feature set is elected DC. */
export function dcVersionOf(cib: Element): string | undefined {
  return /^\d+(?:\.\d+)+/.exec(clusterOptions(cib).usual('dc-version') ?? '')?.[0];
}

export const hasMetronomeDc = (cib: Element): boolean =>
  clusterOptions(cib).usual('dc-version')?.includes('metronome') === true;

/** The Pacemaker release that introduced the new cluster option names, such as `fencing-enabled`. */
export const RENAMING_RELEASE = '3.0.2';

const MAX_DIGITS = 20;
const sortKey = (version: string): string => version.replace(/\d+/g, (digits) => digits.padStart(MAX_DIGITS, '0'));

/** Compares releases or feature sets. It avoids `localeCompare`, which loads ICU. */
export const isOlder = (version: string, other: string): boolean => sortKey(version) < sortKey(other);

/** Pacemaker 2.1.7 to 3.0.1 records the user as the client, so the program is unknown. */
export function clientOf(cib: Element): string {
  const client = cib.get('update-client') ?? '';
  return client !== '' && client === cib.get('update-user') ? 'unknown' : client;
}
