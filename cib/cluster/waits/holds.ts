/** The holds of restarts and removals whose commands have died. See docs/design/holds.md. */
import { holdsIn, isHeld, isRemovalHold } from '../../merge/holds.js';
import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import type { Cluster } from '../model/cluster.js';
import type { Resource } from '../model/resource.js';
import { instancesWithin, isPendingEntry } from '../placement/instances.js';
import type { Wait } from './wait.js';

/** A command releases its hold as soon as the stops have ended. After this long, it has been killed. */
const RELEASE_MS = 15_000;

/** Whether a command that holds a resource may still be waiting for a stop. */
export function isStopping({ history, run }: Cluster): boolean {
  const isFresh = (entry: Element): boolean =>
    ['stop', 'demote'].includes(entry.get('operation') ?? '') &&
    (isPendingEntry(entry) ||
      run.now - 1000 * int(entry.get('last-rc-change'), 0) - int(entry.get('exec-time'), 0) < RELEASE_MS);
  return [...history.values()].some((resources) =>
    [...resources.values()].some((each) => each.elements('lrm_rsc_op').some(isFresh)),
  );
}

/** The hold on a resource itself. */
export const holdOn = ({ meta, originalXml }: Resource): Element | undefined =>
  meta.has('target-role') ? originalXml.elements('meta_attributes').flatMap(holdsIn).find(isHeld) : undefined;

/** One wait for each outermost resource that has stopped under an abandoned hold. */
export function abandonedHolds(cluster: Cluster, program = 'crm'): Wait[] {
  const outermostHeld = (resource: Resource): Resource[] =>
    holdOn(resource) ? [resource] : resource.children.flatMap(outermostHeld);
  const held = cluster.resources.flatMap(outermostHeld);
  if (held.length === 0 || isStopping(cluster)) return [];
  const active = new Set(held.filter((each) => instancesWithin(each).length > 0).map(({ xml }) => xml.id));
  return [...new Map(held.map((each) => [each.xml.id ?? each.id, holdOn(each) as Element]))]
    .filter(([id]) => !active.has(id))
    .map(([id, pair]) => ({
      kind: 'hold',
      resource: id,
      subject: `the end of an abandoned ${isRemovalHold(pair) ? 'deletion or rename' : 'restart'} of ${id}`,
      detail: `The command that stopped ${id} has ended without letting it start again.`,
      remedy: `Run: ${program} resource ${program === 'pcs' ? 'enable' : 'start'} ${id}`,
    }));
}
