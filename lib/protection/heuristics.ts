import { unpack } from '../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import { fencingPlan, heuristicLevels } from './fencing-plan.js';
import { fencerOn, fencingTargets, membersOf } from './protection.js';

/** The `fence_heuristics_*` devices that the fencer could use alone, judged by a CIB only. */
export async function unpairedHeuristics(cib: Element, now: number): Promise<string[]> {
  const cluster = unpack((await upgradeConfigured(cib)).root.clone(), { now, locationOnly: true });
  const hasLevels = cib.child('configuration')?.child('fencing-topology')?.child('fencing-level') !== undefined;
  // A new cluster will get more nodes.
  const future = membersOf(cluster).length < 2 && !hasLevels ? ['future-1', 'future-2'] : [];
  const [members, targets] = [membersOf(cluster), fencingTargets(cluster)].map((nodes) => [
    ...nodes.map(({ name }) => name),
    ...future,
  ]) as [string[], string[]];
  const fencers = new Map(members.map((node) => [node, fencerOn(cluster, node, new Map())]));
  const levels = targets.flatMap((target) =>
    heuristicLevels(fencingPlan({ fencers, sbd: new Map(), rehearsals: new Map() }, target)),
  );
  return [...new Set(levels.flat().map(({ device }) => device.id))];
}
