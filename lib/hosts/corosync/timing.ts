/** Calculates the duration of a membership change from the timeouts in corosync.conf. */
import { DEVICE_SYNC } from '../../../cib/options/watchdog.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { type Section, sectionsAt, valuesAt } from '../../corosync/document.js';
import { totemSettings } from '../../corosync/totem-settings.js';
import { readConfiguration } from './file.js';

const numberAt = (document: Section, path: string): number => Number(valuesAt(document, path).at(-1));

/** Corosync declares the token lost, then waits for consensus. The embedded engine takes no longer. */
export function detectionMs(document: Section): number {
  const token = numberAt(document, 'totem.token');
  const consensus = numberAt(document, 'totem.consensus');
  const tokenCoefficient = numberAt(document, 'totem.token_coefficient');
  const settings = totemSettings(sectionsAt(document, ['nodelist', 'node']).length, {
    ...(token > 0 && { token }),
    ...(consensus > 0 && { consensus }),
    ...(tokenCoefficient >= 0 && { tokenCoefficient }),
  });
  return settings.token + settings.consensus;
}

/** How long a node can wait for the vote of the quorum device; 0 without one. */
export const deviceSyncSeconds = (document: Section): number =>
  valuesAt(document, 'quorum.device.model').length > 0
    ? numberAt(document, 'quorum.device.sync_timeout') / 1000 || DEVICE_SYNC
    : 0;

/** The longest pause in message delivery after a node is lost; 0 if corosync.conf is unreadable. */
export function longestStallMs(env: NodeJS.ProcessEnv): number {
  const stallMs = (document: Section): number => detectionMs(document) + 1000 * deviceSyncSeconds(document);
  return tryOrUndefined(() => stallMs(readConfiguration(env))) ?? 0;
}
