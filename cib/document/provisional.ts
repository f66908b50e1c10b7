/** The status notice of a partition that has quorum, but whose changes a merge could drop. */
import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';
import { noticesNamed, updateNotices } from './notices.js';

export const PROVISIONAL_CHANGES = 'provisional_changes';

const ID = 'provisional-changes';

export interface ProvisionalChanges {
  /** The nodes whose CIB could win. */
  readonly absent: readonly string[];
  /** Their fencing makes the changes final. Otherwise only their return does. */
  readonly isFenceable: boolean;
}

export function provisionalChangesIn(cib: Element): ProvisionalChanges | undefined {
  const [notice] = noticesNamed(cib, PROVISIONAL_CHANGES);
  return (
    notice && { absent: notice.get('absent')?.match(/\S+/g) ?? [], isFenceable: notice.get('until') === 'fencing' }
  );
}

/** @returns the request after which the status has this notice, or none; undefined if it already does */
export function publishProvisional(cib: Element, wanted: ProvisionalChanges | undefined): Request | undefined {
  const present = provisionalChangesIn(cib);
  if (present?.absent.join() === wanted?.absent.join() && present?.isFenceable === wanted?.isFenceable)
    return undefined;
  if (!wanted) return { operation: 'delete', section: 'status', input: new Element(PROVISIONAL_CHANGES, { id: ID }) };
  const attributes = { id: ID, absent: wanted.absent.join(' '), until: wanted.isFenceable ? 'fencing' : 'return' };
  return updateNotices([new Element(PROVISIONAL_CHANGES, attributes)]);
}
