/** The input of every check: the CIB, unpacked once, and the facts of the nodes. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { endedActive } from '../../cib/cluster/history/operation.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { Parts } from '../../cib/cluster/parts.js';
import { groupBy } from '../../cib/order/lists.js';
import type { Element } from '../../cib/xml/element.js';
import { scheduleWithLoads } from '../player/loads.js';
import { fencerOn, membersOf, type Protection } from '../protection/protection.js';
import { savedVotes } from '../protection/read-votes.js';
import type { MembershipFacts, NodeFacts, RecordedDuration } from './facts.js';

/** How long operations took, by the CIB's resource history and the nodes' event logs. */
class Durations {
  private readonly bySubject: ReadonlyMap<string, readonly RecordedDuration[]>;

  constructor(cluster: Cluster, nodes: readonly NodeFacts[]) {
    const all = [...inHistory(cluster), ...nodes.flatMap(({ durations }) => durations ?? [])];
    all.sort((a, b) => b.at - a.at);
    this.bySubject = groupBy(all, ({ subject }) => withoutInstance(subject));
  }

  /** Newest first. The instances of a clone share their records. */
  of(subject: string): readonly RecordedDuration[] {
    return this.bySubject.get(withoutInstance(subject)) ?? [];
  }

  /** Milliseconds that the action took the last time, on any node. */
  latest(subject: string, action: string): number | undefined {
    return this.of(subject).find((each) => each.action === action)?.ms;
  }
}

function* inHistory({ history }: Cluster): IterableIterator<RecordedDuration> {
  for (const [node, resources] of history) {
    for (const [subject, resource] of resources) {
      for (const entry of resource.elements('lrm_rsc_op')) {
        if (!endedActive(entry) || !entry.has('exec-time')) continue;
        const { task, interval, took, time } = readEntry(entry);
        if (took >= 0) yield { subject, action: task, intervalMs: interval, node, ms: took, at: time };
      }
    }
  }
}

export interface Survey extends Protection {
  readonly cluster: PresentCluster;
  /** By node name; a node that was not asked is absent. */
  readonly facts: ReadonlyMap<string, NodeFacts>;
  readonly membership: MembershipFacts | undefined;
  readonly durations: Durations;
}

export function survey(cib: Element, nodes: readonly NodeFacts[], now: number): Survey {
  const cluster = scheduleWithLoads(cib, { now });
  const shared = { cib: new Parts(cib).view([]), run: cluster.run };
  const facts = new Map(nodes.map((each) => [each.node, each]));
  const online = membersOf(cluster).filter((node) => node.online);
  const sbd = new Map(nodes.flatMap((each) => (each.sbd ? [[each.node, each.sbd.setup] as const] : [])));
  const membership = nodes.find((each) => each.membership)?.membership;
  const reported = nodes.find((each) => each.membership?.votes)?.membership;
  return {
    cluster,
    facts,
    membership,
    fencers: new Map(online.map(({ name }) => [name, fencerOn(shared, name, sbd)])),
    rehearsals: new Map(nodes.flatMap(({ node, rehearsal }) => (rehearsal ? [[node, rehearsal] as const] : []))),
    sbd,
    running: new Set(facts.keys()),
    votes: reported?.votes ?? savedVotes(cib),
    configuredVotes: nodes.find((each) => each.membership?.configuredVotes)?.membership?.configuredVotes,
    deviceSyncTimeout: (membership?.qdevice?.syncTimeout ?? 0) / 1000,
    durations: new Durations(cluster, nodes),
  };
}

/** Every node but the containers of bundles. */
export const hostsOf = ({ nodes }: Cluster): Node[] => nodes.filter(({ remote }) => !remote || !bundleOf(remote));

/** The id in the configuration, without an instance number. */
export const configuredId = ({ xml, id }: Pick<Primitive, 'xml' | 'id'>): string => xml.id ?? id;

export const agentSpec = ({ agent }: Primitive): string =>
  [agent.class, agent.provider, agent.type].filter(Boolean).join(':');

/** The resource that defines a guest node, given the connection that the cluster generates for it. */
export const guestContainerOf = ({ id, container }: Resource): Resource | undefined =>
  container?.meta.get('remote-node') === id ? container : undefined;
