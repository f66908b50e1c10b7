/** Models the cluster state that host commands change, and derives its fencing and quorum protection. */

import { emptyCib } from '../../../cib/document/empty.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { Element } from '../../../cib/xml/element.js';
import type { NodeSbd } from '../../clients/sbd/description.js';
import { parseLeniently, type Section, setValue } from '../../corosync/document.js';
import { afterAllJoined, votesIn } from '../../corosync/votes.js';
import { fencerOn, type Protection } from '../../protection/protection.js';
import { schedule } from '../../scheduler/schedule.js';
import { namesByAddress } from '../corosync/names.js';
import { nodeNamed } from '../corosync/nodes.js';
import { deviceSyncSeconds } from '../corosync/timing.js';
import { type NodeState, runningIn } from './nodes.js';

/** By the name of a node that has missed a change, its corosync.conf. */
export type OutdatedFiles = Readonly<Record<string, string>>;

export interface ClusterSetup {
  /** The corosync.conf that all nodes are meant to have. Empty if there is no cluster. */
  readonly configuration: string;
  readonly nodes: readonly NodeState[];
  /** What each reachable node has recorded. */
  readonly records?: ReadonlyMap<string, OutdatedFiles>;
  /** Whether a reachable node had quorum before the plan. */
  readonly hasQuorum?: boolean;
  /** Undefined if the cluster has never run. An effect changes a copy. */
  readonly cib: Element | undefined;
  /** A node is absent if it cannot be reached. */
  readonly sbd: ReadonlyMap<string, NodeSbd>;
  /** Whether the running nodes started with `auto_tie_breaker`, which a reload does not change. */
  readonly runsTieBreaker: boolean;
  /** The nodes that an edit of the CIB on this host reaches. Undefined if Pacemaker does not run here. */
  readonly partition?: readonly string[] | undefined;
}

export async function protectionOf(setup: ClusterSetup, now: number): Promise<Protection> {
  const root = parseLeniently(setup.configuration);
  const recorded = namesByAddress(root, setup.cib);
  const nameOf = (label: string): string => recorded.get(label) ?? label;
  for (const [address, name] of recorded) setValue(nodeNamed(root, address) as Section, 'name', name);
  const configuredVotes = votesIn(root);
  const names = configuredVotes.nodes.map(({ name }) => name);
  const sbd = new Map(
    [...setup.sbd].map(([label, each]) => [nameOf(label), each] as const).filter(([node]) => names.includes(node)),
  );
  const cib = (await upgradeConfigured(withMembers(setup.cib ?? emptyCib(), names))).root;
  const cluster = schedule(cib, { now, locationOnly: true });
  return {
    cluster,
    fencers: new Map(names.map((node) => [node, fencerOn(cluster, node, sbd)])),
    rehearsals: new Map(),
    sbd,
    running: new Set(runningIn(setup).map(nameOf)),
    votes: afterAllJoined(runningIn(setup).length > 0 ? votesIn(root, setup.runsTieBreaker) : configuredVotes),
    configuredVotes,
    deviceSyncTimeout: deviceSyncSeconds(root),
  };
}

/** A copy with these cluster nodes, and without a status. */
function withMembers(original: Element, names: readonly string[]): Element {
  const cib = original.clone();
  cib.child('status')?.remove();
  cib.append(new Element('status'));
  const section = cib.child('configuration')?.child('nodes');
  const members = section?.elements('node').filter((node) => node.get('type') !== 'remote') ?? [];
  for (const node of members) if (!names.includes(node.get('uname') ?? '')) node.remove();
  for (const name of names)
    if (!members.some((node) => node.get('uname') === name))
      section?.append(new Element('node', { id: `planned-${name}`, uname: name }));
  return cib;
}
