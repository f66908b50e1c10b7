/** Finds the temporary constraints that a leased change replaces, which its revert must not restore. */
import { readPatchset } from '../../cib/patch/patchset.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Lease } from '../../lib/store/leases.js';

const LOCATION_PATH = /^\/cib\/configuration\/constraints\/rsc_location\[@id='([^']*)'\]/;

/** The ids of the location constraints that a patchset creates, changes or deletes. */
const locationsChangedBy = (patchset: string): string[] =>
  readPatchset(parseXml(patchset)).changes.flatMap((change) => {
    if (change.operation === 'move') return [];
    if (change.operation === 'create' && change.node.kind === 'element' && change.node.name === 'rsc_location')
      return change.node.id ?? [];
    return LOCATION_PATH.exec(change.path)?.[1] ?? [];
  });

/** @param inverse that of the change */
export function supersededBy(inverse: string, others: readonly Lease[]): Pick<Lease, 'supersedes'> {
  if (others.length === 0) return {};
  const leased = new Set(others.flatMap((other) => locationsChangedBy(other.inverse)));
  const supersedes = [...new Set(locationsChangedBy(inverse))].filter((id) => leased.has(id));
  return supersedes.length > 0 ? { supersedes } : {};
}
