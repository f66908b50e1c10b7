import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';
import { type PatchChange, writePatchset } from './patchset.js';

/** Whether changes stay inside the configuration section, as `guardedPatch` requires. */
export const canBeGuarded = (changes: readonly PatchChange[]): boolean =>
  changes.length > 0 && changes.every(({ path }) => path.startsWith('/cib/configuration'));

/**
 * A patch that is tied to the configuration's version alone. A patchset's own version includes the status, which a
 * busy cluster changes faster than a client could retry. The request fails with `ENXIO` at another version.
 * The version is compared as text, so `010` differs from `10`.
 */
export function guardedPatch(
  adminEpoch: number | string,
  epoch: number | string,
  changes: readonly PatchChange[],
): Request {
  return guardedRequest(adminEpoch, epoch, { operation: 'patch', input: writePatchset({ changes }) });
}

/** Wraps requests so that they fail with `ENXIO` at another version of the configuration. */
export function guardedRequest(adminEpoch: number | string, epoch: number | string, ...guarded: Request[]): Request {
  const guard = `/cib[@admin_epoch='${adminEpoch}'][@epoch='${epoch}']`;
  const requests: Request[] = [{ operation: 'modify', xpath: guard, input: new Element('cib') }, ...guarded];
  return { operation: 'transaction', requests };
}
