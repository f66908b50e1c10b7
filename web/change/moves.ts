/** Why a resource would not move. */
import { MOVE_PREFIX, movedResource } from '../../cib/references/relocation.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import { sectionEntries } from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { foresee, instancesNamed, missedGoal, placementOf } from '../../lib/editing/live.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { explain } from '../../lib/scheduler/explain/explain.js';
import { schedule } from '../../lib/scheduler/schedule.js';

const locationsIn = (cib: Element): Element[] => sectionEntries(cib, 'constraints', 'rsc_location');

/** One text for each move that the edits ask for, but that would not happen. Both of their CIBs have the status. */
export async function blockedMoves(client: CibClient, { base, cib }: Edits, now: number): Promise<string[]> {
  const earlier = new Map(locationsIn(base).map((each) => [each.id, each]));
  const moves = locationsIn(cib).flatMap((move) => {
    const id = movedResource(move);
    const former = earlier.get(move.id);
    return id !== undefined && !(former && equal(former, move)) ? id : [];
  });
  if (moves.length === 0) return [];
  const scheduled = schedule((await upgradeConfigured(cib.clone())).root, { now, explain: true });
  const { cluster: settled } = await foresee(client, cib, now);
  return moves.flatMap((id) => {
    const locations = instancesNamed(scheduled, id).flatMap((each) => each.locations);
    const node = locations.find((each) => each.id.startsWith(MOVE_PREFIX))?.nodes[0]?.node.name;
    if (node === undefined) return [];
    if (missedGoal(settled, { kind: 'move', id, node, before: placementOf(scheduled, id) }) === undefined) return [];
    const { causes, obstacles } = explain(scheduled, id, node, { remedy: false });
    const reasons = causes.length > 0 ? causes : obstacles.map(({ text }) => text);
    return [`${id} would not move to ${node}`, reasons.join('; ')].filter(Boolean).join(': ');
  });
}

/**
 * The pin and the bans that a passing move ends.
 * @param moved the CIB with the move's own constraint
 */
export function endedRelocations(cib: Element, moved: Element, resource: string): string[] {
  const kept = new Set(locationsIn(moved).flatMap((each) => (movedResource(each) === resource ? [] : each.id)));
  return locationsIn(cib).flatMap(({ id }) => (id === undefined || kept.has(id) ? [] : id));
}
