/** A revision is a CIB's version as text: `admin_epoch.epoch.num_updates`. */
import type { Version } from './request.js';

export const isFullRevision = (text: string): boolean => /^\d+\.\d+\.\d+$/.test(text);

export function parseRevision(text: string): Version {
  const [adminEpoch = 0, epoch = 0, numUpdates = 0] = text.split('.').map(Number);
  return { adminEpoch, epoch, numUpdates };
}

/** The journal's changes since this revision begin with the one that led to `version`. */
export const revisionBefore = ({ adminEpoch, epoch }: Version): string => `${adminEpoch}.${epoch - 1}.0`;
