/** Checks what a plan does to nodes that do not all get its change. */

import { watchdogOption } from '../../../cib/options/self-fencing.js';
import { optionValue } from '../../../cib/view/view.js';
import { parseLeniently, sectionsAt, valuesIn } from '../../corosync/document.js';
import { setupsOf } from '../../protection/protection.js';
import { deviceSyncSeconds } from '../corosync/timing.js';
import { fencingDisks } from '../steps/cib.js';
import type { SetupChange } from './effects.js';
import { hasHalfOfVotes, type NodeState, votesOf } from './nodes.js';
import type { ClusterSetup } from './setup.js';
import { type Rivalry, rivalriesIn } from './splits.js';

export interface Hazard {
  readonly problem: string;
  readonly remedy: string;
}

export const listOf = (nodes: readonly NodeState[]): string => nodes.map(({ name }) => name).join(', ');

const restoreOrPowerOff = (nodes: readonly NodeState[]): string =>
  `Cannot reach ${listOf(nodes)}: restore access, or power off before you force the change`;

function splitHazard(nodes: readonly NodeState[], sides: Rivalry['sides']): Hazard {
  const involved = nodes.filter(({ name }) => sides.flat().includes(name));
  const first = sides.find((side) => side.includes(involved[0]?.name ?? ''));
  const [one, other] = [true, false].map((isFirst) =>
    listOf(involved.filter(({ name }) => first?.includes(name) === isFirst)),
  );
  const unknown = involved.filter(({ access }) => access === 'unknown');
  return {
    problem: `[${one}] and [${other}] could both have quorum, and run the same resources`,
    remedy:
      unknown.length > 0 ? restoreOrPowerOff(unknown) : 'First connect all nodes, and give them the same corosync.conf',
  };
}

/**
 * The first state in which two nodes can be on sides that both act, although they could not before. Stopped nodes
 * count only in the last state: the plan may still give them their file, or wipe them.
 */
function newSplit(present: ClusterSetup, states: readonly ClusterSetup[], assumesWorst: boolean): Hazard | undefined {
  const former = rivalriesIn(present.nodes, assumesWorst);
  // A new node has the file of the members that it joins, so they have the same rivals.
  const existing = present.nodes.flatMap(({ name, file, running }) => (file || running ? name : []));
  for (const [at, state] of states.entries()) {
    const isLast = at === states.length - 1;
    if (!isLast && state.nodes === (states[at - 1] ?? present).nodes) continue;
    const nodes = state.nodes.filter(({ running }) => running || isLast);
    for (const [key, { nodes: pair, sides, risk }] of rivalriesIn(nodes, assumesWorst)) {
      if (risk <= (former.get(key)?.risk ?? 0) || !pair.every((name) => existing.includes(name))) continue;
      return splitHazard(nodes, sides);
    }
  }
  return undefined;
}

const QUORUM_SECTIONS = ['quorum', 'quorum.device', 'quorum.device.net', 'quorum.device.heuristics'];

export function quorumSettings(file: string | undefined): string {
  const sections = QUORUM_SECTIONS.flatMap((path) => sectionsAt(parseLeniently(file), path.split('.')));
  const votes = votesOf(file).nodes.map(({ id, votes }) => [id, votes]);
  return JSON.stringify([votes, sections.flatMap((section) => [...valuesIn(section)]).sort()]);
}

/** The unreachable nodes that miss a change of the nodes or the quorum section. */
export function skippedNodes(present: ClusterSetup, planned: ClusterSetup): NodeState[] {
  const isWritten = planned.nodes.some(
    ({ access, file }, at) =>
      access === 'reachable' && file === planned.configuration && file !== present.nodes[at]?.file,
  );
  const wanted = quorumSettings(planned.configuration);
  return planned.nodes.filter(
    ({ access, file }) => isWritten && access !== 'reachable' && quorumSettings(file) !== wanted,
  );
}

function* skippingHazards(skipped: readonly NodeState[], planned: ClusterSetup): Iterable<Hazard> {
  const { configuration, sbd, nodes, hasQuorum } = planned;
  const unknown = skipped.filter(({ access }) => access === 'unknown');
  // They may be the active side, from which a new node or algorithm can also take the quorum device's vote.
  if (!hasQuorum && hasHalfOfVotes(unknown)) {
    const others = listOf(nodes.filter((node) => node.file && !skipped.includes(node)));
    const problem = `[${others}] would get new votes, but [${listOf(unknown)}] may have quorum and run resources`;
    yield { problem, remedy: restoreOrPowerOff(unknown) };
  }
  const syncOf = (file: string | undefined): number => deviceSyncSeconds(parseLeniently(file));
  const isDiskless = [...sbd.values()].flatMap(setupsOf).some(({ disks }) => disks.length === 0);
  for (const { name, access, file } of skipped) {
    const remedy = `Restore access to ${name}`;
    if (access === 'member')
      yield { problem: `${name} is still a Corosync member, and would keep the old votes`, remedy };
    if (isDiskless && syncOf(configuration) > syncOf(file))
      yield { problem: `Cannot check that SBD_WATCHDOG_TIMEOUT on ${name} exceeds the qdevice's sync_timeout`, remedy };
  }
}

/** The settings that decide when SBD fencing counts as complete. */
const confirmationIn = ({ cib }: ClusterSetup, now: number): string =>
  JSON.stringify(cib && [fencingDisks(cib), watchdogOption(cib, now), optionValue(cib, 'fencing-timeout', now)]);

/** An edit of the CIB reaches one partition. Another fences by its own CIB, which can also win when they merge. */
function splitCib(before: ClusterSetup, after: ClusterSetup, now: number): Hazard[] {
  const { nodes, partition: reached, hasQuorum } = before;
  const missed = nodes.filter(({ name, access, partition }) =>
    access === 'reachable' ? partition !== undefined && !reached?.includes(name) : access === 'unknown' && !hasQuorum,
  );
  if (!reached || missed.length === 0 || confirmationIn(before, now) === confirmationIn(after, now)) return [];
  const sides = `[${listOf(nodes.filter(({ name }) => reached.includes(name)))}] would get new fencing settings, but [${listOf(missed)}]`;
  const problem = `${sides} may be in another partition, and confirm fencing by the old ones before a node resets`;
  return [{ problem, remedy: 'First reconnect the nodes' }];
}

/** The hazards if the unknown nodes that an earlier change has skipped still have their old files. */
function outdatedHazards(present: ClusterSetup, effects: readonly SetupChange[], now: number): Hazard[] {
  const outdated = present.nodes.filter(({ access, recordedFile }) => access === 'unknown' && recordedFile);
  if (outdated.length === 0) return [];
  const nodes = present.nodes.map((node) =>
    outdated.includes(node) ? { ...node, file: node.recordedFile, running: votesOf(node.recordedFile) } : node,
  );
  return presumedDivergence({ ...present, nodes }, effects, now).hazards.map(({ problem }) => ({
    problem,
    remedy: `An earlier change skipped ${listOf(outdated)}: restore access, and run 'pcs cluster sync' or 'crm corosync push'`,
  }));
}

export function divergenceOf(
  present: ClusterSetup,
  effects: readonly SetupChange[],
  now: number,
): { hazards: Hazard[]; skipped: NodeState[] } {
  const { hazards, skipped } = presumedDivergence(present, effects, now);
  return { hazards: hazards.length > 0 ? hazards : outdatedHazards(present, effects, now), skipped };
}

function presumedDivergence(
  present: ClusterSetup,
  effects: readonly SetupChange[],
  now: number,
): { hazards: Hazard[]; skipped: NodeState[] } {
  const states: ClusterSetup[] = [];
  const cibHazards: Hazard[] = [];
  for (const effect of effects) {
    const before = states.at(-1) ?? present;
    const after = effect(before);
    states.push(after);
    cibHazards.push(...splitCib(before, after, now));
  }
  const planned = states.at(-1) ?? present;
  const skipped = skippedNodes(present, planned);
  // A partition with quorum shows that the others have none.
  const split = newSplit(present, states, false) ?? (present.hasQuorum ? undefined : newSplit(present, states, true));
  return { skipped, hazards: [...(split ? [split] : []), ...skippingHazards(skipped, planned), ...cibHazards] };
}
