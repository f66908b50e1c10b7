/** Warns about fence devices that would report success without fencing the target. */
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Edits } from '../workspace/merge.js';

export const mayFenceNothing = (resource: Element): boolean =>
  resource.get('type')?.startsWith('fence_heuristics_') === true ||
  /^pcmk_(?:reboot|off)_action$/.test(resource.get('name') ?? '');

/** Most configurations have no such agent, and need no scheduler run. */
export async function heuristicsWarnings(cib: Element, now: number): Promise<string[]> {
  const resources = cib.child('configuration')?.child('resources');
  if (!resources?.some(mayFenceNothing)) return [];
  const { unpairedHeuristics } = await import('../../protection/heuristics.js');
  try {
    return (await unpairedHeuristics(cib, now)).map(
      (id) =>
        `the fence device ${id} only tests a condition: it reports success and fences nothing, so resources can run twice. For each of its targets, put it on one topology level with a device that fences`,
    );
  } catch (error) {
    // The part of the CIB that an ACL user sees may not describe a cluster.
    if (error instanceof CibError) return [];
    throw error;
  }
}

export async function newHeuristicsWarnings({ base, cib }: Edits, now: number): Promise<string[]> {
  const found = await heuristicsWarnings(cib, now);
  const known = found.length > 0 ? await heuristicsWarnings(base, now) : [];
  return found.filter((text) => !known.includes(text));
}
