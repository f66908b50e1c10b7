/**
 * A cluster's protection from split brain: the present state for the health check, or a planned one for host commands.
 */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { NodeSbd, SbdSetup } from '../clients/sbd/description.js';
import { DEFAULTS } from '../clients/sbd/node.js';
import type { QuorumVotes } from '../corosync/votes.js';
import { type Configuration, readConfiguration } from '../fencing/configuration.js';

export interface Protection {
  readonly cluster: Cluster;
  /** The fence devices and levels of each cluster node that would fence others. */
  readonly fencers: ReadonlyMap<string, Configuration>;
  /** The results of querying the fence devices, by node. On a node without results, devices are assumed to work. */
  readonly rehearsals: ReadonlyMap<string, readonly DeviceRehearsal[]>;
  /** A node is absent if its SBD is unknown. */
  readonly sbd: ReadonlyMap<string, NodeSbd>;
  /** The nodes that run the cluster. */
  readonly running: ReadonlySet<string>;
  /** The votes of the running Corosync, if known. */
  readonly votes: QuorumVotes | undefined;
  /** The votes after a restart, if known. */
  readonly configuredVotes: QuorumVotes | undefined;
  /** The quorum device's `sync_timeout` in seconds; 0 without a device. */
  readonly deviceSyncTimeout: number;
}

/** A fence device's response to a query about one of its targets. */
export interface TargetRehearsal {
  readonly target: string;
  /** For an agent without `status`: `listed` if the device answered another query, otherwise `untested`. */
  readonly answer: 'on' | 'off' | 'listed' | 'untested' | 'failed';
  readonly reason: string;
  readonly ms: number;
}

export interface DeviceRehearsal {
  readonly device: string;
  /** Why `monitor` or `list` failed. */
  readonly failure?: string;
  readonly targets: readonly TargetRehearsal[];
}

/** A node can restart at any time, so both its present and its next settings must be safe. */
export const setupsOf = (sbd: NodeSbd | undefined): SbdSetup[] =>
  [sbd?.running, sbd?.configured].flatMap((setup) => setup ?? []);

export function fencerOn(
  { cib, run }: Pick<Cluster, 'cib' | 'run'>,
  node: string,
  sbd: Protection['sbd'],
): Configuration {
  const [setup] = [sbd.get(node), ...sbd.values()].flatMap(setupsOf);
  return readConfiguration(cib, { node, now: run.now, watchdogSeconds: setup?.watchdog ?? DEFAULTS.watchdog });
}

export const membersOf = ({ nodes }: Cluster): Node[] => nodes.filter(({ kind }) => kind === 'cluster');

/** A guest node is fenced by stopping its container, so it needs no device. */
export const fencingTargets = ({ nodes }: Cluster): Node[] => nodes.filter(({ kind }) => kind !== 'guest');
