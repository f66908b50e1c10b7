import { ignoreCibError } from '../../../cib/result/error.js';
import { sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';

import { type CheckFinding, finding } from './finding.js';

export const mayFenceNothing = (resource: Element): boolean =>
  resource.get('type')?.startsWith('fence_heuristics_') === true ||
  /^pcmk_(?:reboot|off)_action$/.test(resource.get('name') ?? '');

/** Most configurations have no such agent, and need no scheduler run. */
export async function heuristicsFindings(cib: Element, now: number): Promise<CheckFinding[]> {
  if (!sectionIn(cib, 'resources')?.some(mayFenceNothing)) return [];
  const { unpairedHeuristics } = await import('../../protection/heuristics.js');
  // The part of the CIB that an ACL user sees may not describe a cluster.
  const unpaired = (await unpairedHeuristics(cib, now).catch(ignoreCibError)) ?? [];
  return unpaired.map((id) => ({
    ...finding(
      'heuristics-unpaired',
      `the fence device ${id} only tests a condition: it reports success and fences nothing, so resources can run twice. For each of its targets, put it on one topology level with a device that fences`,
    ),
    object: id,
  }));
}

export const heuristicsWarnings = async (cib: Element, now: number): Promise<string[]> =>
  (await heuristicsFindings(cib, now)).map(({ text }) => text);
