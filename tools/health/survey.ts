/** The input of every check: the CIB, unpacked once, and the facts of the nodes. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { snapshotIn } from '../../cib/document/snapshot.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { type Configuration, readConfiguration } from '../../daemon/fencer/configuration.js';
import { schedule } from '../../daemon/scheduler/schedule.js';
import type { QuorumVotes } from '../../daemon/simulation/prediction/votes.js';
import { DEFAULTS } from '../setup/sbd/disk.js';
import { Durations } from './durations.js';
import { type MembershipFacts, type NodeFacts, QUORUM_VOTES } from './facts.js';

export interface Survey {
  readonly cluster: Cluster;
  /** By node name; a node that was not asked is absent. */
  readonly facts: ReadonlyMap<string, NodeFacts>;
  readonly membership: MembershipFacts | undefined;
  readonly votes: QuorumVotes | undefined;
  /** What the fencer of each online cluster node reads from the CIB. */
  readonly fencers: ReadonlyMap<string, Configuration>;
  readonly durations: Durations;
}

export function survey(cib: Element, nodes: readonly NodeFacts[], now: number): Survey {
  const cluster = schedule(cib, { now });
  const facts = new Map(nodes.map((each) => [each.node, each]));
  const online = membersOf(cluster).filter((node) => node.online);
  const fencers = new Map(online.map(({ name }) => [name, fencerOn(cluster, name, facts)]));
  return {
    cluster,
    facts,
    membership: nodes.find((each) => each.membership)?.membership,
    votes: nodes.find((each) => each.membership?.votes)?.membership?.votes ?? savedVotes(cib),
    fencers,
    durations: new Durations(cluster, nodes),
  };
}

/** The votes in a snapshot. */
export function savedVotes(cib: Element): QuorumVotes | undefined {
  const json = snapshotIn(cib)?.votes;
  if (json === undefined) return undefined;
  try {
    const votes: unknown = JSON.parse(json);
    if (QUORUM_VOTES(votes)) return votes as QuorumVotes;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new CibError('EINVAL', 'invalid votes in the snapshot: save it again with `crm snapshot`');
}

export function fencerOn({ cib, run }: Cluster, node: string, facts: Survey['facts']): Configuration {
  const sbd = facts.get(node)?.sbd ?? [...facts.values()].find((each) => each.sbd)?.sbd;
  return readConfiguration(cib, { node, now: run.now, watchdogSeconds: sbd?.watchdog ?? DEFAULTS.watchdog });
}

export const membersOf = ({ nodes }: Cluster): Node[] => nodes.filter(({ kind }) => kind === 'cluster');

/** Every node but the containers of bundles. */
export const hostsOf = ({ nodes }: Cluster): Node[] => nodes.filter(({ remote }) => !remote || !bundleOf(remote));

/** A guest node is fenced by stopping its container, so it needs no device. */
export const fencingTargets = ({ nodes }: Cluster): Node[] => nodes.filter(({ kind }) => kind !== 'guest');

/** The id in the configuration, without an instance number. */
export const configuredId = ({ xml, id }: Pick<Primitive, 'xml' | 'id'>): string => xml.id ?? id;

export const agentSpec = ({ agent }: Primitive): string =>
  [agent.class, agent.provider, agent.type].filter(Boolean).join(':');
