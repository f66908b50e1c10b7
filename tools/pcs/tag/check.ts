import { RESOURCES } from '../../../cib/document/elements.js';
import { repeated } from '../../../cib/order/lists.js';
import { isConstraint, resourcesOf } from '../../../cib/references/constraints.js';
import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { finderIn, notFound, notOfType } from '../editing/elements.js';
import type { Reports } from '../output/reports.js';
import { listed, plural } from '../output/text.js';
import { checkDistinct } from '../validation/checks.js';
import { checkIdFully } from '../validation/ids.js';

/** A change to a tag's members. */
export interface TagUpdate {
  readonly id: string;
  readonly add: readonly string[];
  readonly remove: readonly string[];
  /** The member next to which new ones are inserted. By default they are appended. */
  readonly adjacent: string | undefined;
  readonly isAfter: boolean;
}

/** Only resources can have tags. */
function checkResources(reports: Reports, cib: Element, ids: Iterable<string>): void {
  const find = finderIn(cib);
  for (const id of ids) {
    const found = find(id);
    if (found?.id !== id) reports.error(notFound(id, ...RESOURCES));
    else if (!RESOURCES.has(found.name)) reports.error(notOfType(id, ...RESOURCES));
  }
}

export function checkNew(reports: Reports, cib: Element, id: string, members: readonly string[]): void {
  checkIdFully(reports, cib, id);
  if (members.includes(id)) reports.error('Tag cannot contain itself');
  checkResources(reports, cib, members);
  checkDistinct(reports, members, 'Ids to add must be unique, duplicate ids');
}

/** A tag cannot be removed while constraints refer to it. */
export function checkRemoval(reports: Reports, cib: Element, ids: readonly string[]): void {
  const constraints = sectionEntries(cib, 'constraints').filter(isConstraint);
  for (const id of ids) {
    const users = constraints.filter((constraint) => resourcesOf(constraint).includes(id)).map((each) => each.id ?? '');
    if (users.length === 0) continue;
    const referrers = `${plural(users, 'constraint')} ${listed(users)}`;
    reports.error(`Tag '${id}' cannot be removed because it is referenced in ${referrers}`);
  }
}

/** @param members the current members; undefined if the tag was reported as missing */
export function checkUpdate(
  reports: Reports,
  cib: Element,
  { id, add, remove, adjacent }: TagUpdate,
  members: readonly string[] | undefined,
): void {
  if (add.length === 0 && adjacent !== undefined) {
    reports.error(`Cannot specify adjacent id '${adjacent}' without ids to add`);
  }
  const both = new Set(add.filter((each) => remove.includes(each)));
  if (both.size > 0) reports.error(`Ids cannot be added and removed at the same time: ${listed(both)}`);
  checkDistinct(reports, add, 'Ids to add must be unique, duplicate ids');
  checkResources(reports, cib, new Set(add));
  if (!members) return;
  const known = new Set(add.filter((each) => members.includes(each)));
  if (adjacent === undefined && known.size > 0) {
    reports.error(`Cannot add reference ${plural(known.size, 'id')} already in the tag '${id}': ${listed(known)}`);
  }
  checkRemoved(reports, id, add, remove, members);
  if (adjacent === undefined) return;
  if (!members.includes(adjacent)) {
    const what = `There is no reference id '${adjacent}' in the tag '${id}'`;
    reports.error(`${what}, cannot put reference ids next to it in the tag`);
    return;
  }
  if (add.includes(adjacent)) reports.error(`Cannot put id '${adjacent}' next to itself.`);
  if (remove.includes(adjacent)) reports.error(`Cannot remove id '${adjacent}' next to which ids are being added`);
}

function checkRemoved(
  reports: Reports,
  id: string,
  add: readonly string[],
  remove: readonly string[],
  members: readonly string[],
): void {
  if (remove.length === 0) return;
  checkDistinct(reports, remove, 'Ids to remove must be unique, duplicate ids');
  const missing = new Set(remove.filter((each) => !members.includes(each)));
  if (missing.size > 0) {
    reports.error(`Tag '${id}' does not contain ${plural(missing.size, 'id')}: ${listed(missing)}`);
    return;
  }
  if (repeated(remove).length === 0 && add.length === 0 && members.every((member) => remove.includes(member))) {
    const instead = `please remove the whole tag using the 'pcs tag remove ${id}' command`;
    reports.error(`There would be no references left in the tag '${id}', ${instead}`);
  }
}
