import { repeated } from '../../../cib/order/lists.js';
import type { Reports } from '../output/reports.js';
import { listed, plural } from '../output/text.js';

/** A change to the members of a container, such as the resources of a group. */
export interface MemberChange {
  /** The container's type in messages. */
  readonly container: string;
  readonly id: string;
  /** The member type in messages. */
  readonly item: string;
  readonly added: readonly string[];
  readonly removed: readonly string[];
  readonly present: readonly string[];
  /** The member next to which the new ones are inserted. */
  readonly adjacent?: string | undefined;
  readonly mayBeEmpty?: boolean;
}

/** Validate a change of members. */
export function checkMemberChange(reports: Reports, change: MemberChange): void {
  const { added, removed, present, adjacent, item } = change;
  const items = plural(2, item);
  const where = `${change.container} '${change.id}'`;
  if (added.length + removed.length === 0) {
    reports.error(`Cannot modify ${where}, no ${items} to add or remove specified`);
  }
  const duplicates = [...repeated(added), ...repeated(removed)];
  if (duplicates.length > 0) {
    const title = items.charAt(0).toUpperCase() + items.slice(1);
    reports.error(`${title} to add or remove must be unique, duplicate ${items}: ${listed(new Set(duplicates))}`);
  }
  const subject = (names: readonly string[]): string =>
    `${plural(names, item)} ${listed(names)}, ${plural(names, 'it')} ${plural(names, 'is')}`;
  const known = [...new Set(added)].filter((id) => present.includes(id));
  if (adjacent === undefined && known.length > 0) {
    reports.error(`Cannot add ${subject(known)} already present in ${where}`);
  }
  const missing = [...new Set(removed)].filter((id) => !present.includes(id));
  if (missing.length > 0) reports.error(`Cannot remove ${subject(missing)} not present in ${where}`);
  const both = [...new Set(added)].filter((id) => removed.includes(id));
  if (both.length > 0) {
    const word = plural(both, item);
    const title = word.charAt(0).toUpperCase() + word.slice(1);
    reports.error(`${title} cannot be added and removed at the same time: ${listed(both)}`);
  }
  if (!change.mayBeEmpty && added.length === 0 && present.every((id) => removed.includes(id))) {
    reports.error(`Cannot remove all ${items} from ${where}`);
  }
  if (adjacent === undefined) return;
  if (!present.includes(adjacent)) {
    reports.error(`There is no ${item} '${adjacent}' in the ${where}, cannot add ${items} next to it`);
  }
  if (added.includes(adjacent)) reports.error(`Cannot put ${item} '${adjacent}' next to itself`);
  if (added.length === 0) reports.error(`Cannot specify adjacent ${item} '${adjacent}' without ${items} to add`);
}
