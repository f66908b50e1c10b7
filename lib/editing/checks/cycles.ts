import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { Edits } from '../workspace/merge.js';

/** The order constraints, and the members of groups and tags. Without constraints there is no cycle. */
function orderingsIn(cib: Element): string[] {
  const configuration = cib.child('configuration');
  const constraints = configuration?.child('constraints')?.elements('rsc_order') ?? [];
  if (!configuration || constraints.length === 0) return [];
  const lists = [...configuration.walk()].filter(({ name }) => name === 'group' || name === 'tag');
  const membersOf = (list: Element): Element[] => list.elements(list.name === 'tag' ? 'obj_ref' : 'primitive');
  return [
    ...constraints.map((constraint) => serialize(constraint)),
    ...lists.map((list) => [list, ...membersOf(list)].map(({ id }) => id).join(' ')),
  ];
}

async function cyclesIn(cib: Element, now: number): Promise<string[]> {
  const [{ upgradeConfigured }, { schedule }, { orderingCycles }] = await Promise.all([
    import('../../../cib/upgrade/configured.js'),
    import('../../scheduler/schedule.js'),
    import('../../scheduler/orderings/cycles.js'),
  ]);
  // The part of the CIB that an ACL user sees may not describe a cluster.
  const cycles = await upgradeConfigured(cib)
    .then(({ root }) => orderingCycles(schedule(root, { now, noCounts: true, validateOnly: true })))
    .catch(ignoreCibError);
  return cycles?.map(({ text }) => text) ?? [];
}

/** The ordering cycles that edits create, for commands that do not verify. Most edits need no scheduler run. */
export async function newCycles({ base, cib }: Edits, now: number): Promise<string[]> {
  const known = new Set(orderingsIn(base));
  if (orderingsIn(cib).every((ordering) => known.has(ordering))) return [];
  const cycles = await cyclesIn(cib, now);
  const earlier = cycles.length > 0 ? await cyclesIn(base, now) : [];
  return cycles.filter((text) => !earlier.includes(text));
}
