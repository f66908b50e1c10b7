/**
 * The state of a service, for every view. `causesOf` gives the causes of what it lacks; they are apart only because they
 * cost a scheduler run.
 */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf, governorsOf, promotedOf, wantedRole } from '../../cib/cluster/placement/services.js';
import { holdOn } from '../../cib/cluster/waits/holds.js';
import { isRemovalHold } from '../../cib/merge/holds.js';
import { groupBy } from '../../cib/order/lists.js';
import { bansOn, thresholdNodes } from './bans.js';
import { excessAmong } from './excess.js';
import { gapsOf, missingNeeds } from './needs.js';
import type { ServiceState } from './states.js';

export interface Account {
  readonly state: ServiceState;
  readonly instances: readonly Instance[];
  /** The configured primitives that should run, and have no instance that works. */
  readonly down: readonly string[];
  /** Those that work, and should have a promoted instance, but have none. */
  readonly unpromoted: readonly string[];
  /** The instances of the members that are active, or promoted, too often. */
  readonly excess: readonly Instance[];
  /** The dependencies that are stopped, not promoted, or missing on a node. */
  readonly needs: readonly string[];
  /** The nodes on which it may be running unseen. */
  readonly unseen: readonly string[];
}

export const nodeNames = (instances: readonly Instance[]): string[] =>
  [...new Set(instances.map(({ node }) => node))].sort();

export const excessText = (excess: readonly Instance[]): string =>
  `${excess.every(({ isPromoted }) => isPromoted) ? 'promoted' : 'active'} on ${nodeNames(excess).join(', ')} at once`;

/** @param copies one resource or all its instances in a clone, with the cluster's constraints unpacked */
export function accountOf(copies: readonly Resource[]): Account {
  const primitives = primitivesIn(copies);
  const instances = primitives.flatMap(instancesWithin);
  const members = [...groupBy(primitives, (each) => (each.removed ? undefined : configuredIdOf(each)))];
  const having = (lack: (same: readonly Primitive[]) => boolean): string[] =>
    members.flatMap(([id, same]) => (lack(same) ? id : []));
  const down = having((same) => workingOf(same).length === 0 && roleWantedOf(same) !== Role.stopped);
  const unpromoted = having(lacksPrimary);
  const excess = members.flatMap(([, same]) => excessAmong(same));
  const facts = { instances, down, unpromoted, excess, needs: [], unseen: [] };
  const states = new Set(instances.map(({ state }) => state));
  const lost = nodeNames(instances.filter(({ state }) => state === 'unreachable'));
  if (excess.length > 0) return { ...facts, state: 'multi-active', unseen: lost };
  if (states.has('failed')) return { ...facts, state: 'failed', unseen: lost };
  if (lost.length > 0) return { ...facts, state: 'unreachable', unseen: lost };
  if (states.has('changing') || states.has('stopping')) return { ...facts, state: 'changing' };
  const [first] = copies;
  if (!first || instances.length + members.length === 0) return { ...facts, state: 'stopped' };
  // Also if it is disabled or lacks a ticket: the other nodes may have a later CIB.
  const unseen = instances.length === 0 || down.length + unpromoted.length > 0 ? nodesOutOfSight(first.cluster) : [];
  if (unseen.length > 0) return { ...facts, state: 'unknown', unseen };
  if (instances.length + down.length === 0) return { ...facts, state: 'stopped' };
  const forPromotion = unpromoted.length + having(lacksFurtherPrimary).length > 0;
  const isIncomplete = down.length > 0 || forPromotion || having(lacksBannedInstance).length > 0;
  const missing = isIncomplete ? missingNeeds(first, { forPromotion }) : [];
  if (instances.length === 0) return { ...facts, state: 'down', needs: missing };
  const gaps = gapsOf(first);
  return {
    ...facts,
    state: isIncomplete || gaps.some(({ isByDesign }) => !isByDesign) ? 'degraded' : 'running',
    needs: [...new Set([...missing, ...gaps.map(({ needs }) => needs)])],
  };
}

/** Without quorum, the nodes outside the partition may have one, and run anything. */
export function nodesOutOfSight({ cib, quorate, options, nodes }: Cluster): string[] {
  if (quorate || options.noQuorumPolicy === 'ignore' || !cib.child('status')?.child('node_state')) return [];
  return nodes.flatMap(({ name, kind, online }) => (kind === 'cluster' && !online ? name : []));
}

const works = ({ state, primitive }: Instance): boolean =>
  state === 'active' || (state === 'changing' && primitive.pendingAction !== 'start');

/** @param same a primitive, or all its instances in a clone */
const workingOf = (same: readonly Primitive[]): Instance[] => same.flatMap(instancesWithin).filter(works);

/** What a restart holds is wanted, unlike what an operator has stopped. */
function roleWantedOf([first]: readonly Primitive[]): Role {
  if (!first || first.cluster.options.stopAll) return Role.stopped;
  const role = wantedRole(first);
  if (role !== Role.stopped) return role;
  const holds = governorsOf(first).flatMap((each) => holdOn(each) ?? []);
  return holds.length > 0 && !holds.some(isRemovalHold) ? Role.started : role;
}

const shouldHavePrimary = (same: readonly Primitive[]): boolean =>
  same[0] !== undefined && cloneOf(same[0]) !== undefined && roleWantedOf(same) === Role.promoted;

function lacksPrimary(same: readonly Primitive[]): boolean {
  const working = shouldHavePrimary(same) ? workingOf(same) : [];
  return working.length > 0 && promotedOf(working).length === 0;
}

/** Whether it has fewer promoted instances than `promoted-max`, although more of its nodes could have one. */
function lacksFurtherPrimary(same: readonly Primitive[]): boolean {
  const wanted = (same[0] && cloneOf(same[0])?.promotedMax) ?? 0;
  if (wanted < 2 || !shouldHavePrimary(same)) return false;
  const working = workingOf(same);
  const banned = new Set(bansOn(same).map(({ node }) => node));
  return promotedOf(working).length < Math.min(wanted, nodeNames(working).filter((node) => !banned.has(node)).length);
}

/** An instance that has found another node is not missing. */
function lacksBannedInstance(same: readonly Primitive[]): boolean {
  const missing = same.filter((each) => each.activeNodes.length === 0 && wantedRole(each) !== Role.stopped);
  return thresholdNodes(missing).length > 0;
}
